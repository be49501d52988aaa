name: CI

on:
  push:
    branches: ["**"]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_call:

permissions:
  contents: read

env:
  LEVEL: ${{ github.event_name == 'schedule' && '--long' || '--all' }}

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

  # The dev container, with a test of each tool that it adds. Apple's processors need its arm64 variant.
  devcontainer:
    if: github.event_name == 'schedule'
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: docker build --tag broadsheet-dev .devcontainer
      - run: >-
          docker run --rm --init --volume "$PWD:/source:ro" broadsheet-dev sh -ec
          'ffmpeg -version; chromium-headless-shell --version; cp -r /source /tmp/checkout;
          /tmp/checkout/tests/run --module Storage'

  # The number of shards follows the number of tests, which only a build can tell.
  plan:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    outputs:
      shards: ${{ steps.count.outputs.shards }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - id: count
        run: |
          count=$(tests/run "$LEVEL" --count-shards)
          echo "shards=[$(seq -s , "$count")]" >>"$GITHUB_OUTPUT"

  shard:
    needs: plan
    strategy:
      fail-fast: false
      matrix:
        shard: ${{ fromJSON(needs.plan.outputs.shards) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    # The tests take Chromium and Prometheus from Debian. They start servers in namespaces and mount a tmpfs.
    container:
      image: node:26-bookworm
      options: --init --cap-add SYS_ADMIN --security-opt apparmor=unconfined --shm-size 1g --ulimit nofile=64000
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
          # The long tests build earlier releases from the history.
          fetch-depth: ${{ env.LEVEL == '--long' && '0' || '1' }}
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      # The checkout belongs to the runner's user, and the container runs as root.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: tests/run "$LEVEL" --shard ${{ matrix.shard }}/${{ strategy.job-total }}
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-logs-${{ matrix.shard }}
          path: |
            tests/out/*.txt
            tests/out/**/*.log
