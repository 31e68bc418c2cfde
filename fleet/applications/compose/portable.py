"""Turn Compose's output into an application that depends on nothing of the parsing host."""

import posixpath
import re
import unicodedata
from collections.abc import Callable, Collection, Iterator, Mapping
from itertools import islice
from typing import Any

from pydantic import Field

from fleet.applications.compose import backup_choices, data_paths, known_images, left_out
from fleet.applications.compose.addresses import remapped_ports
from fleet.applications.compose.application import Application, Entry, is_loopback
from fleet.applications.compose.folders import MAX_BYTES, OnDisk, is_inside
from fleet.applications.compose.release import LIKELY_WEB_PORT, labelled, web_port
from fleet.applications.compose.source import MAX_FILES, Source, refusal
from fleet.base.frozen import Frozen
from fleet.base.messages import Text, fold
from fleet.cluster.jobs.deployments import is_musters
from standalone.base.remote_text import sanitize

# Where Compose parses. It is deep, so that a path with `..` still shows as one that has left it.
UNNAMED = "unnamed"
PARENT = "/work/.compose"
PROJECT = f"{PARENT}/_/_/_/_/_/_/{UNNAMED}"

# Folders and links count too.
_MAX_ENTRIES = 10 * MAX_FILES
# Latin letters that Unicode does not decompose.
_LETTERS = str.maketrans(
    {"æ": "ae", "œ": "oe", "ø": "o", "ł": "l", "đ": "d", "ð": "d", "þ": "th", "ı": "i"}
)
WRITTEN_NAME = "x-muster-name"
"""The key of Compose's output that has the project's name with all its characters."""

Config = dict[str, Any]


class ComposeChoices(Frozen):
    """What the owner chooses besides variables. `ports` maps the file's ports to others.

    `back_up` has the mounts that the backup takes, and `skip_backup` those that it leaves out.
    A choice stays until a later one replaces it. A `memory` of 0 and a port's None withdraw theirs,
    and `unset` names the variables whose values are withdrawn. A form sets `ignores_gone`, since
    it still has the boxes of mounts that an edit has removed.
    """

    name: str = Field(default="", max_length=200)
    machine: str = Field(default="", max_length=253)
    memory: int | None = Field(default=None, ge=0)
    ports: dict[int, int | None] = Field(default_factory=dict)
    overwrite: tuple[str, ...] = Field(default=(), max_length=MAX_FILES)
    back_up: tuple[str, ...] = Field(default=(), max_length=MAX_FILES)
    skip_backup: tuple[str, ...] = Field(default=(), max_length=MAX_FILES)
    unset: tuple[str, ...] = Field(default=(), max_length=_MAX_ENTRIES)
    ignores_gone: bool = Field(default=False, exclude=True)


def label_of(text: str) -> str:
    """A text as a part of a host name."""
    return _label(_unaccented(text))


def _label(text: str) -> str:
    return re.sub("[^a-z0-9]+", "-", text)[:40].strip("-")


def _unaccented(text: str) -> str:
    letters = unicodedata.normalize("NFKD", fold(text)).translate(_LETTERS)
    return "".join(each for each in letters if not unicodedata.combining(each))


def compose_name(written: str) -> str:
    """What Compose keeps of a project's name."""
    return re.sub("[^a-z0-9_-]", "", written.lower()).lstrip("_-")


def name_of(
    config: Config,
    chosen: str,
    fallback: str,
    deployed: Callable[[str], Collection[str]] = lambda _: (),
) -> tuple[str, list[Text]]:
    """The job's name, which is also a host name, and its warnings. Raises InvalidRequest.

    `deployed` returns the services of the application with a name, if there is one.
    """
    services, found = config["services"], fallback if config["name"] == UNNAMED else config["name"]
    written = config.get(WRITTEN_NAME, "")
    # COMPOSE_PROJECT_NAME wins over the file.
    is_written = not written.isascii() and config["name"] == (compose_name(written) or UNNAMED)
    found = written if is_written else found
    is_foreign = any(each.isalpha() and not each.isascii() for each in _unaccented(found))

    def rank(name: str) -> tuple[bool, bool, int]:
        ports = services[name].get("ports", ())
        is_open = any(not is_loopback(each.get("host_ip", "")) for each in ports)
        return is_open, bool(ports), len(services[name].get("depends_on", ()))

    def named_after(name: str) -> str:
        image = re.split("[:@]", posixpath.basename(services[name]["image"]))[0]
        guesses = ("" if is_foreign else found, services[name].get("container_name", ""), image)
        return next(filter(None, map(label_of, guesses)), "")

    main = max(services, key=rank)
    # Up to 0.5.0, loopback ports counted like others. Such an application keeps its name.
    name, former = named_after(main), named_after(max(services, key=lambda each: rank(each)[1:]))
    if name != former and (known := deployed(former)) and (main in known or not deployed(name)):
        name = former
    warnings = list[Text]()
    if not (chosen or found.isascii()):
        # Up to 0.6.0, such letters were dropped. Such an application keeps its name, too.
        forms = [unicodedata.normalize(each, found) for each in ("NFC", "NFD")]
        dropped = (_label(compose_name(x) if is_written else fold(x)) for x in (found, *forms))
        words = {"written": sanitize(forms[0], 100), "name": name}
        if kept := next((each for each in dropped if each and deployed(each)), ""):
            name = kept
        elif is_foreign and is_written:
            raise refusal("name-unspellable", **words)
        elif not deployed(name):
            warnings.append(Text("name-respelled", **words))
    if not chosen.isascii():
        raise refusal("name-unspellable", written=sanitize(chosen), name=label_of(chosen) or name)
    name = chosen.strip().lower() or name
    if not name or name != label_of(name) or is_musters(name) or name.split("-")[0] == "muster":
        raise refusal("compose-name", name=repr(name))
    return name, warnings


