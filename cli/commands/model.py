"""`./muster model`: the language model on this host, and those of the cluster."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import TYPE_CHECKING, Annotated

import typer

from catalogue.home import own_host
from cli.options import AsJson, Plan, Yes
from cli.own_state import change
from runtime.opening import settings, settings_for_machines
from runtime.terminal.render import print_json, print_result, print_table

if TYPE_CHECKING:
    from fleet.models.local_expert import LocalExpertStatus
    from runtime.terminal.progress import Reporter
    from tasks.base.cache import Progress

app = typer.Typer(help="Language models: on this host, and on the cluster.")

Member = Annotated[str, typer.Argument(help="A machine of the cluster.")]
OnlyPlan = Annotated[bool, typer.Option("--plan", help="Show what would happen.")]


@app.command("list")
def list_models(as_json: AsJson = False) -> None:
    """List the models, what was measured of them on the cluster, and the local server's status."""
    from cli.output.model_trials import print_trials, with_measurements
    from fleet.models import trials as model_trials
    from fleet.models.fit import gigabytes
    from fleet.models.local_expert import read_status
    from runtime.local_model.news import why_and_advice
    from tasks.models.model_files import is_fetched
    from tasks.models.own_models import known_models, offers

    loaded = settings()
    models, status = known_models(loaded), read_status(loaded.home)
    trials = [each for each in model_trials.read(loaded) if each.sha256]
    host = with_measurements(loaded, trials)
    waits = {offer.name: offer.seconds for offer in offers(loaded, host)}
    vision = read_status(loaded.home, "vision")
    if as_json:
        rows = [
            model.model_dump(mode="json", exclude={"weights"})
            | {"size": model.bytes, "fetched": is_fetched(loaded, model)}
            | {"wait_seconds": waits[model.name], "is_measured": model.sha256 in host.measured}
            | {"trials": [t.model_dump(mode="json") for t in trials if t.sha256 == model.sha256]}
            for model in models
        ]
        print_json({"models": rows, "local_expert": status, "local_vision": vision})
        return
    about = {model.name: "" if model.sha256 in host.measured else "~" for model in models}
    columns = ("name", "title", "size", "memory", "wait", "tools", "licence", "here")
    print_table(
        columns,
        [
            (
                model.name,
                model.title,
                gigabytes(model.bytes),
                gigabytes(model.memory),
                f"{about[model.name]}{waits[model.name]} s" if waits[model.name] else "",
                _yes(model.tools),
                model.licence,
                _yes(is_fetched(loaded, model)),
            )
            for model in models
        ],
    )
    print_trials(trials)
    typer.echo(f"\nlocal expert: {_describe(status, started=loaded.local_expert)}")
    if status is not None and status.why:
        typer.echo(why_and_advice(status))
    if vision is not None:
        typer.echo(f"for pictures: {_describe(vision, started=True)}")


@app.command("place")
def place(
    plan: Annotated[
        bool, typer.Option("--plan", help="Show which machine would serve what, and why.")
    ] = False,
    model: Annotated[
        str,
        typer.Option(help="Serve this model too, on several machines together if it fits on none."),
    ] = "",
    over: Annotated[
        int | None,
        typer.Option(help="How many machines serve --model together."),
    ] = None,
    pool: Annotated[
        bool | None,
        typer.Option(help="Whether machines may pool their memory. Muster remembers your answer."),
    ] = None,
    yes: Yes = False,
    as_json: AsJson = False,
) -> None:
    """Serve the best language model that the cluster's machines can hold, alone or together.

    The agent uses these models alongside the model on this host. Run this command again after
    machines were added.
    """
    given = {"model": model, "over": over, "pool": pool}
    _run_planned("place-experts", given, plan=plan, yes=yes, as_json=as_json)


@app.command("start")
def start(
    machine: Member,
    model: Annotated[
        str | None,
        typer.Argument(help="A model of `model list`, or `auto`; by default your last choice."),
    ] = None,
    plan: OnlyPlan = False,
    yes: Yes = False,
    as_json: AsJson = False,
) -> None:
    """Serve a model on one machine of the cluster. `model place` keeps your choice."""
    from clients.muster_api import chosen_machine
    from fleet.models import choices
    from runtime.opening import known_machines

    loaded = settings_for_machines()
    found = chosen_machine(machine, known_machines(loaded))
    last = choices.read(loaded).get(found.id, choices.ModelChoice())
    wanted = {"machine": found.name, "model": model or last.model}
    _run_planned("serve-model", wanted, plan=plan, yes=yes, as_json=as_json)


@app.command("stop")
def stop(
    machine: Member, plan: OnlyPlan = False, yes: Yes = False, as_json: AsJson = False
) -> None:
    """Stop the model of one machine of the cluster. It gets none until `model start`."""
    _run_planned("stop-model", {"machine": machine}, plan=plan, yes=yes, as_json=as_json)


