"""Let Compose parse a Compose file, in the sandbox and without this process's environment."""

import asyncio
import json
import posixpath
import re
import secrets
from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from functools import partial
from pathlib import Path

from agent_app.sandbox.sandbox import PROGRAM, WORK, Execution, Limits, run_in_sandbox
from agent_app.sandbox.service import run_in_service
from clients.conda_forge import from_conda_forge
from fleet.applications import advice, environment, gate, job_secrets, records
from fleet.applications.compose import addresses, dialect, placeholders, portable
from fleet.applications.compose.application import Application
from fleet.applications.compose.folders import is_inside
from fleet.applications.compose.passwords import passwords
from fleet.applications.compose.portable import PARENT, PROJECT, ComposeChoices, Config
from fleet.applications.compose.release import release_of, web_port
from fleet.applications.compose.source import ENV, ENVIRONMENT, PROVIDED, Source, refusal, uploaded
from fleet.applications.job_files import JobFile
from fleet.base.messages import Text, either
from fleet.base.plain_text import one_line, plain
from fleet.base.processes.children import Ended
from fleet.cluster.jobs import names as job_names
from fleet.cluster.jobs.secrets import Secrets
from fleet.home.settings import Settings
from standalone.base.errors import InvalidRequest, SetupFailed

_DEBIANS = Path("/usr/libexec/docker/cli-plugins/docker-compose")
# For other hosts. It has the parser of Debian 13's Compose (compose-go 2.4.8), which machines run.
_PINNED = ("2.33.0", "b6f4de260dd818566c377c865812f5156b2f5f818483e707f35bcd19610bb9f4")
# Go reserves far more address space than it uses.
_LIMITS = Limits(memory=8 << 30, total_memory=512 << 20, output=2 << 20)
# A last layer, in which Compose reports each variable's value.
_VALUES = "x-muster-values"
_RELEASE = "release.json"
_PROVIDED = re.compile(r"\$(?:({0})\b|\{{({0})\}})".format("|".join(PROVIDED)))
_UNSET = re.compile(r'The \\"(\w+)\\" variable is not set')
_ABSENT = re.compile(r"(?:open|stat) (/[^:\n]+): no such file")
# Compose quotes the rest of a line that it cannot read in an env file.
_QUOTED = re.compile(r"(?s)(in variable name|unterminated quoted value|Invalid template).*")


def read_compose(
    settings: Settings,
    source: Source,
    values: Mapping[str, str],
    choices: ComposeChoices,
    *,
    marked: Collection[str] = (),
    generate: Collection[str] = (),
    fallback_name: str = "",
    language: str = "en",
) -> JobFile:
    """The job of a Compose file. Blocks. Raises InvalidRequest, or SetupFailed without a sandbox.

    A variable without a value keeps its deployed one, unless its line in an env file was edited.
    Those in `generate` that have no secret get a random one. A name that is no field of the file
    sets a variable of its containers.
    """
    if source.is_empty:
        raise refusal("compose-file-empty", file=source.file)
    declared = {each.name: each for each in source.variables}
    environment.require_names(sorted({*values, *generate} - declared.keys()))
    source.require_few_ports(values)
    marked = {*marked, *generate, *(name for name, each in declared.items() if each.is_secret)}
    marked |= {name for name, x in values.items() if any(passwords([(name.rpartition(".")[2], x)]))}
    # The deployed values are found by the job's name, which only a first parse reveals.
    lacking = [name for name, each in declared.items() if each.is_required and name not in values]
    random = (*generate, *marked.intersection(lacking))
    given = {name: secrets.token_hex(24) for name in random} | dict(values)
    config, unset, name, said = _identify(settings, source, given, marked, choices, fallback_name)
    before = records.deployed(settings.home, name)
    kept, unused, hidden_before = environment.carried(
        before, _earlier(settings, name), config["services"], declared, generate, choices.unset
    )
    marked |= hidden_before
    unused = {key: value for key, value in unused.items() if key not in values}
    if lacking := [each for each in lacking if each not in {*generate, *kept}]:
        raise refusal("compose-unset", names=", ".join(lacking))
    differing = {k for k, v in source.env.items() if v and v != kept.get(k, v) and k not in values}
    edited = (differing & _edited(source, before)) - {*generate}
    kept = {key: value for key, value in kept.items() if key not in edited}
    texts = (source.text, *source.texts.values(), *values.values())
    has_own_name = any(each in text for each in PROVIDED for text in texts)
    if kept.keys() - values.keys() or edited or choices.unset or has_own_name:
        given |= kept | dict(values)
        config, unset = _parse(settings, source, given, marked, name)
    found = {key: value.replace("$$", "$") for key, value in config.get(_VALUES, {}).items()}
    in_env = {n for n, each in source.fields.items() if each.file == ENV}
    found |= {n: value for n, value in (source.env | given).items() if n not in in_env}
    choices = choices.model_copy(update={"name": name})
    present = before.application if before else None
    application, warnings = portable.application(config, source, found, choices, present)
    advice.require_usable(application, unset)
    warnings = [*said, *warnings, *advice.notes(application)]
    warnings += [Text("compose-empty", names=unset)] if unset else []
    warnings += _set_variables(application, source, given, _provided(settings, name), present)
    warnings += placeholders.warnings(application.config, source.fields)
    closed = gate.closed(application, records.read(settings.home, name))
    application = application.model_copy(update={"closed": closed})
    added = sorted(given.keys() - declared.keys())
    hidden = _to_mask(application, _secrets(source, found, marked))
    named = {
        "compose-secret-replaced": edited & marked,
        "compose-secret-kept": (differing - edited) & marked,
        "compose-ignored": dialect.ignored_keys(_released(settings, application, hidden)),
    }
    warnings += [Text(key, names=", ".join(sorted(each))) for key, each in named.items() if each]
    stored, order = unused | given, (*sorted(given.keys() - added), *added, *sorted(unused))
    return JobFile(
        text=source.text,
        source=source.file,
        # 0.6.0 stops reading at a name with a dot.
        variables="".join(f"{k} = {_literal(stored[k])}\n" for k in order),
        warnings=tuple(dict.fromkeys(one_line(each.to(language), 500) for each in warnings)),
        marked=tuple(sorted(marked)),
        hidden=hidden,
        application=application,
        added=tuple(added),
    )


