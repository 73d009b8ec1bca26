# CloudNativePG plugin for backups to object storage; needs cert-manager.
# Chart plugin-barman-cloud 0.4.0 from https://cloudnative-pg.github.io/charts
image:
  registry: ghcr.io
  repository: cloudnative-pg/plugin-barman-cloud
  tag: v0.10.0
sidecarImage:
  registry: ghcr.io
  repository: cloudnative-pg/plugin-barman-cloud-sidecar
  tag: v0.10.0
