name: Extended tests

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  shard:
    runs-on: ubuntu-latest
    # ci.yml explains the image, `--init` and `safe.directory`. `.ci/in-wine` needs privileges to create its namespaces.
    container:
      image: node:20.19-bookworm
      options: --init --privileged
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/install-programs
      - uses: mamba-org/setup-micromamba@v2
      - run: .ci/install-wine
      - run: npm ci
      # Each run chooses a fresh seed and prints it.
      - run: npm run test:extended -- --shard ${{ matrix.shard }}/${{ strategy.job-total }}
