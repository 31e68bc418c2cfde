---
# `.ci/run` for every change, and the entries of `long` and `metal` every night.
name: CI

"on":
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  choose:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    outputs:
      jobs: ${{ steps.list.outputs.jobs || '[""]' }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: List the night's jobs
        id: list
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: |
          ./muster --help >/dev/null
          jobs=$(.venv/bin/python -m tests.runner.nightly)
          echo "jobs=$jobs" >>"$GITHUB_OUTPUT"

  test:
    name: .ci/run ${{ matrix.arguments }}
    needs: choose
    strategy:
      fail-fast: false
      matrix:
        arguments: ${{ fromJSON(needs.choose.outputs.jobs) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 240 # twice JOB_MINUTES of tests/runner/nightly.py
    container:
      image: debian:12
      # The laboratory makes namespaces and cgroups. Its overlay mounts cannot lie on Docker's own.
      options: --privileged --init --cgroupns=host --shm-size=2g
      volumes: [/tmp, /root/.cache]
    steps:
      # Debian 12 has no Python 3.14, so the launcher installs its locked one.
      - name: Install what the launcher needs
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends ca-certificates git procps python3
          git config --system --add safe.directory '*'
      - name: Install QEMU 10, since a UEFI PC can stall under 7.2
        if: startsWith(matrix.arguments, 'metal')
        run: |
          sed -i 's/bookworm-updates/& bookworm-backports/' /etc/apt/sources.list.d/debian.sources
          apt-get update
          apt-get install --yes --no-install-recommends -t bookworm-backports qemu-system-x86 qemu-utils
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the tests update from earlier releases
          persist-credentials: false
      - name: Test
        env:
          ARGUMENTS: ${{ matrix.arguments }}
        run: echo "$ARGUMENTS" | HOME=/root xargs .ci/run