def _identify(
    settings: Settings,
    source: Source,
    values: Mapping[str, str],
    marked: Collection[str],
    choices: ComposeChoices,
    fallback: str,
) -> tuple[Config, str, str, list[Text]]:
    """The results of `_parse` and of `name_of`.

    A file may only be valid with its deployed values, so those of its likely versions are tried.
    """

    def parsed(given: Mapping[str, str]) -> tuple[Config, str, str, list[Text]]:
        if lacking := [x.name for x in source.variables if x.is_required and x.name not in given]:
            raise refusal("compose-unset", names=", ".join(lacking))
        config, unset = _parse(settings, source, given, marked, portable.UNNAMED)
        services = partial(_services, settings)
        return config, unset, *portable.name_of(config, choices.name, fallback, services)

    try:
        return parsed(values)
    except InvalidRequest:
        chosen = choices.name.strip().lower()
        for name in [chosen] if chosen else sorted(job_names.applications(settings.home)):
            with suppress(InvalidRequest, SetupFailed):
                public, secret = _earlier(settings, name)
                more = {k: v for k, v in (public | secret).items() if k in source.fields}
                if more.keys() - values.keys() and (found := parsed({**more, **values}))[2] == name:
                    return found
        raise


def _earlier(settings: Settings, name: str) -> tuple[dict[str, str], dict[str, str]]:
    kept = job_secrets.read(settings.home, name).values
    return environment.earlier_values(records.deployed(settings.home, name), kept)


def _set_variables(
    application: Application,
    source: Source,
    values: Mapping[str, str],
    provided: Mapping[str, str],
    deployed: Application | None,
) -> list[Text]:
    """Give the containers the owner's further values, and then what their images need."""
    values = _expanded(values, provided)
    added = {name: value for name, value in values.items() if name not in source.fields}
    said = environment.set_own(application, added, source.fields)
    said += environment.set_known(application, provided, values, deployed)
    present = {key for each in application.services.values() for key in each["environment"]}
    present |= {str(each.values.get("name")).rpartition(".")[2] for each in said} | {*values}
    comments = source.commented_addresses if web_port(application) else ()
    return said + [Text("environment-commented", name=x) for x in comments if x not in present]


def _provided(settings: Settings, name: str) -> dict[str, str]:
    own = addresses.url(name, settings.domain), addresses.host(name, settings.domain)
    return dict(zip(PROVIDED, (*own, addresses.PROXY_RANGE), strict=True))


def _expanded(values: Mapping[str, str], provided: Mapping[str, str]) -> dict[str, str]:
    return {k: _PROVIDED.sub(lambda m: provided[m[1] or m[2]], v) for k, v in values.items()}


def _services(settings: Settings, name: str) -> Collection[str]:
    record = records.read(settings.home, name)
    return record.present.application.services if record else ()


def _edited(source: Source, deployed: JobFile | None) -> set[str]:
    """The variables whose env lines have changed. A new line may be a publisher's example."""
    if not (deployed and deployed.application):
        return set()
    earlier = Source(deployed.text, uploaded(deployed.application.files), deployed.source)
    now, before = source.env, earlier.env
    return {name for name, value in before.items() if now.get(name) != value}


def _released(settings: Settings, application: Application, hidden: tuple[str, ...]) -> Config:
    """The file that the machine will get. Raises InvalidRequest if Compose cannot read it."""
    images = {each: each for each in application.images.values()}
    config = json.loads(release_of(application, images, dict.fromkeys(images, ())))["compose"]
    ended = _config(settings, {_RELEASE: json.dumps(config, ensure_ascii=False)}, [_RELEASE])
    if ended.stopped or ended.cut:
        raise refusal("compose-too-deep", file=application.name)
    if ended.exit_code:
        raise refusal("compose-release-rejected", cause=_cause(plain(ended.stderr), hidden))
    return config


