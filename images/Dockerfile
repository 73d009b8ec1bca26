# Builds the images that holdfast's manifests use, one target each. See README.md in this folder.
# The context is the repository's root. container-images.test.ts checks that this file matches the manifests.

# Node's long-term release on Debian, and the official image of PostgreSQL on Debian. `holdfast images` has the same defaults.
# A tag can be moved, a digest can't: pin it, or name your own registry's copy with --build-arg NODE_IMAGE=docker.io/library/node:24.24.0-bookworm-slim@sha256:...
# (`docker buildx imagetools inspect docker.io/library/node:24.24.0-bookworm-slim` prints the digest).
ARG NODE_IMAGE=docker.io/library/node:24.24.0-bookworm-slim
ARG POSTGRES_IMAGE=docker.io/library/postgres:18.6-trixie

FROM ${NODE_IMAGE} AS build
# A mirror of npm's registry: --build-arg npm_config_registry=https://...
ARG npm_config_registry
WORKDIR /src
# Dependencies before sources: they stay in the cache until package-lock.json changes.
COPY package.json package-lock.json ./
COPY examples/ratings/api/package.json examples/ratings/api/
COPY examples/ratings/web/package.json examples/ratings/web/
COPY packages/check/package.json packages/check/
COPY packages/controller/package.json packages/controller/
COPY packages/deploy/package.json packages/deploy/
COPY packages/export/package.json packages/export/
COPY packages/failover/package.json packages/failover/
COPY packages/fleet/package.json packages/fleet/
COPY packages/holdfast/package.json packages/holdfast/
COPY packages/kubernetes/package.json packages/kubernetes/
COPY packages/mongodb-gateway/package.json packages/mongodb-gateway/
COPY packages/postgres-agent/package.json packages/postgres-agent/
COPY rehearsal/lab/package.json rehearsal/lab/
COPY rehearsal/pocket-cluster/package.json rehearsal/pocket-cluster/
COPY rehearsal/simulator/package.json rehearsal/simulator/
COPY rehearsal/stand-in/package.json rehearsal/stand-in/
# If a proxy signs with a CA of its own: --secret id=ca,src=/path/to/ca.crt
# npm can exit with 0 although downloads failed, for example behind a proxy. So check that a platform-specific package was installed.
RUN --mount=type=secret,id=ca if [ -s /run/secrets/ca ]; then export NODE_EXTRA_CA_CERTS=/run/secrets/ca; fi; \
    npm ci --ignore-scripts --no-audit --no-fund && ls -d node_modules/@esbuild/linux-*
COPY . .
RUN npm run build

# PostgreSQL with the DocumentDB extension from Debian's packages, which apt checks. Another mirror: --build-arg DEBIAN_MIRROR=https://...
FROM build AS documentdb-programs
ARG DEBIAN_MIRROR=
RUN HOLDFAST_LAB_DIR=/src/node_modules/.documentdb node packages/holdfast/bin/holdfast.js lab install documentdb ${DEBIAN_MIRROR:+--mirror "$DEBIAN_MIRROR"}

FROM ${NODE_IMAGE} AS runtime
ENV NODE_ENV=production
WORKDIR /app
# This package.json makes Node.js load the bundles as ES modules.
COPY packages/holdfast/package.json LICENSE ./
COPY --from=build /src/packages/holdfast/dist/third-party-licenses.txt ./
# `runAsNonRoot` needs a numeric user. The files belong to root, so a process can't change its own program.
USER 65534:65534

FROM runtime AS holdfast-controller
COPY --from=build /src/packages/holdfast/dist/controller.js ./
EXPOSE 5353/udp 5353/tcp 8081/tcp 8082/tcp
ENTRYPOINT ["node", "/app/controller.js"]

FROM ${POSTGRES_IMAGE} AS holdfast-postgres
ENV NODE_ENV=production
COPY --from=runtime /usr/local/bin/node /usr/local/bin/
WORKDIR /app
COPY --from=runtime /app ./
USER 65534:65534
COPY --from=build /src/packages/holdfast/dist/postgres-agent.js ./
# Loaded only for backups.
COPY --from=build /src/packages/holdfast/dist/chunks/postgres-agent-*.js ./chunks/
EXPOSE 5432/tcp 8432/tcp 9000/tcp
ENTRYPOINT ["node", "/app/postgres-agent.js"]

FROM runtime AS holdfast-documentdb
COPY --from=build /src/packages/holdfast/dist/postgres-agent.js ./
COPY --from=build /src/packages/holdfast/dist/chunks/postgres-agent-*.js ./chunks/
COPY --from=documentdb-programs /src/node_modules/.documentdb/cache/documentdb ./documentdb
ENV POSTGRES_BIN_DIR=/app/documentdb/usr/lib/postgresql/18/bin
EXPOSE 5432/tcp 8432/tcp 9000/tcp
ENTRYPOINT ["node", "/app/postgres-agent.js"]

FROM runtime AS holdfast-mongodb-gateway
COPY --from=build /src/packages/holdfast/dist/mongodb-gateway.js ./
EXPOSE 27017/tcp 8080/tcp
ENTRYPOINT ["node", "/app/mongodb-gateway.js"]

FROM runtime AS ratings-api
COPY --from=build /src/packages/holdfast/dist/ratings-api.js ./
# Each database driver is loaded only if it is used.
COPY --from=build /src/packages/holdfast/dist/chunks/ratings-api-*.js ./chunks/
EXPOSE 3000/tcp
ENTRYPOINT ["node", "/app/ratings-api.js"]

FROM runtime AS ratings-web
COPY --from=build /src/packages/holdfast/dist/ratings-web.js ./
# The page, beside the program that serves it.
COPY --from=build /src/packages/holdfast/dist/ratings-web ./ratings-web
EXPOSE 8080/tcp
ENTRYPOINT ["node", "/app/ratings-web.js"]
