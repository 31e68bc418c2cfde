"""Validate inventory and variable files that Ansible might misread or ignore."""

import difflib
from collections.abc import Iterable, Iterator
from pathlib import Path

import yaml

from fleet.base.loose_names import require_target
from fleet.base.written import (
    UndecodableText,
    decoded,
    in_typographic_quotes,
    invisible,
    is_plain,
    line_of,
    nodes,
    non_breaking_space,
    reading,
    repeated_name,
    require_no_mark,
    yaml_node,
)
from standalone.base.errors import SetupFailed

_READ = (".yaml", ".yml", ".json")
# Roles join these variables with other lists, or take each letter of a text for an entry.
_LISTS = frozenset(
    {
        "own_keys",
        "common_authorized_keys",
        "common_extra_packages",
        "common_install",
        "common_owner_keys",
        "common_packages",
        "common_time_servers",
        "pxe_server_dns_servers",
        "pxe_server_full_ipxe_macs",
        "pxe_server_http_listen",
        "pxe_server_https_listen",
        "pxe_server_moved_http_listen",
        "pxe_server_moved_https_listen",
        "pxe_server_ntp_servers",
        "pxe_server_reservations",
        "pxe_server_trusted_interfaces",
    }
)
_VARIABLES = ("host_vars", "group_vars")
_PARTS = ("hosts", "children", "vars")
_ENCRYPTED = "$ANSIBLE_VAULT"


def check_inventories(folders: Iterable[Path]) -> None:
    """Raise SetupFailed for a file of groups or variables that Ansible would misread or ignore.

    Ansible reports some such files with misleading errors from another parser, and ignores misnamed
    files, so that machines silently lose their variables.
    """
    for folder in folders:
        if not any(path.is_file() for path in folder.glob("[!.]*")):
            raise SetupFailed(
                f"{folder} has variables, but no inventory, so Ansible rejects it.",
                remedy=f"Create the missing file: muster init {folder.parent}",
            )
        for path in (*folder.glob("[!.]*"), *folder.glob("*_vars/**/[!.]*")):
            require_target(path)
        for path in _files(folder):
            _check_name(path)
            if (root := check_file(path)) is not None:
                _check_form(path, root, is_variables=path.parent != folder)
        for path in folder.iterdir():
            if path.suffix in {"", ".ini"} and path.is_file():
                require_no_mark(path)
            near = difflib.get_close_matches(path.name.lower(), _VARIABLES, n=1, cutoff=0.8)
            if near and path.is_dir() and path.name not in _VARIABLES:
                raise SetupFailed(
                    f"Ansible reads no variables from {path}, because of its name.",
                    remedy=f"Rename it to {near[0]}.",
                )


def check_file(path: Path) -> yaml.Node | None:
    """Raise SetupFailed with the line and the cause if Ansible cannot read this YAML file.

    Returns the root YAML node; None if the file is empty or encrypted.
    """
    with reading(path):
        data = path.read_bytes()
        text = decoded(data)
        if text.startswith(_ENCRYPTED):
            return None
        # Ansible accepts a byte order mark, but no other encoding, not even in comments.
        _require_utf8(data)
        if line := invisible(data.decode()):
            raise UndecodableText(
                "has an invisible character, perhaps copied from a web page; retype the line", line
            )
        if "\t" in text and path.suffix == ".json":
            return None  # which may be indented with tabs
        if line := non_breaking_space(text):
            raise UndecodableText(
                "has non-breaking spaces; replace them with ordinary spaces", line
            )
        node = yaml_node(text)
        if node is not None:
            _check_values(node)
        return node


def _files(folder: Path) -> list[Path]:
    """The inventory's YAML files. Files without an extension are skipped: their format is
    unknown."""
    patterns = ("[!.]*", *(f"{kind}/**/[!.]*" for kind in _VARIABLES))
    found = (path for pattern in patterns for path in sorted(folder.glob(pattern)))
    return [path for path in found if path.is_file() and _plain_suffix(path) in _READ]


