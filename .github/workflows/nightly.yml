# Explores fresh seeds, and runs every test on every screen, input device and etcd release.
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
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26, cache: npm }
      - run: npm ci
      # Each shard of each run gets its own range of 10,000 seeds.
      - run: |
          seed=$(( (GITHUB_RUN_NUMBER * 10 + ${{ matrix.shard }}) * 10000 ))
          npm run fuzz -- --seed "$seed" --scale 20

  matrices:
    uses: ./.github/workflows/test.yml
    with: { scale: 3 }
