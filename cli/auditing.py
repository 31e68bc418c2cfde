"""Audit the commands that are no entry of the catalogue. They may have no usable registry."""

import getpass
import os
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager

import typer

from catalogue.audit_log import defer
from cli.control_node import handover
from fleet.home.audit import AuditReport, Requester
from fleet.home.settings import Settings
from standalone.base.product import COMMAND
from standalone.base.programs import captured

_SECONDS = 120


def requester() -> Requester:
    return Requester(who=os.environ.get("SUDO_USER") or getpass.getuser(), entrance="cli")


@contextmanager
def audited(
    settings: Settings, action: str, what: str, *, on_control_node: bool = False
) -> Iterator[None]:
    """Record how the block ends: in this home's log, or in that of this computer's control node."""
    report = requester().asks(action, what).ended("ok")
    try:
        yield
    except BaseException as error:
        is_denied = isinstance(error, typer.Abort)
        report = report.ended("denied") if is_denied else report.ended_by(error)
        raise
    finally:
        try:
            if on_control_node:
                _hand_over(report)
            else:
                defer(settings, report)
        except FileNotFoundError:
            pass  # there is no Muster yet
        except (OSError, subprocess.SubprocessError) as error:
            typer.echo(f"The audit log misses this change: {error}", err=True)


def _hand_over(report: AuditReport) -> None:
    """Only the control node's command line has its settings and its user."""
    captured(
        [str(COMMAND), "audit", "--record"],
        input=report.model_dump_json().encode(),
        env=handover.node_environment(),
        timeout=_SECONDS,
        check=True,
        text=False,
    )
