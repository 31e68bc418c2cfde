"""The unsigned packages that an operator accepted, by SHA-256: `<home>/assets/pins.json`."""

from collections.abc import Iterable
from pathlib import Path

from pydantic import TypeAdapter, ValidationError

from fleet.home.settings import Settings
from fleet.machines.installation.assets import Pin
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import SetupFailed

_PINS = TypeAdapter(tuple[Pin, ...])


def pins_file(settings: Settings) -> Path:
    return settings.assets_dir / "pins.json"


def read_pins(settings: Settings) -> tuple[Pin, ...]:
    """Return the accepted unsigned packages. Raises SetupFailed if the file is unreadable."""
    path = pins_file(settings)
    try:
        return _PINS.validate_json(path.read_bytes())
    except FileNotFoundError:
        return ()
    except (OSError, ValidationError) as error:
        raise SetupFailed(
            f"The accepted packages in {path} cannot be read: {error}",
            remedy="Restore the file from a backup, or remove it and accept the packages again: "
            "./muster assets pin",
        ) from error


def accept(settings: Settings, pins: Iterable[Pin]) -> None:
    """Add packages to the list of accepted unsigned packages."""
    known = {(pin.name, pin.sha256): pin for pin in read_pins(settings)}
    known |= {(pin.name, pin.sha256): pin for pin in pins}
    path = pins_file(settings)
    path.parent.mkdir(parents=True, exist_ok=True)
    ordered = tuple(known[key] for key in sorted(known))
    atomic_write(path, _PINS.dump_json(ordered, indent=1).decode() + "\n")