def require_images(config: Config) -> None:
    """Raise InvalidRequest unless there are services, and each has an image."""
    if not config.get("services"):
        raise refusal("compose-no-services")
    if built := [name for name, each in config["services"].items() if not each.get("image")]:
        raise refusal("compose-build-only", services=", ".join(built))


def application(
    config: Config,
    source: Source,
    values: Mapping[str, str],
    choices: ComposeChoices,
    deployed: Application | None = None,
) -> tuple[Application, list[Text]]:
    """The application and its warnings. It uses up `config`. Raises InvalidRequest."""
    files = {name: text.encode() for name, text in source.texts.items()}
    kinds = ("volumes", "networks", "secrets", "configs")
    for name, each in (pair for kind in kinds for pair in config.get(kind, {}).items()):
        if each.get("name") == f"{config['name']}_{name}":
            del each["name"]
    entries = dict[str, Entry]()
    for path, variable, entry in _variable_files(config):
        if not values.get(variable):
            raise refusal("compose-unset", names=variable)
        files[path], entries[path] = values[variable].encode(), entry
    for service in config["services"].values():
        for key in ("build", "develop", "profiles", "env_file", "label_file"):
            service.pop(key, None)
        # A name without a value would take the value that it has on the machine.
        given = service.get("environment", {})
        service["environment"] = {key: value for key, value in given.items() if value is not None}
    external = [
        e.get("name", n) for k in kinds for n, e in config.get(k, {}).items() if e.get("external")
    ]
    warnings = [Text("compose-external", name=each) for each in external]
    for holder, key in _paths(config):
        holder[key] = path = _relative(holder[key])
        if path.startswith("."):
            warnings += _take(source, path, files, entries, holder)
        elif path.endswith("/docker.sock"):
            warnings.append(Text("compose-own-containers"))
    warnings += data_paths.add_missing(config, deployed)
    earlier = deployed.moved_ports if deployed else {}
    ports = {old: new for old, new in {**earlier, **choices.ports}.items() if new is not None}
    warnings += _leave_web_ports(config, choices.name, ports, deployed)
    present = {each.published for each in Application(name=choices.name, config=config).ports}
    ports = {old: new for old, new in ports.items() if old in present or old in choices.ports}
    _move_ports(config, ports)
    _mark_known_web_port(config, choices.name, deployed)
    made = Application(
        **choices.model_dump(include={"name", "machine", "overwrite"}),
        memory=deployed.memory if deployed and choices.memory is None else choices.memory or 0,
        config={kind: config[kind] for kind in ("services", *kinds) if kind in config},
        files=dict(sorted(files.items())),
        entries=dict(sorted(entries.items())),
        moved_ports=ports,
    )
    made = backup_choices.with_choices(
        made, choices.back_up, choices.skip_backup, deployed, ignores_gone=choices.ignores_gone
    )
    warnings += left_out.warnings(made)
    is_allowed = "true" in dict(labelled(made, "control_node")).values() and made.is_root
    return made.model_copy(update={"on_control_node": is_allowed}), warnings


def _mark_known_web_port(config: Config, name: str, deployed: Application | None) -> None:
    """Prefer a known image's port to the general guess, unless the name already leads to that."""
    made = Application(name=name, config=config)
    ports = {n: each.web_port for n, each in known_images.of_services(made.services).items()}
    guess, known = web_port(made), web_port(made, ports)
    if known and known != guess and not (deployed and web_port(deployed) == guess):
        labels = config["services"][known[0]].setdefault("labels", {})
        labels[f"muster.{LIKELY_WEB_PORT}"] = str(known[1])


