"""`./muster bench`: run benchmarks and print the results with this host's specs."""

import os
import sys

import typer

from standalone.base.product import PRODUCT

CONTEXT = {"allow_extra_args": True, "ignore_unknown_options": True}


def bench(context: typer.Context) -> None:
    """Run all benchmarks, or the named ones: features, waits, playbook, operation, operation-one,
    volume-backup, frequent-backups, large-volume, compose, memory, idle, idle-fleet, clone, page,
    turns, intents, understanding, routing, recall, relevance, first-token, calls, room, voice (or
    its parts: voice-latency, voice-accuracy, voice-accuracy-small, voice-safety).

    `speed` is all that an owner waits for, and includes `features`: each one at each entrance, at
    two sizes. `--against COMMIT` adds that commit's features as "before".

    The result is one table without a verdict. Do nothing else on the machine meanwhile. All
    measurements take half an hour or more; those with laboratory machines need root.
    """
    os.chdir(PRODUCT)
    # Replaces this process, so that signals reach the measurement.
    os.execv(sys.executable, [sys.executable, "-m", "bench", *context.args])  # noqa: S606
