"""Keep `up` from starting on a home that another Muster has replaced."""

from contextlib import closing

from clients.ssh import fencing
from fleet.home import active
from fleet.home.settings import Settings


def refuse_if_replaced(settings: Settings) -> None:
    """Raise NotActive if the machines know of a later Muster. Needs a migrated registry."""
    if not (active.is_active(settings) and fencing.may_have_copies(settings)):
        return
    # Imported here, because SQLAlchemy would cost memory in an `up` without backups.
    from fleet.machines.registry import machines
    from fleet.machines.registry.database import open_registry

    with closing(open_registry(settings.registry_url)) as registry, registry.read() as session:
        fleet = machines.listing(session)
    fencing.confirm(settings, fencing.witnesses(fleet))
