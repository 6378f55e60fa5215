name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        # test/support/runner/suites.spec.ts checks that each test file belongs to exactly one job.
        include:
          - name: Packaging and benchmarks
            files: test/package/ test/release/ test/docs/ test/cli/ test/architecture/ test/privacy/ test/support/ bench/test/
          - name: End to end
            files: test/system/e2e/ test/system/managed/ test/brokers/ test/formats/ test/dashboard/ test/wal/ apps/
          - name: Faults
            files: test/system/faults/ test/system/chaos/ test/system/simulation/
          - name: Core
            files: test/core/ test/application/ test/operations/ test/http/ test/webhooks/ test/testing/ test/cqrs/
    runs-on: ubuntu-latest
    # The script installs Debian packages and promtool as root. --init reaps the processes that the fault tests kill.
    container:
      image: node:22-bookworm
      options: --init --shm-size=1g
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Let the tests read the checkout with git
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
          generate-run-shell: false
      - run: .ci/run ${{ matrix.files }}
