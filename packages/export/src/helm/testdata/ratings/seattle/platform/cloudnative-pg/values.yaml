# PostgreSQL operator, needed if you use databases/ instead of holdfast's own servers.
# Chart cloudnative-pg 0.28.2 from https://cloudnative-pg.github.io/charts
image:
  repository: ghcr.io/cloudnative-pg/cloudnative-pg
  tag: "1.29.1"
replicaCount: 2
