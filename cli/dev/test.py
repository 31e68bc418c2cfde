"""`./muster test`: the tests that a change must pass."""

import typer

CONTEXT = {"allow_extra_args": True, "ignore_unknown_options": True}


def test(context: typer.Context) -> None:
    """Run lint, unit, integration and e2e tests, or those that are named: unit, e2e …

    What follows goes to pytest: ./muster test unit -k names. Tests that cannot run here are
    skipped and listed at the end; with CI=true such a skip is a failure.

    `./muster test long` runs what takes minutes each: a control node made by the playbook, frozen
    packages, runs that are killed in their middle, PCs that boot. Run it after a change there.

    `./muster test metal` installs two PCs in QEMU from their empty disks, which takes half an hour
    without KVM. It is not among those that run unless named; with MUSTER_TEST_METAL=true it is,
    whenever something that installations depend on has changed since it passed on this host.
    """
    from cli.dev.stages import run

    raise typer.Exit(run(context.args))
