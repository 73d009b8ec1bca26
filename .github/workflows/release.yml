# Publishes what `npm run release` has tagged: the npm package, the container images and their checksums.
#
# Needs once, in the repository's settings: a trusted publisher for the npm package (this workflow), the variable IMAGE_REGISTRY (host and path), and the
# secrets IMAGE_REGISTRY_USER and IMAGE_REGISTRY_PASSWORD.
name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  release:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    environment: release
    permissions:
      contents: write # for the release and its files
      id-token: write # npm's provenance: signs which commit and workflow made the package
    env:
      TAG: ${{ github.ref_name }}
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with: { persist-credentials: false }
      - uses: actions/setup-node@49933ea5288caeca8642d1e84afbd3f7d6820020 # v4.4.0
        with: { node-version: 24 }
      - run: npm ci
      - run: npm run check
      - name: Test what ships
        run: |
          node scripts/build.mjs
          npx vitest run --project 'end-to-end*' tests/end-to-end/npm-package.test.ts tests/end-to-end/shipped-program.test.ts
      - name: The tag is the package's version
        run: test "$TAG" = "v$(node packages/holdfast/bin/holdfast.js --version)"
      - name: Pack
        run: |
          mkdir release
          # npm refuses a provenance that names another repository than the package does.
          npm pkg set --workspace holdfast "repository.url=git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
          npm pack --workspace holdfast --pack-destination release
          node packages/holdfast/bin/holdfast.js images save release/holdfast-images.tar --registry "$IMAGE_REGISTRY"
          # Built with Docker, because it needs Debian's packages and the runner has Ubuntu.
          docker build --file images/Dockerfile --target holdfast-documentdb --tag "$IMAGE_REGISTRY/holdfast-documentdb:${TAG#v}" .
          docker save --output release/holdfast-documentdb.tar "$IMAGE_REGISTRY/holdfast-documentdb:${TAG#v}"
          (cd release && sha256sum -- * > SHA256SUMS)
          npx tsx scripts/release/print-notes.ts > notes.md
        env:
          IMAGE_REGISTRY: ${{ vars.IMAGE_REGISTRY }}
      - name: Push the container images
        run: |
          printf '%s' "$PASSWORD" | docker login "${IMAGE_REGISTRY%%/*}" --username "$NAME" --password-stdin
          node packages/holdfast/bin/holdfast.js images push --registry "$IMAGE_REGISTRY"
          docker push "$IMAGE_REGISTRY/holdfast-documentdb:${TAG#v}"
        env:
          IMAGE_REGISTRY: ${{ vars.IMAGE_REGISTRY }}
          NAME: ${{ secrets.IMAGE_REGISTRY_USER }}
          PASSWORD: ${{ secrets.IMAGE_REGISTRY_PASSWORD }}
      - name: Publish the npm package
        # Without ./ npm looks for a repository on GitHub.
        # A prerelease, such as 0.2.0-rc.1, must not become what `npm install holdfast` installs.
        run: npm publish ./release/holdfast-*.tgz --provenance --access public --tag "$NPM_TAG"
        env:
          NPM_TAG: ${{ contains(github.ref_name, '-') && 'next' || 'latest' }}
      - name: Publish the release
        run: gh release create "$TAG" release/* --verify-tag --title "$TAG" --notes-file notes.md --prerelease="$IS_PRERELEASE"
        env:
          IS_PRERELEASE: ${{ contains(github.ref_name, '-') }}
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
