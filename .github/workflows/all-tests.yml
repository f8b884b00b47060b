# Runs `npm test -- --all` in shards, for test.yml, release.yml and weekly.yml.
name: All tests

on:
  workflow_call:

permissions: {}

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        step: [browser]
        shard: [1/12, 2/12, 3/12, 4/12, 5/12, 6/12, 7/12, 8/12, 9/12, 10/12, 11/12, 12/12]
        include:
          - { step: static, shard: 1/1 }
          - { step: quick, shard: 1/1 }
          - { step: commands, shard: 1/1 }
          - { step: unit, shard: 1/4 }
          - { step: unit, shard: 2/4 }
          - { step: unit, shard: 3/4 }
          - { step: unit, shard: 4/4 }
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
      - run: npm test -- --all --step "$STEP" --shard "$SHARD"
        env:
          STEP: ${{ matrix.step }}
          SHARD: ${{ matrix.shard }}
