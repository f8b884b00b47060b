name: Release

on:
  push:
    tags: ['v*']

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
          node-version: 20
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
        node: [20, 26]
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

  release:
    needs: test
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: write
      pages: read
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 20
      - name: Look up the site's address, if the repository has a site
        run: |
          if site=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .html_url); then
            echo "DRYDOCK_SITE=$site" >>"$GITHUB_ENV"
          fi
        env:
          GH_TOKEN: ${{ github.token }}
      - run: npm ci --ignore-scripts
      - run: npm run build:release -- "$GITHUB_REF_NAME" "$RUNNER_TEMP/release"
        env:
          DRYDOCK_REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
      - name: Attach the files to the release
        # The release exists already if its tag was created on GitHub's release page.
        run: |
          if gh release view "$GITHUB_REF_NAME" >/dev/null; then
            gh release upload "$GITHUB_REF_NAME" "$RUNNER_TEMP"/release/* --clobber
          else
            gh release create "$GITHUB_REF_NAME" "$RUNNER_TEMP"/release/* --verify-tag --generate-notes
          fi
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
