name: Test

on:
  push:
    branches: [main]
    paths-ignore: ['site-labs/**', 'site-snapshots/**', .gitmodules]
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  all:
    # pages.yml runs the gate for a push.
    if: github.event_name == 'pull_request'
    uses: ./.github/workflows/all-tests.yml

  other-systems:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest, ubuntu-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm test
      - if: ${{ !cancelled() }}
        run: node e2e/install/start-smoke.ts
