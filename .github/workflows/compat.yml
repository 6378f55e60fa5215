# The other workflows install from lock files. This one installs the newest packages that the ranges allow, as a user does.
name: Newest packages

on:
  schedule:
    - cron: "23 4 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  compat:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: New applications
            command: npm run compat
          - name: Brokers
            command: >-
              npm run update-pins -- --peers &&
              .ci/run test/brokers/ test/formats/ test/application/ test/core/event/ test/core/inbox/ test/core/telemetry/
              test/dashboard/parked-browser.spec.ts test/operations/search/ test/release/rolling-upgrade/two-services.spec.ts test/release/rolling-upgrade/further-services.spec.ts test/system/e2e/ test/system/faults/
              test/cli/held-aggregates.spec.ts test/dashboard/held-browser.spec.ts test/release/rolling-upgrade/parked-messages.spec.ts
          - name: Other peers
            command: >-
              npm run update-pins -- --peers &&
              .ci/run test/package/supported-versions.spec.ts test/core/dispatch/ test/core/emit/ test/core/transaction/
              test/http/ test/operations/health/ test/wal/
    runs-on: ubuntu-latest
    container:
      image: node:24-bookworm
      options: --init --shm-size=1g
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Let the scripts read the checkout with git
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
          generate-run-shell: false
      - run: npm ci --no-audit --no-fund
      - run: ${{ matrix.command }}