def _plain_suffix(path: Path) -> str:
    """The lower-case file extension, ignoring a `.txt` that Windows appended."""
    shown = Path(path.name.lower())
    return shown.with_suffix("").suffix if shown.suffix == ".txt" else shown.suffix


def _check_name(path: Path) -> None:
    if path.suffix in _READ:
        return
    ending = _plain_suffix(path)
    right = path.name[: path.name.lower().rindex(ending)] + ending
    if not path.with_name(right).exists():  # else it is a copy
        raise SetupFailed(
            f"Ansible does not read {path} as YAML, because of its file extension.",
            remedy=f"Rename it to {right}.",
        )


def _check_form(path: Path, root: yaml.Node, *, is_variables: bool) -> None:
    """Raise SetupFailed if a file's YAML structure is wrong for its location."""
    if root.tag.endswith(":null"):
        return
    with reading(path):
        if is_variables:
            if not root.tag.endswith(":map"):
                raise UndecodableText("has no variables; write each as `name: value`", 1)
            return
        _check_groups(root)
        if line := repeated_name(root, of_mappings=True):
            cause = "repeats a name, and Ansible would ignore what is below the first; join both"
            raise UndecodableText(cause, line)


def _require_utf8(data: bytes) -> None:
    try:
        data.decode()
    except UnicodeDecodeError as error:
        line = data.count(b"\n", 0, error.start) + 1
        raise UndecodableText("is not in UTF-8; save the file as UTF-8", line) from None


def _check_values(root: yaml.Node) -> None:
    for each in nodes(root):
        inner = in_typographic_quotes(each.value) if is_plain(each) else None
        # Text for people may have such quotes, but not a name, an address or a key.
        if inner and (" " not in inner or inner.startswith(("ssh-", "ecdsa-", "sk-"))):
            raise UndecodableText(
                "has quotes from a word processor; type plain ones", line_of(each)
            )
        for name, value in each.value if isinstance(each, yaml.MappingNode) else ():
            is_text = value.tag.endswith(":str") and value.value and "{{" not in value.value
            if name.value in _LISTS and is_text:
                raise UndecodableText(
                    f"has a string for {name.value}, which must be a list: begin each entry with "
                    f"`- `",
                    line_of(value),
                )


def _check_groups(root: yaml.Node) -> None:
    """Raise UndecodableText with the line of an invalid group, host or variable.

    Configuration files for Ansible's inventory plugins are exempt: their format differs.
    """
    if not isinstance(root, yaml.MappingNode):
        raise UndecodableText("does not begin with a group, such as `machines:`", line_of(root))
    if any(name.value == "plugin" for name, _ in root.value):
        return
    for name, _ in root.value:
        if name.value in _PARTS:
            raise UndecodableText(
                f"has {name.value} outside of a group, such as `machines:`", line_of(name)
            )
    for group in _groups(root):
        for name, part in group.value:
            if name.value in _PARTS:
                _check_part(name.value, part)


def _groups(root: yaml.MappingNode) -> Iterator[yaml.MappingNode]:
    """Yield each non-empty group once, even if YAML anchors are recursive."""
    waiting, seen = [value for _, value in root.value], set[int]()
    while waiting:
        group = waiting.pop()
        if isinstance(group, yaml.MappingNode) and id(group) not in seen:
            seen.add(id(group))
            yield group
            children = [part for name, part in group.value if name.value == "children"]
            maps = [part for part in children if isinstance(part, yaml.MappingNode)]
            waiting += [value for part in maps for _, value in part.value]


def _check_part(name: str, part: yaml.Node) -> None:
    if isinstance(part, yaml.SequenceNode) or (name == "vars" and part.tag.endswith(":str")):
        raise UndecodableText(
            f"lists {name}; write each as `name:`, without a hyphen", line_of(part)
        )
    for key, _ in part.value if isinstance(part, yaml.MappingNode) else ():
        if name != "vars" and not key.tag.endswith((":str", ":merge")):
            raise UndecodableText(
                "has a name that YAML takes for a number or yes or no; quote it", line_of(key)
            )
