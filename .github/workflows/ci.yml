---
# `.ci/run` for every change, and each shard of the long tests every night.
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
      shards: ${{ steps.list.outputs.shards || '[""]' }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: List the shards
        id: list
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: |
          ./muster --help >/dev/null
          .venv/bin/python >>"$GITHUB_OUTPUT" <<'END'
          import json
          from tests.runner import entries
          from fleet.home.settings import CHECKOUT
          # The shard `pool` needs 20 GB of memory and 40 GB of disk.
          shards = [each for each in entries.read(CHECKOUT).shards if each != "pool"]
          print("shards=" + json.dumps(["", *shards]))
          END

  test:
    name: ${{ matrix.shard || '.ci/run' }}
    needs: choose
    strategy:
      fail-fast: false
      matrix:
        shard: ${{ fromJSON(needs.choose.outputs.shards) }}
    runs-on: ubuntu-24.04
    # That shard first compiles llama.cpp.
    timeout-minutes: ${{ matrix.shard == 'cluster' && 180 || 90 }}
    container:
      image: debian:12
      # The laboratory makes namespaces and cgroups. Its overlay mounts cannot lie on Docker's own.
      options: --privileged --init --cgroupns=host --shm-size=2g
      volumes: [/tmp, /root/.cache]
    steps:
      - name: Install git and Python
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends ca-certificates git procps python3-venv
          git config --system --add safe.directory '*'
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the tests update from earlier releases
          persist-credentials: false
      - name: Test
        env:
          SHARD: ${{ matrix.shard }}
        run: HOME=/root .ci/run ${SHARD:+long --fresh --shard "$SHARD"}
