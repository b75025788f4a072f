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
    # .ci/run installs Debian packages, so it runs as root in a Debian image. Bookworm's golang-etcd-server-dev is
    # etcd 3.4, for which examples/etcd-raft is written.
    container:
      image: node:20.19-bookworm
      # The cluster tests kill processes, and need an init process to reap them.
      options: --init
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - run: .ci/run

  full:
    runs-on: ubuntu-latest
    container:
      image: node:20.19-bookworm
      options: --init
    strategy:
      fail-fast: false
      matrix:
        node: [oldest, newest]
        shard: [1, 2, 3, 4, 5, 6]
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
      # The runner reads the commit with Git, and the container's user does not own the checkout.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/install-programs
      - run: npm ci
      - run: .ci/with-node ${{ matrix.node }} npm run test:full -- --shard ${{ matrix.shard }}/6

  node:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        node: ["20.19", 22, 24, 26]
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: ${{ matrix.node }}
      - run: npm ci
      - run: npm test
      - run: npm run test:node

  # Runs the README's commands in each system's default shell, and installs the packed package. The other tiers need Linux.
  platforms:
    runs-on: ${{ matrix.os }}
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 22
      - run: npm ci
      - run: npm test
      - run: npx --no-install vitest run test/smoke
      - run: npx --no-install check models/raft.spec
      - name: Use the package in an empty project
        shell: bash
        run: |
          mkdir "$RUNNER_TEMP/project"
          npm pack --pack-destination "$RUNNER_TEMP/project"
          cd "$RUNNER_TEMP/project"
          npm init --yes
          npm install --save-dev ./lockstep-*.tgz
          npx --no-install lockstep new lock
          npx --no-install lockstep lock.spec
