"""Find the catalogue's entries."""

import importlib
from functools import cache
from pathlib import Path

from catalogue.fact import Fact
from catalogue.operation import Operation


def declared[T](kind: type[T]) -> list[T]:
    """All entries of this class in the subjects' files, in their order."""
    files = sorted(Path(__file__).parent.glob("*/[a-z]*.py"))
    modules = (importlib.import_module(f"catalogue.{f.parent.name}.{f.stem}") for f in files)
    return [each for module in modules for each in vars(module).values() if isinstance(each, kind)]


@cache
def _built_in() -> dict[str, Operation]:
    return {each.name: each for each in declared(Operation)}


def all_operations(site: Path | None = None) -> dict[str, Operation]:
    """Muster's operations by name, and with `site` also the owner's that can be read."""
    if site is None or not (site / "operations").is_dir():
        return dict(_built_in())
    from catalogue.site import read_operations  # noqa: PLC0415 - slow

    return _built_in() | read_operations(site, _built_in().values())[0]


def operations(site: Path | None = None) -> dict[str, Operation]:
    """The operations whose commands, forms and sentences are generated."""
    return {name: each for name, each in all_operations(site).items() if not each.has_adapter}


def deployed(site: Path | None = None) -> dict[str, Operation]:
    """The operations whose flows and deployments are generated."""
    return {name: each for name, each in all_operations(site).items() if each.has_generated_flow}


def operation_of_tool(tool: str) -> Operation | None:
    """Muster's operation behind this tool, if there is one."""
    return next((each for each in _built_in().values() if each.tool == tool), None)


@cache
def facts() -> dict[str, Fact]:
    """The facts by name."""
    return {each.name: each for each in declared(Fact)}


def is_like_ssh(tool: str) -> bool:
    """Whether a tool shows what otherwise only the tool `ssh` could."""
    return tool == "ssh" or any(each.tool == tool for each in facts().values() if each.is_like_ssh)
