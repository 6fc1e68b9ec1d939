# Puts the files of every release on GitHub Pages. The Release workflow starts it, and so can you. It builds nothing.
name: Pages
on: workflow_dispatch
permissions:
  contents: read
  pages: write
  id-token: write
concurrency: pages
jobs:
  deploy:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/configure-pages@v6
      # A deployment replaces the whole site. Each version gets a folder, for links that must not change, and the highest
      # stable one is also at the root. A release that has no files yet is left out.
      - name: Make the site
        shell: bash
        run: |
          mkdir site
          tags=$(gh release list --exclude-drafts --limit 1000 --json tagName --jq '.[].tagName')
          for tag in $tags; do
            assets=$(gh release view "$tag" --json assets --jq '.assets[].name')
            if [[ $assets == *etcdscope-*.zip* ]]; then
              gh release download "$tag" --pattern 'etcdscope-*.zip' --pattern 'etcdscope-*.tgz' --dir site
            fi
          done
          cd site
          sha256sum etcdscope-* > SHA256SUMS
          for zip in etcdscope-*.zip; do unzip -q "$zip"; done
          newest=$(printf '%s\n' etcdscope-* | grep -Ex 'etcdscope-[0-9.]+' | sort -V | tail -n 1)
          cp -r "$newest/." .
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
      - uses: actions/upload-pages-artifact@v5
        with: { path: site }
      - id: deployment
        uses: actions/deploy-pages@v5
