"""Updates of Muster itself. These entries only start the updater, which outlives their process."""
# ruff: noqa: PLC0415, ARG001 - slow imports; `version` is only for the title and the approval

from datetime import datetime
from typing import TYPE_CHECKING

from catalogue.home.own_host import Found, Work, local
from catalogue.operation import Change, HostSteps, Risk, StateSteps, refusal
from catalogue.parameters import Pinned
from catalogue.state import Host, State
from fleet.base.messages import Text, paragraphs
from standalone.base.errors import MusterError

if TYPE_CHECKING:
    from standalone.updater.state import UpdateStatus

_MOST_LISTED = 30
_DATABASES = ("registry", "prefect", "agent")


def version_to_install(status: UpdateStatus) -> str:
    """The offered version if it is new; else the installed one."""
    from standalone.updater.source import source_of
    from standalone.updater.state import short

    return short(status.offer.commit if status.offer and status.offer.count else source_of().commit)


@local("self update", asks=True, by_hand=True, needs_registry=False)
def update_muster(host: Host, status: Found, work: Work, version: Pinned = "") -> HostSteps:
    """Install the newest Muster from the source that it came from."""
    from fleet.cluster.standby_report import follows
    from fleet.home.active import require_active

    require_active(host.settings)
    offer, pins = status.offer, {"version": version_to_install(status)}
    if offer and offer.count:
        lines = [
            Text("self-update-news", count=offer.count, source=offer.url),
            *_listed(offer.news, offer.count),
            Text("self-update-plan"),
            *follows(host.settings),
        ]
        change = Change(paragraphs(lines), pins=pins)
    else:
        key = "self-update-machines" if status.machines_behind else "self-update-none"
        change = Change(Text(key, **pins), pins=pins, is_needed=status.machines_behind)
    actor = yield change
    work()
    return actor.result("Muster", "state-changed")


@local(
    "self rollback",
    asks=True,
    by_hand=True,
    risk=Risk.DESTRUCTIVE,
    challenge=lambda exact: exact.get("version"),
    needs_registry=False,
)
def roll_back_muster(
    state: State,
    update: Found,
    home: Found,
    kept: Found,
    aside: Found,
    work: Work,
    version: Pinned = "",
) -> StateSteps:
    """Go back to the version from before the last update."""
    from fleet.cluster.standby_report import follows
    from fleet.home.active import require_active

    require_active(state.settings)
    if home != state.settings.home:
        raise refusal("self-rollback-other-home", home=str(home))
    since = datetime.fromisoformat(update.at)
    time = f"{since.astimezone(state.settings.zone):%F %H:%M}"
    fates = {name: "kept" if name in kept else "rewound" for name in _DATABASES}
    if aside is not None:
        fates["agent"] = "converted"
    lines = [
        *(Text(f"self-rollback-{name}-{fate}", time=time) for name, fate in fates.items()),
        *(_set_aside(state, aside) if aside else ()),
        *(_kept(state) if update.outcome == "updated" else [Text("self-rollback-unfinished")]),
        *(() if "registry" in kept else _recorded_since(state, since)),
        Text("self-rollback-plan"),
        *follows(state.settings),
        Text("self-rollback-rest", folder=str(home / "before-update" / f"{update.id}-replaced")),
    ]
    actor = yield Change(paragraphs(lines), pins={"version": update.old})
    work()
    return actor.result("Muster", "state-changed")


def _set_aside(state: State, counts: dict[str, int]) -> list[Text]:
    return [
        Text("self-rollback-aside", folder=str(state.settings.agent_dir / "set-aside")),
        *(Text(f"self-rollback-aside-{kind}", count=count) for kind, count in counts.items()),
    ]


def _kept(state: State) -> list[Text]:
    from fleet.home.state.files import ACCESS, declaration_of
    from fleet.home.state.survey import damaged_files

    damaged = {
        str(name): declared in ACCESS and declared.is_deletable
        for name in damaged_files(state.settings.home)
        if (declared := declaration_of(name)) and declared.kind.is_kept
    }
    keys = [name for name, is_withdrawn in damaged.items() if is_withdrawn]
    others = ", ".join(name for name in damaged if name not in keys)
    return [
        Text("self-rollback-kept"),
        *(Text("self-rollback-keys", name=name) for name in keys),
        *([Text("self-rollback-damaged", names=others)] if others else ()),
    ]


def _recorded_since(state: State, since: datetime) -> list[Text | str]:
    from sqlalchemy.exc import SQLAlchemyError

    from fleet.machines.registry import audit, machines

    try:
        with state.registry.read() as session:
            added = [each.name for each in machines.listing(session) if each.created_at > since]
            entries = audit.listing(session, limit=audit.MOST_KEPT)
    except SQLAlchemyError, MusterError:
        return [Text("self-rollback-unknown")]
    changes = [
        each.what
        for each in entries
        if each.at > since and each.outcome in {"ok", "started", "scheduled"}
        if each.action not in {update_muster.tool, roll_back_muster.tool, "run_playbook"}
    ]
    lost = Text("self-rollback-machines", names=", ".join(added)), Text("self-rollback-add-again")
    return [
        *(lost if added else ()),
        *([Text("self-rollback-changes"), *_listed(changes, len(changes))] if changes else ()),
    ]


def _listed(lines: list[str], count: int) -> list[Text | str]:
    shown = [f"  • {line}" for line in lines[:_MOST_LISTED]]
    rest = count - len(shown)
    return [*shown, *([Text("self-update-more", count=rest)] if shown and rest else ())]
