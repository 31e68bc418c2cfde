"""Preview an operation, confirm it once, and run or schedule it."""

import sys
from collections.abc import Callable, Mapping, Sequence
from contextlib import closing
from functools import partial
from textwrap import indent
from typing import Any

import typer

from catalogue.confirmation import Need, Source, name_to_type
from catalogue.operation import Operation
from catalogue.requests import Request, flow_parameters, title
from catalogue.submission import Submission, Submitted
from cli.auditing import requester
from clients.prefect.client import Prefect
from clients.prefect.responses import FlowRun
from fleet.base.error_details import details_last
from fleet.base.messages import translate
from fleet.base.plain_text import plain
from fleet.home.settings import Settings
from fleet.machines.operations.results import MachineResult, read_results
from runtime.opening import registry, settings_for_machines
from runtime.terminal.flow_run import RunFailed, artifacts, follow
from runtime.terminal.render import print_json
from standalone.base.errors import MusterError, PreviewOutdated

_MOST_PREVIEWS = 3


class Declined(typer.Abort):
    """The answer to the question was no."""


def submit(
    operation: Operation,
    given: Mapping[str, Any],
    *,
    plan: bool = False,
    yes: bool = False,
    force: bool = False,
    as_json: bool = False,
    show: Callable[[Request], None] | None = None,
    question: str = "Go ahead?",
    refine: Callable[[Request], Request] = lambda request: request,
    here: Callable[[], Any] | None = None,
) -> Submitted | None:
    """Examine, confirm and submit; None with `plan`, or if there is nothing to do.

    `show` prints the preview with its losses. Without it, standard output is left to the caller,
    except for a plan. `refine` completes the request by a check run. `here` does the work in this
    process, in place of the flow. Raises MusterError, or Declined.
    """
    settings = settings_for_machines()
    with (
        registry(settings, only_audit=not operation.needs_registry) as opened,
        closing(Prefect(settings)) as prefect,
    ):
        submission = Submission(settings, opened, prefect, requester(), operation)
        request = submission.examine(given, only_preview=plan)
        try:
            request = refine(request)
        except MusterError as error:
            raise error if plan else submission.refuse(request.exact, error) from None
        is_over = plan or not request.is_needed
        if show:
            show(request)
        elif is_over:
            _show(operation, request, err=as_json or not plan)
        if plan and as_json:
            parameters = flow_parameters(operation, request.exact, str(submission.requester))
            when = request.exact.get("when")
            print_json({"parameters": parameters, "when": when, "preview": request.preview()})
        if is_over:
            return None
        source = Source.TERMINAL if _has_terminal() else Source.SCRIPT
        need = submission.need(request, source, yes=yes, force=force)
        if not show and (request.losses or need is not Need.NOTHING):
            _show(operation, request, err=True)
        _ask(submission, request, need, question)
        if here:
            return submission.perform(request, here)
        return submission.submit(request, force=force)


def follow_log(done: Submitted | None, *, as_json: bool = False) -> dict[str | None, Any]:
    """Print the log of an existing flow's run, and return its artifacts. Raises RunFailed."""
    if done is None or done.run is None:
        return {}
    settings = settings_for_machines()
    typer.echo(f"run {settings.flow_run_url(done.run.id)}", err=True)
    with closing(Prefect(settings)) as prefect:
        follow(settings, prefect, done.run, partial(typer.echo, err=as_json), prints_results=False)
        return {each.key: each.data for each in artifacts(prefect, done.run)}


def previewing_again[T](attempt: Callable[[], T]) -> T:
    """Repeat a command's preview, question and run while the run finds its preview outdated."""
    for _ in range(_MOST_PREVIEWS - 1):
        try:
            return attempt()
        except PreviewOutdated as error:
            reason = error.detail.removesuffix(translate("preview-outdated-remedy", "en"))
            typer.echo(reason + translate("preview-outdated-again", "en"), err=True)
    return attempt()


def operate(
    operation: Operation,
    given: Mapping[str, Any],
    *,
    plan: bool,
    yes: bool,
    as_json: bool,
    force: bool = False,
) -> None:
    """A generated command: submit, and print the results. Raises RunFailed if any has failed."""
    show = partial(_show, operation, err=as_json)

    def attempt() -> None:
        done = submit(operation, given, plan=plan, yes=yes, force=force, as_json=as_json, show=show)
        if not plan:
            _report(done or Submitted(), as_json=as_json)

    previewing_again(attempt)


def _report(done: Submitted, *, as_json: bool) -> None:
    if schedule := done.schedule:
        undo = f"muster schedule cancel {schedule.short_id}"
        typer.echo(f"Scheduled. To undo it: {undo}", err=as_json)
        if as_json:
            print_json(schedule)
    elif done.run:
        settings = settings_for_machines()
        with closing(Prefect(settings)) as prefect:
            _follow(settings, prefect, done.run, as_json=as_json)
    else:
        (print_json if as_json else _print_results)(done.results)
        if failed := [each.machine for each in done.results if each.status == "failed"]:
            raise RunFailed(f"Failed on {', '.join(failed)}.")


def _has_terminal() -> bool:
    return all(stream and stream.isatty() for stream in (sys.stdin, sys.stderr))


def _show(operation: Operation, request: Request, *, err: bool) -> None:
    typer.echo(plain(f"{title(operation, request.exact)}\n{request.preview()}"), err=err)


def _ask(submission: Submission, request: Request, need: Need, question: str) -> None:
    try:
        if need is Need.NAME:
            name = name_to_type(submission.operation, request.exact)
            prompt = f"To confirm this, type {name}"
            typed = typer.prompt(prompt, default="", show_default=False, err=True)
            submission.check_name(request, typed)
        elif need is Need.YES and not typer.confirm(question, err=True):
            raise Declined
    except typer.Abort:
        submission.deny(request)
        raise


def _follow(settings: Settings, prefect: Prefect, run: FlowRun, *, as_json: bool) -> None:
    progress = partial(typer.echo, err=True)
    progress(f"run {settings.flow_run_url(run.id)} (Ctrl-C does not stop it)")
    failure = None
    try:
        # On machines, the log's last lines only repeat the results.
        follow(settings, prefect, run, progress, 0 if "machines" in run.parameters else 2)
    except RunFailed as error:
        failure = error
    (print_json if as_json else _print_results)(read_results(artifacts(prefect, run)))
    if failure:
        raise failure


def _print_results(results: Sequence[MachineResult]) -> None:
    for result in results:
        output = indent(result.stdout + result.stderr + ("[…]" if result.cut else ""), "    ")
        typer.echo(plain(f"{details_last(result.sentence(), '  ')}\n{output}").rstrip())
