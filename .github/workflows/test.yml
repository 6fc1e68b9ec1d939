# Runs every test on Debian, and the README's two commands on each system and Node: for every pull request, and before a release.
name: Test
on:
  pull_request:
  push:
    branches: [main]
  workflow_call:
    inputs:
      scale: { type: number, default: 1 }
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    # The tests get Chromium, etcd 3.4 and other programs from Debian 12's packages, and slow disks down with strace.
    container:
      image: node:26-bookworm
      options: --cap-add SYS_PTRACE
    timeout-minutes: ${{ inputs.scale > 1 && 360 || 90 }}
    env:
      TEST_SCALE: ${{ inputs.scale || 1 }}
    steps:
      - uses: actions/checkout@v7
      # Git refuses to read a clone that belongs to another user.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-go@v7
        with: { go-version: '1.27', cache: false }
      - uses: mamba-org/setup-micromamba@v3
        with: { init-shell: none }
      - run: apt-get update
      - run: |
          micromamba create --yes --prefix /opt/python --channel conda-forge python=3.15 pip
          echo /opt/python/bin >> "$GITHUB_PATH"
      - run: bash .ci/run
  readme:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
        # The oldest Node that package.json allows, and the newest.
        node: ['26.12.1', latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm ci
      - run: npm test
      - name: The page answers
        shell: bash
        run: |
          npm start &
          curl --fail --silent --show-error --retry 120 --retry-delay 1 --retry-connrefused --output page.html http://127.0.0.1:4173/
          grep '<title>etcdscope' page.html
