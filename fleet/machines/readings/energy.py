"""The energy that machines use, by the time that they are on. Pure."""

from collections.abc import Mapping

from fleet.machines.readings.records import Energy

WATTS_LABEL = "watts"


def energy(seconds: float | None, labels: Mapping[str, str], usual_watts: float) -> Energy | None:
    """Estimate the energy used in `seconds` of running. None if that time is unknown."""
    if seconds is None:
        return None
    power, hours = watts(labels, usual_watts), seconds / 3600
    return Energy(
        hours_on=round(hours, 2), assumed_watts=power, estimated_kwh=round(hours * power / 1000, 3)
    )


def watts(labels: Mapping[str, str], usual: float) -> float:
    """A machine's power: its label, if that is a number."""
    label = labels.get(WATTS_LABEL, "")
    return float(label) if label.replace(".", "", 1).isdecimal() else usual
