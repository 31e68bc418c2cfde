"""A machine's graphics cards as monitor/probe.sh sees them. Like all metrics, untrusted. Pure."""

from itertools import islice

from pydantic import BaseModel

from fleet.machines.hardware import Gpu
from fleet.machines.readings.exporter import MAX_ITEMS, Metrics, clean


class Graphics(BaseModel, frozen=True):
    """`service` is the state of muster-graphics: "used" by a model, "idle", "failed", "off",
    "no-build" if a model was placed without it, "absent" before any placement, or "" if unknown.
    """

    cards: tuple[Gpu, ...] = ()
    service: str = ""
    secure_boot: bool = False
    has_amd_firmware: bool = False
    has_nvidia_driver: bool = False


def read_graphics(metrics: Metrics) -> Graphics | None:
    """None if the machine did not look for cards."""
    for said, _ in metrics.samples("muster_graphics"):
        return Graphics(
            cards=tuple(
                Gpu(
                    pci_id=card.get("id"), driver=card.get("driver"), memory_bytes=int(size) or None
                )
                for card, size in islice(metrics.samples("muster_gpu_bytes"), MAX_ITEMS)
            ),
            service=clean(said.get("service", "")),
            secure_boot=said.get("secure_boot") == "1",
            has_amd_firmware=said.get("amd") == "1",
            has_nvidia_driver=said.get("nvidia") == "1",
        )
    return None
