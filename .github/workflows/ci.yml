name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  # Both of these jobs, `test` and `large`, are required for a merge.
  test:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: test
            command: .ci/run
          - name: large
            command: .ci/install-programs && npm ci && npm run test:install && npm run test:large --
    runs-on: ubuntu-latest
    # .ci/run installs Debian packages, so it runs as root in a Debian image, on the oldest supported Node. Bookworm's
    # golang-etcd-server-dev is etcd 3.4, for which examples/etcd-raft is written.
    container:
      image: node:20.19-bookworm
      # The cluster tests kill processes, and need an init process to reap them.
      options: --init
    timeout-minutes: 90
    env:
      TURBO_CACHE_DIR: /tmp/test-groups
    steps:
      - uses: actions/checkout@v6
      # The groups and subjects that have passed. A pull request starts from those of main, and cannot add to them.
      - uses: actions/cache@v5
        with:
          path: ${{ env.TURBO_CACHE_DIR }}
          key: passes-${{ matrix.name }}-${{ github.sha }}
          restore-keys: passes-${{ matrix.name }}-
      - run: ${{ matrix.command }} ${{ github.event_name != 'pull_request' && '--force' || '' }}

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
      - run: npx --no check models/raft.spec --strict
      - name: Use the package in an empty project
        shell: bash
        run: |
          mkdir "$RUNNER_TEMP/project"
          npm pack --pack-destination "$RUNNER_TEMP/project"
          cd "$RUNNER_TEMP/project"
          npm init --yes
          npm install --save-dev ./lockstep-*.tgz
          npx --no lockstep new lock
          npx --no lockstep lock.spec --strict
