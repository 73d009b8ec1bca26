#!/bin/sh
# Restarts services only if their settings have changed. Containers keep running.
set -eu
FOLDER=''
BEGIN=''
END=''
put() { # put FILE TARGET: succeeds if the target changed
  if cmp -s "$FOLDER/$1" "/host$2"; then return 1; fi
  mkdir -p "/host${2%/*}"
  cp "$FOLDER/$1" "/host$2.holdfast"
  mv "/host$2.holdfast" "/host$2"
}
changed=""
if put unit.conf /etc/systemd/system/containerd.service.d/90-holdfast-proxy.conf; then changed="containerd"; fi
if put unit.conf /etc/systemd/system/kubelet.service.d/90-holdfast-proxy.conf; then changed="$changed kubelet"; fi
put apt.conf /etc/apt/apt.conf.d/90holdfast-proxy || true
sed "/^${BEGIN}$/,/^${END}$/d" /host/etc/environment > /host/etc/environment.holdfast
cat "$FOLDER/environment" >> /host/etc/environment.holdfast
mv /host/etc/environment.holdfast /host/etc/environment
if [ -n "$changed" ]; then
  chroot /host systemctl daemon-reload
  # shellcheck disable=SC2086 # split into unit names
  chroot /host systemctl restart $changed
fi
