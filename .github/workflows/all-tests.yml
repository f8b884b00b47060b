# Runs `npm test -- --all` in shards, for test.yml, release.yml and weekly.yml.
name: All tests

on:
  workflow_call:
    inputs:
      node:
        description: The Node versions, as a JSON list
        type: string
        default: '[20, 22, 26]'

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
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 24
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
        node: ${{ fromJSON(inputs.node) }}
        shard: ${{ fromJSON(needs.shards.outputs.names) }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - if: matrix.node == 26
        run: npm install --global npm@12
      - name: Leave out the site's own labs
        run: git rm -rq --ignore-unmatch site-labs
      - run: npm test -- --all --shard "$SHARD"
        env:
          SHARD: ${{ matrix.shard }}
