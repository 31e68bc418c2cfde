"""What an application's volume needs besides its data: a certificate, and the images."""

from collections.abc import Callable, Mapping
from datetime import UTC, datetime

from pydantic import BaseModel, ValidationError

from clients.ssh.compose import RELEASE, ImageGone, Runner
from clients.ssh.shell import Shell
from fleet.applications import records
from fleet.applications.compose.application import Application
from fleet.applications.compose.release import repinned
from fleet.applications.description import Release
from fleet.cluster.volumes import Volume
from fleet.home.pki.authority import Pair, authority_of, ensure
from fleet.home.pki.browser_ca import ensure_chain
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from tasks.applications import names


def certify(
    settings: Settings, machine: Machine, volume: Volume, log: Callable[..., None] = lambda _: None
) -> list[str]:
    """Give the machine valid certificates for the application's names, without a restart.

    Logs and returns the problems that leave https://NAME.local working.
    """
    authority, name = authority_of(settings), volume.name
    folder = authority.folder / "applications"
    pair = Pair(folder / f"{name}.crt", folder / f"{name}.key", f"Muster application {name}")
    ensure(authority, [f"{name}.local"], datetime.now(UTC), pair)
    ensure_chain(authority, pair)
    text = pair.certificate.read_text("ascii") + pair.key.read_text("ascii")
    public, problems = names.public_certificates(settings, machine, name, log)
    runner = Runner(Shell(settings, machine))
    if not runner.certify(volume.path, name, text, public, names.agent_of(settings)):
        problems.append(f"nginx on {machine.name} does not reload; see journalctl -u nginx there.")
    for each in problems:
        log(each)
    return problems


def complete(
    settings: Settings,
    machine: Machine,
    volume: Volume,
    log: Callable[..., None],
    *,
    pull_if_removed: bool = True,
) -> None:
    """After a restore: renew the backup's certificate, and pull the images that it pins.

    Data from before it was opened may have no owner, so the backup decides whether it is closed.
    """
    if record := records.read(settings.home, volume.name):
        certify(settings, machine, volume, log)
        runner = Runner(Shell(settings, machine), log)
        if release := Release.parse(runner.release(volume.path)):
            file = record.present.file.with_closed(release.closed)
            present = record.present.model_copy(update={"file": file})
            records.write(settings.home, record.model_copy(update={"present": present}))
        if pull_if_removed or not record.is_removed:
            runner.pull(record.present.application, runner.pins(volume.path))


class _Release(BaseModel):
    pins: dict[str, str]


def pins_in(release: str) -> dict[str, str]:
    """Empty for a missing or damaged release, which must not keep the data from being restored."""
    try:
        return _Release.model_validate_json(release).pins
    except ValidationError:
        return {}


def pull(
    runner: Runner, application: Application, pins: Mapping[str, str], *, newer_images: bool
) -> dict[str, str]:
    """Download the images. With `newer_images`, return a substitute for each vanished pin."""
    if not newer_images:
        runner.pull(application, pins)
        return {}
    substitutes = dict[str, str]()
    for image, pin in pins.items():
        try:
            runner.pull(application, {image: pin})
        except ImageGone:
            substitutes[pin] = runner.current_pin(application, image)
            runner.pull(application, {image: substitutes[pin]})
            runner.log(f"The registry no longer has {pin}. Using {substitutes[pin]}.")
    return substitutes


def repin(runner: Runner, volume: Volume, substitutes: Mapping[str, str]) -> None:
    """Put the substitutes into the volume's release, and into the application's record."""
    home = runner.shell.settings.home
    if substitutes and (record := records.read(home, volume.name)):
        pins = {image: substitutes.get(x, x) for image, x in runner.pins(volume.path).items()}
        declared = runner.pull(record.present.application, pins)
        runner.write(volume.path, RELEASE, repinned(runner.release(volume.path), pins, declared))
        images = tuple(sorted({*record.present.images, *substitutes.values()} - {*substitutes}))
        present = record.present.model_copy(update={"images": images})
        records.write(home, record.model_copy(update={"present": present}))
