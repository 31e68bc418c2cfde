"""`./muster bench`: run benchmarks and print the results with this host's specs."""

import os
import sys

import typer

from standalone.base.product import PRODUCT

CONTEXT = {"allow_extra_args": True, "ignore_unknown_options": True}


def bench(context: typer.Context) -> None:
    """Run all benchmarks, or the named ones: latency, throughput, boot, playbook, memory, recall,
    intents, routing, failover, gateway, turns, page, calls, install, operation, backup, power-on,
    cluster, clone, voice (or its parts: voice-latency, voice-accuracy, voice-accuracy-small,
    voice-safety), planning, understanding, scaling, large-site, health, idle, slow-client,
    power-cuts, expert-job, conversations, volume-backup, compose, old-cpu, relevance,
    first-token, typed-question, room, release.

    The result is one table without a verdict. Do nothing else on the machine meanwhile. All
    measurements take half an hour or more; those with laboratory machines need root.
    """
    os.chdir(PRODUCT)
    # Replaces this process, so that signals reach the measurement.
    os.execv(sys.executable, [sys.executable, "-m", "bench", *context.args])  # noqa: S606
