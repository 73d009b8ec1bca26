# Reboots nodes one at a time after updates, in the site's maintenance window.
# Chart kured 6.0.0 from https://kubereboot.github.io/charts
image:
  repository: ratingscontoso.azurecr.io/kubereboot/kured
  tag: "1.22.1"
configuration:
  rebootDays:
    - tu
  startTime: "02:00"
  endTime: "04:29"
  timeZone: America/Los_Angeles
  period: 10m
  concurrency: 1
  drainTimeout: 30m
  forceReboot: false
  annotateNodes: true
tolerations:
  - key: node-role.kubernetes.io/control-plane
    operator: Exists
    effect: NoSchedule
resources:
  requests:
    cpu: 10m
    memory: 32Mi
  limits:
    memory: 128Mi
metrics:
  create: false
