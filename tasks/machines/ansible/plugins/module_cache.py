"""An Ansible callback plugin that keeps the packed built-in modules from one run to the next.

Ansible packs each module with all that it imports, which means parsing some 40 files, and throws
the result away after the run. A packed module holds no arguments and nothing about a machine.
"""

import multiprocessing
import os
import shutil
from contextlib import suppress
from pathlib import Path
from typing import Any

import ansible
from ansible import constants
from ansible.executor.module_common import modify_module
from ansible.plugins.callback import CallbackBase
from ansible.plugins.loader import module_utils_loader
from ansible.release import __version__
from ansible.template import Templar

DOCUMENTATION = """
name: module_cache
type: notification
short_description: Keep Ansible's packed built-in modules between runs
description:
  - Keeps them below the folder C(MUSTER_MODULE_CACHE), and does nothing unless that is set.
  - Modules of a site or a collection may change at any time, so they are never kept.
"""

# Ansible's names: module, compression, and extensions such as a debugger.
_BUILT_IN = "ansible.modules.*-none"
# The modules of the role `common`, in its order. With an empty cache, another core packs them while
# the first tasks wait for the machine.
_COMMON = (
    "command",
    "apt",
    "hostname",
    "lineinfile",
    "systemd_service",
    "stat",
    "copy",
    "user",
    "file",
    "blockinfile",
)


class CallbackModule(CallbackBase):
    """Ansible finds the plugin by this name. A cache that cannot be used only costs time."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "notification"
    CALLBACK_NAME = "module_cache"

    def __init__(self, *arguments: Any, **options: Any) -> None:
        super().__init__(*arguments, **options)
        cache = os.environ.get("MUSTER_MODULE_CACHE")
        self.disabled = not cache
        self._kept = Path(cache or os.devnull) / __version__
        self._of_run = Path(vars(constants)["DEFAULT_LOCAL_TMP"]) / "ansiballz_cache"
        self._packer = multiprocessing.get_context("fork").Process(target=_pack, daemon=True)

    def v2_playbook_on_start(self, playbook: Any) -> None:
        roles = {role.get_name() for play in playbook.get_plays() for role in play.get_roles()}
        with suppress(OSError):
            if self._is_usable():
                _copy_missing(self._kept, self._of_run, durably=False)
                if "common" in roles and not any(self._of_run.iterdir()):
                    self._packer.start()

    def v2_playbook_on_stats(self, stats: Any) -> None:  # noqa: ARG002
        if self._packer.is_alive():
            self._packer.join()
        with suppress(OSError):
            if self._is_usable():
                _copy_missing(self._of_run, self._kept, durably=True)

    def _is_usable(self) -> bool:
        """Whether only this user can write the cache, and no `module_utils` replace Ansible's."""
        self._kept.mkdir(parents=True, exist_ok=True, mode=0o700)
        found = self._kept.lstat()
        own = Path(ansible.__file__).parent
        paths = map(Path, module_utils_loader._get_paths(subdirs=False))
        is_replaced = any(path.is_dir() and not path.is_relative_to(own) for path in paths)
        return found.st_uid == os.geteuid() and not found.st_mode & 0o022 and not is_replaced


def _pack() -> None:
    """Pack modules into the run's cache, under the same locks as Ansible's workers."""
    with suppress(OSError):
        for name in _COMMON:
            modify_module(
                module_name=name,
                module_path=str(Path(ansible.__file__).parent / "modules" / f"{name}.py"),
                module_args={},
                templar=Templar(),
                task_vars={"ansible_python_interpreter": "/usr/bin/python3"},
                module_compression=vars(constants)["DEFAULT_MODULE_COMPRESSION"],
            )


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
