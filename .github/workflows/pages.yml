name: Pages

on:
  push:
    branches: ['**']
  workflow_dispatch:

permissions: {}

# A run waits for the one before it, so it can use the result of that run's gate.
concurrency: pages-${{ github.ref }}

jobs:
  settings:
    # A fork may have renamed its default branch.
    if: github.ref_name == github.event.repository.default_branch
    runs-on: ubuntu-latest
    timeout-minutes: 5
    permissions:
      pages: read
    outputs:
      site: ${{ steps.pages.outputs.site }}
    steps:
      - id: pages
        name: Check that GitHub Pages is enabled
        run: |
          if ! site=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq 'select(.build_type == "workflow").html_url') || [ -z "$site" ]; then
            echo "::error title=Found no Pages site to deploy to::Open $GITHUB_SERVER_URL/$GITHUB_REPOSITORY/settings/pages and set Source to GitHub Actions. When this run has ended, choose Re-run failed jobs."
            exit 1
          fi
          echo "site=$site" >>"$GITHUB_OUTPUT"
        env:
          GH_TOKEN: ${{ github.token }}

  # The gate doesn't need `settings`, so pushes are also tested in a repository without a site.
  plan:
    if: github.ref_name == github.event.repository.default_branch
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      actions: read
      contents: read
    outputs:
      passed: ${{ steps.earlier.outputs.passed }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci --ignore-scripts
      - id: earlier
        name: Look for a run in which this code passed the gate
        run: node tools/publish/plan.ts
        env:
          GH_TOKEN: ${{ github.token }}

  gate:
    needs: plan
    if: needs.plan.outputs.passed != 'true'
    strategy:
      fail-fast: false
      matrix:
        step: [static, quick, commands, browser, unit]
    runs-on: ubuntu-latest
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - name: Leave out the site's own labs
        run: git rm -rq --ignore-unmatch site-labs
      - run: npm test -- --full --step "$STEP"
        env:
          STEP: ${{ matrix.step }}

  # Later runs look for this job by its name (tools/publish/passed-gate.ts).
  tested:
    needs: [plan, gate]
    if: ${{ !cancelled() && (needs.gate.result == 'success' || needs.plan.outputs.passed == 'true') }}
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - run: echo "This code has passed the gate."

  build:
    needs: settings
    runs-on: ubuntu-latest
    timeout-minutes: 60
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          submodules: true
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci --ignore-scripts
      # Labs and courses come from site-labs, and --repo and --image from site-snapshots/options.txt.
      - name: Build the site, and verify its own labs and courses
        run: npm run build:site -- "$RUNNER_TEMP/site"
        env:
          DRYDOCK_REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
          DRYDOCK_SITE: ${{ needs.settings.outputs.site }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: ${{ runner.temp }}/site
          # Long enough to rerun a failed job after a weekend. A private repository pays for stored artifacts.
          retention-days: 3

  deploy:
    needs: [tested, build]
    # Without a status function, a skipped gate would skip this job too.
    if: ${{ !cancelled() && needs.tested.result == 'success' && needs.build.result == 'success' }}
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
