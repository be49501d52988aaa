name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_call:

permissions:
  contents: read

jobs:
  # The README's test command, as an ordinary user with only the SDK.
  quick:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - run: tests/run
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-logs-quick
          path: |
            tests/out/*.txt
            tests/out/**/*.log

  rest:
    strategy:
      fail-fast: false
      matrix:
        part: [format, unit, stores, endtoend, browser, packages]
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    # The tests take Chromium and Prometheus from Debian. They start servers in namespaces and mount a tmpfs.
    container:
      image: node:22-bookworm
      options: --init --cap-add SYS_ADMIN --security-opt apparmor=unconfined --shm-size 1g --ulimit nofile=64000
    env:
      IS_LONG: ${{ github.event_name == 'schedule' && contains('stores endtoend packages', matrix.part) }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
          # The long tests build the last release from the history.
          fetch-depth: ${{ env.IS_LONG == 'true' && '0' || '1' }}
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      # The checkout belongs to the runner's user, and the container runs as root.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # No other job builds the benchmarks, or applies the analysers to them.
      - if: matrix.part == 'format'
        run: dotnet build Broadsheet.slnx -c Release
      - run: tests/run --rest --only ${{ matrix.part }} ${{ env.IS_LONG == 'true' && '--long' || '' }}
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-logs-${{ matrix.part }}
          path: |
            tests/out/*.txt
            tests/out/**/*.log
