"""An Ansible callback plugin with every change that Muster makes to Ansible's inner state.

Each has a test in `test_ansible_patches.py` that fails once Ansible no longer needs it. The figures
are CPU times on Muster's host, for `playbook.yaml` on a configured machine. Each function imports
what it needs, because Ansible only warns of a plugin that it cannot import.
"""

# ruff: noqa: PLC0415

import gc
import os
import re
import shutil
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

from ansible.plugins.callback import CallbackBase

DOCUMENTATION = """
name: muster_patches
type: notification
short_description: Run plays for localhost despite a limit, and make tasks cheaper
description:
  - Changes the limit only if C(MUSTER_LOCAL_PLAYS) is set.
  - Keeps packed built-in modules below the folder C(MUSTER_MODULE_CACHE), if that is set.
  - An C(internal_poll_interval) in ansible.cfg is kept.
"""

_LOCAL_NAMES = ("localhost", "127.0.0.1")
_NAMES_LOCAL = re.compile(r"(?<![\w.!-])(localhost|127\.0\.0\.1)(?![\w.-])")
_POLL_SETTING = "DEFAULT_INTERNAL_POLL_INTERVAL"
_POLL_SECONDS = 0.004
# Any filter or test loads them all. Ansible loads them anew when a role brings its own.
_SAMPLE = (
    "{{ [1] | select('truthy') | list | length | bool if a | default('') is match('') else 0 }}"
)
# Ansible's names: module, compression, and extensions such as a debugger.
_BUILT_IN = "ansible.modules.*-none"


class CallbackModule(CallbackBase):
    """Ansible finds the plugin by this name, and calls its methods in the main process."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "notification"
    CALLBACK_NAME = "muster_patches"

    def v2_playbook_on_start(self, playbook: Any) -> None:
        with self._loudly():
            if _is_musters_run():
                allow_local_plays(playbook.get_plays())
            restore_packed_modules()
            poll_less_often()
            load_before_forking(playbook.get_loader())

    def v2_playbook_on_stats(self, stats: Any) -> None:  # noqa: ARG002
        with self._loudly():
            keep_packed_modules()

    @contextmanager
    def _loudly(self) -> Iterator[None]:
        """Fail Muster's run if a patched name has moved. An owner's own Ansible only warns."""
        try:
            yield
        except (ImportError, AttributeError, LookupError, TypeError) as error:
            if not _is_musters_run():
                raise
            self._display.error(f"Muster's patches do not fit this version of Ansible: {error!r}")
            # Ansible turns other exceptions of plugins into warnings.
            raise SystemExit(1) from error


def _is_musters_run() -> bool:
    return bool(os.environ.get("MUSTER_LOCAL_PLAYS"))


def allow_local_plays(plays: list[Any]) -> None:
    """Run the plays that name `localhost`, which Ansible would skip because of `--limit`.

    Adding `localhost` to the limit would also run the plays for its groups, such as `all`, if the
    inventory lists it.
    """
    if not plays:
        return
    inventory = plays[0].get_variable_manager()._inventory
    if inventory._subset is None:
        return
    added = [name for name in _LOCAL_NAMES if name not in inventory._subset]
    # A regular expression matches only listed hosts; the implicit localhost is in no group.
    others = [f"!~{re.escape(name)}$" for name in added if name in inventory.hosts]
    for play in plays if others else ():
        hosts = [play.hosts] if isinstance(play.hosts, str) else list(play.hosts)
        if not _NAMES_LOCAL.search(" ".join(hosts)):
            play.name = play.get_name()
            play.hosts = [*hosts, *others]
    inventory._subset += added
    inventory.clear_pattern_cache()


def poll_less_often() -> None:
    """Look for results every 4 ms instead of every 1 ms. On a busy host: 9.6 s, not 11.1.

    The setting has no variable, so Muster's ansible.cfg could not pass it on to a site's own.
    """
    from ansible import constants

    if constants.config.get_config_value_and_origin(_POLL_SETTING)[1] == "default":
        constants.set_constant(_POLL_SETTING, _POLL_SECONDS)


def load_before_forking(loader: Any) -> None:
    """Load the plugins that the worker of each task would load again. Takes 6.1 s, not 9.6."""
    from ansible.module_utils.common.json import Direction, get_module_decoder, get_module_encoder
    from ansible.plugins.loader import lookup_loader
    from ansible.template import Templar, trust_as_template

    Templar(loader).template(trust_as_template(_SAMPLE))
    lookup_loader.get("ansible.builtin.file", class_only=True)
    get_module_encoder("legacy", Direction.CONTROLLER_TO_MODULE)
    get_module_decoder("legacy", Direction.MODULE_TO_CONTROLLER)
    # A collection in a worker would copy every page of memory that it looks at.
    gc.freeze()


def restore_packed_modules() -> None:
    """Reuse the built-in modules that earlier runs have packed. Takes 6.1 s, not 8.1.

    Ansible parses some 40 files to pack a module, and throws the result away after the run. A
    packed module holds no arguments and nothing about a machine. Modules of a site or a collection
    may change at any time, so they are never kept.
    """
    with suppress(OSError):  # a cache that cannot be used only costs time
        if kept := _module_cache():
            _copy_missing(kept, _packed_by_this_run(), durably=False)


def keep_packed_modules() -> None:
    """Add the built-in modules that this run has packed to the cache."""
    with suppress(OSError):
        if kept := _module_cache():
            _copy_missing(_packed_by_this_run(), kept, durably=True)


def _module_cache() -> Path | None:
    """The cache, if only this user can write it, and no `module_utils` replace Ansible's."""
    import ansible
    from ansible.plugins.loader import module_utils_loader
    from ansible.release import __version__

    if not (cache := os.environ.get("MUSTER_MODULE_CACHE")):
        return None
    kept = Path(cache) / __version__
    kept.mkdir(parents=True, exist_ok=True, mode=0o700)
    found = kept.lstat()
    is_private = found.st_uid == os.geteuid() and not found.st_mode & 0o022
    own = Path(ansible.__file__).parent
    paths = map(Path, module_utils_loader._get_paths(subdirs=False))
    is_replaced = any(path.is_dir() and not path.is_relative_to(own) for path in paths)
    return kept if is_private and not is_replaced else None


def _packed_by_this_run() -> Path:
    from ansible import constants

    return Path(vars(constants)["DEFAULT_LOCAL_TMP"]) / "ansiballz_cache"


def _copy_missing(source: Path, target: Path, *, durably: bool) -> None:
    """Copy atomically, because other runs read the cache meanwhile."""
    target.mkdir(exist_ok=True)
    for module in source.glob(_BUILT_IN):
        if not (target / module.name).exists():
            part = target / f".{os.getpid()}.part"
            shutil.copyfile(module, part)
            if durably:
                with part.open("rb") as file:
                    os.fsync(file.fileno())
            part.replace(target / module.name)
