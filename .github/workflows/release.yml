# When a version gets its tag, attaches the site's zip and the npm tarball to its release, and then starts the Pages workflow.
name: Release
on:
  push:
    tags: ['v*']
permissions:
  contents: read
jobs:
  test:
    uses: ./.github/workflows/test.yml
  publish:
    needs: test
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: write
      actions: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      - run: npm ci
      - run: npm run release
      # The release exists already if it was made on GitHub, or if this job runs again.
      # A tag that differs from the version in package.json finds no files, and so cannot replace another version.
      # Pages runs on the default branch, because its environment admits no tag by default.
      - name: Publish the release
        run: |
          files=("release/etcdscope-${TAG#v}".{zip,tgz} release/SHA256SUMS)
          ls "${files[@]}"
          gh release view "$TAG" || gh release create "$TAG" --draft --verify-tag --notes-file CHANGELOG.md
          gh release upload "$TAG" "${files[@]}" --clobber
          gh release edit "$TAG" --draft=false
          gh workflow run pages.yml
        env:
          GH_TOKEN: ${{ github.token }}
          TAG: ${{ github.ref_name }}
