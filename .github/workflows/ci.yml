name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    # .ci/run installs Debian packages, so it runs as root in a Debian image, on the oldest supported Node. Bookworm's
    # golang-etcd-server-dev is etcd 3.4, for which examples/etcd-raft is written.
    container:
      image: node:20.19-bookworm
      # The cluster tests kill processes, and need an init process to reap them.
      options: --init
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - run: .ci/run

  node:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        node: [20, 22, 24, 26]
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: ${{ matrix.node }}
      - run: npm ci
      - run: npm test
      # `npm test` has run the others of these tests.
      - run: npm run test:node -- --project integration