def _variable_files(config: Config) -> Iterator[tuple[str, str, Entry]]:
    """Turn secrets and configs from variables into files; yield each path, variable and access.

    Compose ignores `uid`, `gid` and `mode` for a file, so a use with them gets a file of its own.
    """
    for kind, folder in {"secrets": "/run/secrets", "configs": ""}.items():
        uses = [use for each in config["services"].values() for use in each.get(kind, ())]
        for name, each in list(config.get(kind, {}).items()):
            if not (variable := each.pop("environment", None)):
                continue
            each["file"] = f"./{(path := f'.variables/{variable}')}"
            yield path, variable, (usual := _access_of({}))
            for use in uses:
                if use["source"] == name and (entry := _access_of(use)) != usual:
                    suffix = f".{entry.uid}.{entry.gid}.{entry.mode:o}"
                    use.setdefault("target", f"{folder}/{name}")
                    use["source"] += suffix
                    config[kind][name + suffix] = {"file": each["file"] + suffix}
                    yield path + suffix, variable, entry


def _access_of(use: Config) -> Entry:
    ids = (str(use.get(key)) for key in ("uid", "gid"))
    uid, gid = (int(each) if re.fullmatch("[0-9]{1,9}", each) else 0 for each in ids)
    return Entry(mode=use.get("mode", 0o444) & 0o777, uid=uid, gid=gid)


def _paths(config: Config) -> Iterator[tuple[Config, str]]:
    """Each place that holds a path on the machine."""
    for kind in ("secrets", "configs"):
        yield from ((each, "file") for each in config.get(kind, {}).values() if "file" in each)
    for service in config["services"].values():
        yield from ((v, "source") for v in service.get("volumes", ()) if v["type"] == "bind")
    for volume in config.get("volumes", {}).values():
        options = volume.get("driver_opts", {})
        if options.get("o") == "bind" and "device" in options:
            volume.setdefault("driver", "local")  # or Compose leaves a relative device as it is
            yield options, "device"


def _relative(path: str) -> str:
    if re.match(r"[A-Za-z]:[\\/]|\\\\", path):
        raise refusal("compose-outside", path=path)
    full = posixpath.normpath("/" + posixpath.join(PROJECT, path).lstrip("/"))
    if not full.startswith(PARENT):
        return full
    if not is_inside(path := posixpath.relpath(full, PROJECT), "."):
        raise refusal("compose-outside", path=path)
    return path if path == "." else f"./{path}"


def _take(
    source: Source, path: str, files: dict[str, bytes], entries: dict[str, Entry], holder: Config
) -> list[Text]:
    """Add what lies at a mounted path to `files` and `entries`, unless it is too much."""
    found, wanted = dict(files), posixpath.normpath(path).replace("$$", "$")
    too_much = [Text("compose-not-copied", path=path, count=MAX_FILES, size=MAX_BYTES >> 10)]
    for name, data in source.folder(wanted):
        found.setdefault(name, data)
        if len(found) > MAX_FILES or sum(map(len, found.values())) > MAX_BYTES:
            is_data = "source" in holder and isinstance(source.folder, OnDisk)
            if name == wanted and not is_data:  # `job deploy` offers to copy data
                raise refusal("compose-too-large", file=name, size=MAX_BYTES >> 10)
            return too_much
    if len(described := dict(islice(source.folder.entries(wanted), _MAX_ENTRIES))) == _MAX_ENTRIES:
        return too_much
    files |= found
    # A link that is also mounted or parsed by its own name was sent as what it leads to.
    entries |= {n: x for n, x in described.items() if not (x.link and n in {*files, *entries})}
    if any(is_inside(name, wanted) for name in files):
        return []
    if "file" in holder:
        raise refusal("compose-missing", file=wanted)
    needs_content = holder.get("read_only") or posixpath.splitext(wanted)[1]
    return [Text("compose-starts-empty", path=path)] if needs_content else []


def _leave_web_ports(
    config: Config, name: str, chosen: Mapping[int, int], deployed: Application | None
) -> list[Text]:
    """Move ports 80 and 443 out of nginx's way, unless the owner has chosen or uses them."""
    kept = {*chosen, *(remapped_ports(deployed) if deployed else ())}
    _move_ports(config, {})  # refuses malformed ports
    found = remapped_ports(Application(name=name, config=config))
    _move_ports(config, moved := {a: b for a, b in found.items() if a not in kept})
    final = {old: chosen.get(new, new) for old, new in moved.items()}
    return [Text("application-port-remapped", port=str(a), new=str(b)) for a, b in final.items()]


def _move_ports(config: Config, moved: Mapping[int, int]) -> None:
    ports = [port for each in config["services"].values() for port in each.get("ports", ())]
    before = [port.get("published", "") for port in ports]
    if wrong := [each for each in before if not re.fullmatch(r"([0-9]{1,5}(-[0-9]+)?)?", each)]:
        raise refusal("compose-no-port", port=wrong[0])
    for old, new in moved.items():
        if new not in range(1, 1 << 16):
            raise refusal("compose-no-port", port=new)
        if str(old) not in before:
            raise refusal("compose-port-unknown", port=old)
        for port in (port for port, was in zip(ports, before, strict=True) if was == str(old)):
            port["published"] = str(new)
