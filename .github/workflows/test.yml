# Every test and `npm start`, on a clean clone: for every pull request, and before anything is published.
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
      image: node:20-bookworm
      options: --cap-add SYS_PTRACE
    timeout-minutes: ${{ inputs.scale > 1 && 360 || 90 }}
    env:
      TEST_SCALE: ${{ inputs.scale || 1 }}
    steps:
      - uses: actions/checkout@v4
      # Git refuses to read a clone that belongs to another user.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-go@v5
        with: { go-version: '1.26', cache: false }
      - uses: mamba-org/setup-micromamba@v2
        with: { init-shell: none }
      - run: apt-get update && apt-get install -y --no-install-recommends python3-pip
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
