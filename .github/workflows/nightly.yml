# Explores fresh seeds, and runs the browser tests on every screen and input device.
name: Nightly
on:
  schedule:
    - cron: '0 2 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  fuzz:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        shard: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9]
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 20, cache: npm }
      - run: npm ci
      # Each shard of each run gets its own range of 10,000 seeds. Exit code 1 means failed tests, which the last job reports.
      - run: |
          seed=$(( (GITHUB_RUN_NUMBER * 10 + ${{ matrix.shard }}) * 10000 ))
          npm run fuzz -- --seed "$seed" --scale 20 --out result.json || test $? -eq 1
      - uses: actions/upload-artifact@v4
        with: { name: 'fuzz-${{ matrix.shard }}', path: result.json, if-no-files-found: error }

  screens:
    runs-on: ubuntu-latest
    container: node:20-bookworm
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v4
      - run: npm ci
      - run: node tests/runner/run.mjs build
      - run: node tests/runner/run.mjs e2e
        env: { TEST_SCALE: '2' }

  fuzz-results:
    needs: fuzz
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 20 }
      - uses: actions/download-artifact@v4
        with: { pattern: 'fuzz-*', path: results }
      - run: npm run -s fuzz -- --merge results/*/result.json | tee -a "$GITHUB_STEP_SUMMARY"
        shell: bash