def _cause(stderr: str, hidden: Collection[str]) -> str:
    cause = re.sub(r"(?m)^time=.*level=warning.*", "", stderr).replace(f"{PROJECT}/", "")
    hide = Secrets(texts=tuple(hidden)).hider()
    return one_line(hide(_QUOTED.sub(r"\1", cause)), 600).rstrip(".")


def _literal(value: str) -> str:
    """A string that means the same in HCL and in JSON."""
    return json.dumps(value).replace("{", r"\u007b")


def _secrets(source: Source, values: Mapping[str, str], marked: Collection[str]) -> set[str]:
    chosen = (value for name, value in values.items() if name in marked)
    return {*chosen, *passwords(values.items()), *source.written_secrets}


def _to_mask(app: Application, texts: set[str]) -> tuple[str, ...]:
    """Add the containers' secrets. A password like `postgres` would mask names in every log."""
    for service in app.services.values():
        texts |= {each.replace("$$", "$") for each in passwords(service["environment"].items())}
    paths = (each.get("file", "")[2:] for each in app.config.get("secrets", {}).values())
    texts |= {app.files.get(path, b"").decode(errors="replace") for path in paths}
    public = f"{app.name} {app.images} true false yes no 0 1"
    return tuple(sorted(text for text in texts if text not in public))


def _parse(
    settings: Settings,
    source: Source,
    values: Mapping[str, str],
    marked: Collection[str],
    name: str,
) -> tuple[Config, str]:
    """Compose's output, and the names of the variables that it has left empty."""
    values = _expanded(values, provided := _provided(settings, name))
    owners = source.env | {k: v for k, v in values.items() if k in source.fields}
    ended = _run(settings, source, values, {k: v for k, v in provided.items() if not owners.get(k)})
    said = plain(ended.stderr)
    unset = ", ".join(sorted(set(map(source.shown_name, _UNSET.findall(said)))))
    if ended.stopped or ended.cut:
        raise refusal("compose-too-deep", file=source.file)
    if ended.exit_code == 0:
        portable.require_images(config := json.loads(ended.stdout))
        placeholders.fill(config, source.settings(values))
        return config, unset
    if absent := _ABSENT.search(said):
        path = posixpath.relpath(absent[1], PROJECT) if absent[1].startswith(PARENT) else absent[1]
        if source.add(path):  # its name comes from a variable
            return _parse(settings, source, values, marked, name)
        key = "compose-missing" if is_inside(path, ".") else "compose-outside"
        raise refusal(key, file=path, path=path)
    cause = _cause(said, _secrets(source, values, marked))
    hint = Text("compose-empty", names=unset) if unset else Text("compose-correct")
    # Compose does not say which `env_file` has the mistake.
    file = (
        either(source.env_files) if cause.startswith("line ") and source.env_files else source.file
    )
    raise refusal("compose-rejected", file=file, cause=cause, hint=hint)


def _run(
    settings: Settings, source: Source, values: Mapping[str, str], provided: Mapping[str, str]
) -> Ended:
    asked: Config = {_VALUES: {each.name: f"${{{each.name}-}}" for each in source.variables}}
    if written := source.name:
        asked[portable.WRITTEN_NAME] = written
        if not (written.isascii() or portable.compose_name(written)):  # Compose would refuse it
            asked["name"] = portable.UNNAMED
    texts = source.texts | {
        source.file: source.text,
        _VALUES: json.dumps(asked, ensure_ascii=False),
    }
    changed = {ENV, *(each.file for each in source.settings(values))} - {""}
    texts |= {path: source.env_with(values, path) for path in changed}
    texts = {name: dialect.with_known_policies(text) for name, text in texts.items()}
    return _config(settings, texts, (*source.layers, _VALUES), provided)


def _config(
    settings: Settings,
    texts: Mapping[str, str],
    layers: Sequence[str],
    provided: Mapping[str, str] = {},
) -> Ended:
    folder, socket = posixpath.relpath(PROJECT, WORK), settings.sandbox_socket
    is_installed = socket or Path("/usr/bin/docker-compose").resolve() == _DEBIANS
    execution = Execution(
        command=(
            *("/usr/bin/env", "--ignore-environment", f"--chdir={PROJECT}", "GOMAXPROCS=2"),
            *(f"{name}={value}" for name, value in {**ENVIRONMENT, **provided}.items()),
            str(_DEBIANS) if is_installed else PROGRAM,
            *(f"--file=./{each}" for each in layers),
            *("config", "--format=json"),
        ),
        program=b"" if is_installed else _downloaded(settings).read_bytes(),
        files={f"{folder}/{name}": text.encode(errors="replace") for name, text in texts.items()},
    )
    run = (
        run_in_service(socket, execution, _LIMITS) if socket else run_in_sandbox(execution, _LIMITS)
    )
    return asyncio.run(run).ended


def _downloaded(settings: Settings) -> Path:
    other_way = ", or on Debian 13: apt-get install docker-compose"
    return from_conda_forge(settings, "docker-compose", *_PINNED, other_way)
