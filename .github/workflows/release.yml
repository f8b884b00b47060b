name: Release

on:
  push:
    tags: ['v*']

permissions: {}

jobs:
  test:
    uses: ./.github/workflows/all-tests.yml
    permissions:
      contents: read

  release:
    needs: test
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: write
      pages: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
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
