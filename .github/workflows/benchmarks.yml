name: Benchmarks

on:
  schedule:
    - cron: "43 3 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # Checks that each benchmark reaches its end. Those that read corpora are reported as not run.
  smoke:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    # The benchmarks install nginx, Varnish and wrk from Debian, as root. They start servers in namespaces.
    container:
      image: node:26-bookworm
      options: --init --cap-add SYS_ADMIN --security-opt apparmor=unconfined --shm-size 1g --ulimit nofile=64000
    env:
      BROADSHEET_TEST_BACKING: /var/tmp/broadsheet-tests/backing
      BROADSHEET_TEST_RELEASE: /var/tmp/broadsheet-tests/release
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
          # The baselines are built from the history.
          fetch-depth: 0
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      # The checkout belongs to the runner's user, and the container runs as root. A clone also checks its .git folder.
      - run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          git config --global --add safe.directory "$GITHUB_WORKSPACE/.git"
      - run: apt-get -qq update && apt-get -qq install -y --no-install-recommends chromium ffmpeg
      - run: tests/backing/setup "$BROADSHEET_TEST_BACKING"
      - run: tests/release/setup "$BROADSHEET_TEST_RELEASE"
      - run: tests/bench/run smoke
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: benchmark-logs
          path: tests/out/bench/*.log
