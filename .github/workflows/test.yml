# The README's two commands, on a clean clone: for every pull request, and before anything is published.
name: Test
on:
  pull_request:
  push:
    branches: [main]
  workflow_call:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    # Debian has the judges as packages: a real etcd, and a browser without windows. As root, `.ci/run` installs them.
    container: node:20-bookworm
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v4
      # The clone belongs to somebody else than root, and git would tell nothing of it.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: bash .ci/run
  start:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 20
          cache: npm
      - run: npm ci
      - name: The page answers
        run: |
          npm start &
          curl --fail --silent --show-error --retry 60 --retry-delay 1 --retry-connrefused --output page.html http://127.0.0.1:4173/
          grep '<title>etcdscope' page.html
      - name: The workflows have no mistakes
        run: go run github.com/rhysd/actionlint/cmd/actionlint@v1.7.12 .github/workflows/*.yml
