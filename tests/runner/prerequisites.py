"""Install and download what the chosen stages of `./muster test` need, and nothing else."""

import os
from collections.abc import Sequence

from fleet.home.settings import load_settings
from fleet.models.toolchain import DEBIAN_PACKAGES as BUILD_PACKAGES
from lab.packages import HOST_PACKAGES, MEMORY_PACKAGES, PC_PACKAGES
from netboot.stick import PACKAGES as STICK_PACKAGES
from runtime.packages import AGENT, ASSETS, offer_packages
from runtime.terminal.progress import Reporter
from standalone.base.errors import MusterError
from tasks.models import model_files
from tasks.models.llama_cpp import llama_engine
from tests.runner.programs import restic_folder
from tests.runner.stages import CORE, LINT, LONG, METAL, UNIT

# What `up --lab 1` installs itself, and a browser.
_CORE_PACKAGES = (*HOST_PACKAGES, *AGENT, "chromium-headless-shell")
# The other tests use real databases, ssh and sshd, a build of llama.cpp, laboratory PCs with
# bootable disks, and the installer's shell and wget.
_ALL_PACKAGES = (
    *_CORE_PACKAGES,
    *PC_PACKAGES,
    *MEMORY_PACKAGES,
    *ASSETS,
    *STICK_PACKAGES,
    *BUILD_PACKAGES,
    "alsa-utils",
    "busybox",
    "chromium",
    "cpio",
    "dosfstools",
    "fdisk",
    "git",
    "iptables",
    "lego",
    "libnss3-tools",
    "luajit",
    "nftables",
    "nginx-light",
    "openssh-server",
    "pebble",
    "postgresql",
    "pulseaudio",
    "rclone",
    "restic",
    "rsync",
    "stunnel4",
    "wget",
)
_LONG_PACKAGES = (
    *_ALL_PACKAGES,
    "btrfs-progs",
    "espeak-ng",
    "firefox-esr",
    "fish",
    "pulseaudio-utils",
    "xfsprogs",
    "zsh",
)


def debian_packages(names: Sequence[str]) -> tuple[str, ...]:
    """The Debian packages that these stages need. Pure."""
    if LONG in names:
        return _LONG_PACKAGES
    if set(names) - {LINT, UNIT, CORE}:
        return _ALL_PACKAGES
    return _CORE_PACKAGES if CORE in names else ()


def needs_language_model(names: Sequence[str]) -> bool:
    """Whether one of these stages runs llama.cpp on this host. Pure."""
    return bool(set(names) - {LINT, UNIT, CORE, METAL})


def prepare(names: Sequence[str]) -> None:
    """Get what the stages need. Without a package or a model, its tests skip or fail."""
    reporter = Reporter()
    if packages := debian_packages(names):
        offer_packages(packages, reporter)
    if "restic" in packages:
        os.environ["PATH"] = f"{restic_folder(load_settings())}{os.pathsep}{os.environ['PATH']}"
    if needs_language_model(names):
        _prepare_expert(reporter)


def _prepare_expert(reporter: Reporter) -> None:
    """Fetch llama.cpp and the small model before the tests, so that no test waits for them."""
    settings = load_settings()
    try:
        with reporter.step("llama.cpp and a small model") as step:

            def told(what: str, percent: int | None) -> None:
                step.detail(what if percent is None else f"{what} {percent} %")

            model_files.fetch(settings, model_files.find_model("smollm2-135m"), told)
            llama_engine.prepare(settings, told)
    except MusterError as error:
        reporter.say(str(error), "yellow")
