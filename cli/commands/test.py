"""`./muster test`: the tests that a change must pass."""

import typer

CONTEXT = {"allow_extra_args": True, "ignore_unknown_options": True}


def test(context: typer.Context) -> None:
    """Run the linters, the unit tests and the core tests: at most ten minutes on 2 cores.

    `./muster test full` adds the other quick integration and e2e tests, as CI does; `rest` is only
    those. `times` runs `full`, and records each file's time in tests/times.json. The stages lint,
    unit, core, integration and e2e can be named too.

    Other arguments go to pytest: ./muster test unit -k names. Tests that cannot run here are
    skipped and listed at the end; with CI=true such a skip is a failure.

    `./muster test long` runs the entries that take minutes each, such as clusters, control nodes
    and PC boots. `./muster test metal` installs PCs in QEMU from empty disks: an estimated six
    hours without KVM. With MUSTER_TEST_METAL=true, `./muster test` includes it. Name entries, or
    `--shard NAME`, to run a part. tests/entries.yaml lists the paths that each entry covers. Its
    pass holds until those paths, its tests or the pins change, or until you add `--fresh`.

    `./muster test changed` runs the cheapest entries that together cover your change, within
    `--budget MINUTES` (45), and names the ones that it defers. The change is all that is not
    pushed, else your edits, else the last commit; or all `--since COMMIT`.

    `./muster test stale` runs every entry whose pass no longer holds, oldest first, from a snapshot
    of the checkout. After Ctrl-C, it resumes.

    `./muster test release` runs what a release still needs: the entries under `release` in
    tests/entries.yaml that have not passed since the pins last changed. Commit their passes and
    repeat it, to run `.ci/run` on that commit. It exits with 0 only if nothing is missing.

    `--list` shows the entries that would run, and so does `--json`, except for `release`.
    """
    from tests.runner.runner import run

    raise typer.Exit(run(context.args))
