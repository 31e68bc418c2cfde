"""Explain why Nomad cannot place a task group, and what to do about it. Pure."""

import re
from collections.abc import Mapping, Sequence
from fnmatch import fnmatchcase

from fleet.base.frozen import Frozen

_APPLY = "in the inventory, then run `muster cluster create`."
_SMALLER = "Request less in the job, or add machines."
_DRIVERS = {
    "docker": f"Set `cluster_docker: true` {_APPLY}",
    "raw_exec": f"Use the driver `exec`, or set `nomad_raw_exec: true` {_APPLY}",
    "exec": "Check Nomad's log on the machines: journalctl -u nomad",
}
_OF_CREATE = "Run `muster cluster create`, which"
# Nomad's reason, the cause in words, and the remedy. The first match counts.
_REASONS = (
    (r"^(cpu|cores|numa-cores)$", "too little free CPU", _SMALLER),
    (r"^memory", "too little free memory", _SMALLER),
    (r"^disk", "too little free disk space", _SMALLER),
    (r"port collision", "the port is in use", "Choose another static port, or a dynamic one."),
    (
        r"^missing host network",
        "no such `host_network`",
        "Remove `host_network` from the port; members have only `loopback`.",
    ),
    (
        r"^missing network|attr\.plugins\.cni",
        "no CNI plugins for the group's network mode",
        f"{_OF_CREATE} installs them for the mode `bridge`; or use the mode `host`.",
    ),
    (r"attr\.vault\.", "no Vault", "Muster sets up no Vault. Use Nomad's variables: `nomadVar`."),
    (
        r"attr\.consul\.",
        "Consul is not running, too old, or lacks a feature",
        'See `muster cluster status`, or give the service `provider = "nomad"`.',
    ),
    (r"meta\.ingress", "no proxy for the ingress", f"Set `nomad_ingress: true` {_APPLY}"),
    (r"meta\.raw_exec", 'no driver "raw_exec"', _DRIVERS["raw_exec"]),
    (r"CSI", "a CSI volume or plugin is unavailable", "Provide it, or use a host volume."),
    (r"devices", "a requested device is missing or in use", "Remove the `device` block."),
    (r"^distinct_", "it already runs there", "Lower the group's `count`, or add machines."),
    (r"^computed class ineligible", "the same as on similar machines", ""),
    (r"", "a constraint is not met", "Change the constraint, or add a machine that meets it."),
)


class Host(Frozen):
    """A machine that accepts jobs."""

    datacenter: str
    pool: str = "default"
    drivers: frozenset[str] = frozenset()


class Holder(Frozen):
    """A machine that has a host volume, but is offline or drained."""

    volume: str
    machine: str
    is_drained: bool


class Needs(Frozen):
    """What a task group requires of a machine. `away` has volumes that it needs."""

    group: str
    datacenters: tuple[str, ...] = ("*",)
    pool: str = "default"
    drivers: frozenset[str] = frozenset()
    volumes: tuple[str, ...] = ()
    away: tuple[Holder, ...] = ()


class Cause(Frozen):
    """One reason why `machines` machines cannot run a group. `nomad` is Nomad's own message."""

    group: str
    machines: int
    cause: str
    remedy: str
    nomad: str = ""


def out_of_scope(needs: Needs, hosts: Sequence[Host]) -> Cause | None:
    """The cause if Nomad considers no machine at all for the group."""
    near = [h for h in hosts if any(fnmatchcase(h.datacenter, dc) for dc in needs.datacenters)]
    if any(needs.pool in {host.pool, "all"} for host in near):
        return None
    if not hosts:
        cause, remedy = "no machine accepts jobs now", "See `muster cluster status`."
    elif near:
        cause = f'no machine is in the node pool "{needs.pool}"'
        remedy = "Remove `node_pool` from the job."
    else:
        ours = _quoted(sorted({host.datacenter for host in hosts}))
        cause = f"it asks for the datacenter {_quoted(needs.datacenters)}, but yours is {ours}"
        remedy = (
            'Write `datacenters = ["*"]` in the job. To keep your job files as they are, set '
            f"`nomad_datacenter: {needs.datacenters[0]}` {_APPLY}"
        )
    return Cause(group=needs.group, machines=len(hosts), cause=cause, remedy=remedy)


def causes_of(needs: Needs, hosts: Sequence[Host], reasons: Mapping[str, int]) -> list[Cause]:
    """Explain Nomad's `reasons`, each of which counts the machines that it excluded."""
    return [
        Cause(group=needs.group, machines=count, cause=cause, remedy=remedy, nomad=reason)
        for reason, count in reasons.items()
        for cause, remedy in [_explain(reason, needs, hosts)]
    ]


def _explain(reason: str, needs: Needs, hosts: Sequence[Host]) -> tuple[str, str]:
    if reason == "missing drivers":
        missing = sorted({each for host in hosts for each in needs.drivers - host.drivers})
        other = "Muster's machines have the drivers exec, docker and raw_exec."
        remedies = dict.fromkeys(_DRIVERS.get(driver, other) for driver in missing)
        return f"no driver {_quoted(missing or sorted(needs.drivers))}", " ".join(remedies)
    if reason == "missing compatible host volumes":
        cause = f"the host volume {_quoted(needs.volumes)} is missing or read-only"
        folders = ", ".join(f"{name}: /srv/{name}" for name in needs.volumes)
        return cause, " ".join(map(_where_it_is, needs.away)) or (
            "If `muster volume list` shows it, bring its data back with `muster volume restore`. "
            "Only for a new, empty volume: run `muster volume add NAME MACHINE`, or "
            f"set `nomad_host_volumes: {{{folders}}}` {_APPLY}"
        )
    return next((cause, fix) for pattern, cause, fix in _REASONS if re.search(pattern, reason))


def _where_it_is(holder: Holder) -> str:
    name, machine = holder.volume, holder.machine
    if holder.is_drained:
        return (
            f'The data of "{name}" is on {machine}, which is drained. End the drain with `muster '
            f"machine drain {machine} --back`, or run `muster volume move {name} --to MACHINE`."
        )
    return (
        f'The data of "{name}" is on {machine}, which is offline. Switch it on or, if it is dead, '
        f"run `muster volume restore {name} --to MACHINE`."
    )


def sentences(causes: Sequence[Cause]) -> tuple[str, ...]:
    """One text for each group, with its causes, Nomad's messages and the remedies."""
    texts = []
    for group in dict.fromkeys(each.group for each in causes):
        own = [each for each in causes if each.group == group]
        reasons = "; ".join(map(_reason, own))
        remedies = " ".join(dict.fromkeys(each.remedy for each in own))
        texts.append(f"{group} cannot be placed: {reasons}. {remedies}".strip())
    return tuple(texts)


def _reason(cause: Cause) -> str:
    if not cause.nomad:
        return cause.cause
    machines = f"{cause.machines} machine{'' if cause.machines == 1 else 's'}"
    return f"{cause.cause} on {machines} (Nomad: {cause.nomad})"


def _quoted(names: Sequence[str]) -> str:
    return " or ".join(f'"{name}"' for name in names)
