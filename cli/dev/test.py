"""`./muster test`: the tests that a change must pass."""

import typer

CONTEXT = {"allow_extra_args": True, "ignore_unknown_options": True}


def test(context: typer.Context) -> None:
    """Run the linters, the unit tests and the core tests: at most ten minutes on 2 cores.

    `./muster test full` adds all other integration and e2e tests, as CI does; `rest` is only those.
    The stages lint, unit, core, integration and e2e can be named too.

    Other arguments go to pytest: ./muster test unit -k names. Tests that cannot run here are
    skipped and listed at the end; with CI=true such a skip is a failure.

    `./muster test long` runs tests that take minutes each: control node setup by the playbook,
    frozen packages, killed runs and PC boots. `--shard NAME` runs one part;
    cli/dev/shards.py says which shard covers which folders. Files that have passed on this commit
    do not run again, unless you add `--fresh`.

    `./muster test metal` installs PCs in QEMU from empty disks, also on the whole journey from a
    new control node to a spoken answer (-k journey): an estimated six hours without KVM. It runs
    only when named or, with MUSTER_TEST_METAL=true, whenever something that installations depend on
    has changed since it last passed on this host.
    """
    from cli.dev.runner import run

    raise typer.Exit(run(context.args))
