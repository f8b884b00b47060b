name: Weekly

on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:

permissions: {}

jobs:
  plan:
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
          fetch-depth: 0
      - id: earlier
        name: Compare the code with that of the last successful run
        run: |
          last=$(gh run list --workflow weekly.yml --status success --limit 1 --json headSha --jq '.[].headSha')
          if [ -n "$last" ] && git diff --quiet "$last" HEAD -- ':!site-labs' ':!site-snapshots' ':!.gitmodules'; then
            echo "passed=true" >>"$GITHUB_OUTPUT"
          fi
        env:
          GH_TOKEN: ${{ github.token }}

  test:
    needs: plan
    if: needs.plan.outputs.passed != 'true'
    uses: ./.github/workflows/all-tests.yml
    permissions:
      contents: read
