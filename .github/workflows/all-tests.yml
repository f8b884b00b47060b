# Runs `npm test -- --all` in shards, for test.yml, release.yml and weekly.yml.
name: All tests

on:
  workflow_call:

permissions: {}

jobs:
  shards:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: read
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci --ignore-scripts
      - id: list
        shell: bash
        run: |
          names=$(npm test --silent -- --all --list | jq -cRn '[inputs]')
          echo "names=$names" >>"$GITHUB_OUTPUT"

  test:
    needs: shards
    strategy:
      fail-fast: false
      matrix:
        shard: ${{ fromJSON(needs.shards.outputs.names) }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # The test of an upgraded site builds an earlier release.
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm install --global npm@12
      - name: Leave out the site's own labs
        run: git rm -rq --ignore-unmatch site-labs
      - run: npm test -- --all --shard "$SHARD"
        env:
          SHARD: ${{ matrix.shard }}