def _run_planned(
    name: str, given: Mapping[str, object], *, plan: bool, yes: bool, as_json: bool
) -> None:
    from catalogue.entries import all_operations
    from cli.flow_commands import run_planned

    entry = all_operations()[name]
    found = run_planned(entry, given, plan=plan, yes=yes, as_json=as_json, question="Do this?")
    if as_json:
        print_json({"plan": found.get("plan")})


@app.command("use")
def use(
    name: Annotated[str, typer.Argument(help="A model of `model list`, or `auto`.")],
    *,
    as_json: AsJson = False,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Choose the model that this host serves; `auto` leaves the choice to Muster.

    If `up` is running, it fetches the model and switches to it without losing a conversation.
    """
    from fleet.models.fit import gigabytes
    from fleet.models.local_expert import read_status
    from tasks.models.own_models import offers, wanted

    loaded = settings()
    given = {"model": name, "offers": offers(loaded)}
    offer = change(own_host.use_language_model, given, plan, yes, as_json)
    if offer and offer.role == "vision":
        why = f"{offer.title} describes pictures, beside the chat model."
    else:
        choice = wanted(loaded)
        offer, why = next(o for o in offers(loaded) if o.name == choice.model.name), choice.why
    if as_json:
        print_json({"model": offer.name, "fetched": offer.fetched, "why": why})
        return
    typer.echo(why)
    if not offer.fetched:
        typer.echo(f"Its download is {gigabytes(offer.download_bytes)}.")
    if read_status(loaded.home) is None:
        typer.echo("The next `./muster up` fetches and serves it.")


@app.command("add")
def add(
    source: Annotated[
        str, typer.Argument(help="OWNER/REPO[:QUANT] on the hub, or a GGUF file's address or path.")
    ],
    name: Annotated[str, typer.Option(help="Its name here; by default that of its file.")] = "",
    sha256: Annotated[str, typer.Option(help="The SHA-256 that it must have.")] = "",
    *,
    projector: Annotated[
        str, typer.Option(help="The address or the path of a vision model's mmproj file.")
    ] = "",
    as_json: AsJson = False,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Add your own model to the catalogue, from the Hugging Face Hub, an address or a file."""
    from tasks.models import add_model

    def work() -> object:
        with _progress(_reporter(), name or "model") as progress:
            return add_model.add(
                settings(), source, progress, name=name, digest=sha256.lower(), projector=projector
            )

    # The rest of an address may hold a token.
    given = {"name": name or source.partition("?")[0].rpartition("/")[2], "work": work}
    model = change(own_host.add_language_model, given, plan, yes, as_json)
    text = f"{model.name} is in the list (SHA-256 {model.sha256})."
    text += f"\nServe it: ./muster model use {model.name}"
    print_result({"name": model.name, "sha256": model.sha256}, text, as_json)


@app.command("build")
def build(yes: Yes = False, plan: OnlyPlan = False, as_json: AsJson = False) -> None:
    """Build llama.cpp if this host has no build yet, and print its path."""
    from catalogue.models.serving import build_llama_cpp
    from cli.flow_commands import run_here

    run_here(build_llama_cpp, {}, lambda: _build(as_json), plan=plan, yes=yes, as_json=as_json)


def _build(as_json: bool) -> None:
    from runtime.packages import ensure_toolchain
    from tasks.models.llama_cpp import build_cache

    loaded = settings()
    reporter = _reporter()
    ensure_toolchain(reporter)
    with _progress(reporter, "llama.cpp") as progress:
        server = build_cache.build(loaded, progress)
    print_result({"server": server}, str(server), as_json)


@app.command("fetch")
def fetch(
    name: Annotated[
        str | None, typer.Argument(help="A model of `model list`; by default the setting's.")
    ] = None,
    as_json: AsJson = False,
) -> None:
    """Fetch a model if it is not in the cache, verify it, and print its path."""
    from tasks.models import model_files, own_models

    loaded = settings()
    if name:
        model = model_files.find_model(name, own_models.known_models(loaded))
    else:
        model = own_models.wanted(loaded).model
    with _progress(_reporter(), model.name) as progress:
        path = model_files.fetch(loaded, model, progress)
    print_result({"model": path}, str(path), as_json)


def _reporter() -> Reporter:
    """Report progress on standard error: standard output is only for the path."""
    from rich.console import Console

    from runtime.terminal.progress import Reporter

    return Reporter(Console(stderr=True, highlight=False))


@contextmanager
def _progress(reporter: Reporter, what: str) -> Iterator[Progress]:
    with reporter.step(what) as step:
        yield lambda text, percent: step.detail(text if percent is None else f"{text} {percent} %")


def _yes(is_so: bool) -> str:
    return "yes" if is_so else "no"


def _describe(status: LocalExpertStatus | None, *, started: bool) -> str:
    if status is None:
        return "not running" if started else "switched off (MUSTER_LOCAL_EXPERT)"
    where = f" at {status.url}" if status.url else ""
    return f"{status}{where}, {status.model}"
