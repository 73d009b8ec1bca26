# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: v1
kind: ConfigMap
metadata:
  name: holdfast-node-proxy
  namespace: kube-system
  labels:
    app.kubernetes.io/name: holdfast-node-proxy
    app.kubernetes.io/managed-by: holdfast
data:
  apply.sh: |
    #!/bin/sh
    # Restarts services only if their settings have changed. Containers keep running.
    set -eu
    FOLDER=/settings
    BEGIN='# holdfast proxy begin'
    END='# holdfast proxy end'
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
  environment: |
    # holdfast proxy begin
    HTTP_PROXY="http://proxy.north.hub.example:3128"
    HTTPS_PROXY="http://proxy.north.hub.example:3128"
    NO_PROXY="localhost,127.0.0.1,169.254.169.254,168.63.129.16,.svc,.cluster.local,10.8.0.0/16,10.9.0.0/16,10.9.0.0/22,10.0.0.0/16,north.north.cloudapp.hub.example,management.north.hub.example,.vault.north.hub.example,.blob.north.hub.example,.corp.example"
    http_proxy="http://proxy.north.hub.example:3128"
    https_proxy="http://proxy.north.hub.example:3128"
    no_proxy="localhost,127.0.0.1,169.254.169.254,168.63.129.16,.svc,.cluster.local,10.8.0.0/16,10.9.0.0/16,10.9.0.0/22,10.0.0.0/16,north.north.cloudapp.hub.example,management.north.hub.example,.vault.north.hub.example,.blob.north.hub.example,.corp.example"
    # holdfast proxy end
  unit.conf: |
    [Service]
    Environment="HTTP_PROXY=http://proxy.north.hub.example:3128"
    Environment="HTTPS_PROXY=http://proxy.north.hub.example:3128"
    Environment="NO_PROXY=localhost,127.0.0.1,169.254.169.254,168.63.129.16,.svc,.cluster.local,10.8.0.0/16,10.9.0.0/16,10.9.0.0/22,10.0.0.0/16,north.north.cloudapp.hub.example,management.north.hub.example,.vault.north.hub.example,.blob.north.hub.example,.corp.example"
    Environment="http_proxy=http://proxy.north.hub.example:3128"
    Environment="https_proxy=http://proxy.north.hub.example:3128"
    Environment="no_proxy=localhost,127.0.0.1,169.254.169.254,168.63.129.16,.svc,.cluster.local,10.8.0.0/16,10.9.0.0/16,10.9.0.0/22,10.0.0.0/16,north.north.cloudapp.hub.example,management.north.hub.example,.vault.north.hub.example,.blob.north.hub.example,.corp.example"
  apt.conf: |
    Acquire::http::Proxy "http://proxy.north.hub.example:3128";
    Acquire::https::Proxy "http://proxy.north.hub.example:3128";
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: holdfast-node-proxy
  namespace: kube-system
  labels:
    app.kubernetes.io/name: holdfast-node-proxy
    app.kubernetes.io/managed-by: holdfast
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: holdfast-node-proxy
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/name: holdfast-node-proxy
        app.kubernetes.io/managed-by: holdfast
      annotations:
        holdfast.dev/settings: ee8662f6539481e9
    spec:
      automountServiceAccountToken: false
      priorityClassName: system-node-critical
      tolerations:
        - operator: Exists
      nodeSelector:
        kubernetes.io/os: linux
      initContainers:
        - name: settings
          image: registry.hub.example/busybox:1.37.0
          command:
            - sh
            - /settings/apply.sh
          securityContext:
            privileged: true
          resources:
            requests:
              cpu: 10m
              memory: 16Mi
            limits:
              memory: 32Mi
          volumeMounts:
            - name: host
              mountPath: /host
            - name: settings
              mountPath: /settings
              readOnly: true
      containers:
        - name: wait
          image: registry.hub.example/busybox:1.37.0
          command:
            - sh
            - "-c"
            - "trap 'exit 0' TERM; while :; do sleep 3600 & wait $!; done"
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            runAsNonRoot: true
            runAsUser: 65534
            capabilities:
              drop:
                - ALL
            seccompProfile:
              type: RuntimeDefault
          resources:
            requests:
              cpu: 10m
              memory: 16Mi
            limits:
              memory: 32Mi
      volumes:
        - name: host
          hostPath:
            path: /
            type: Directory
        - name: settings
          configMap:
            name: holdfast-node-proxy
