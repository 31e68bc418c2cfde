"""Move Nomad's jobs to their machines' new addresses.

An allocation keeps the address that it was placed with, also when it restarts.
"""

import re
from collections.abc import Mapping
from contextlib import suppress
from urllib.parse import quote

from clients.cluster.job_status import Raw
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_responses import ALIVE
from clients.errors import NotFound, ServiceUnreachable

# In the stunnel settings of nomad/llamacpp-rpc.nomad.j2.
_LISTENER = re.compile(r"\[layers\]\s+accept = ([0-9.]+):")
_ENDPOINT = re.compile(r"(?:(?<=accept = )|(?<=connect = ))[0-9.]+(?=:)")


def move_jobs(
    nomad: Nomad,
    *,
    addresses: Mapping[str, str],
    awaited: Mapping[str, str],
    moved: set[tuple[str, str]],
) -> None:
    """Replace allocations at old addresses. Raises ServiceUnreachable until that is done.

    `addresses` are the registry's by machine name, and Nomad must first know the `awaited` ones.
    `moved` collects the namespace and id of each job, from one call to the next.
    """
    with nomad.errors():
        nodes = [nomad.api.node.get_node(n.id) for n in nomad.nodes() if n.status == "ready"]
        known = {node["Name"]: addresses_of(node) for node in nodes}
        if late := [n for n, a in awaited.items() if a not in known.get(n, ())]:
            raise ServiceUnreachable(f"Still waiting for Nomad on {', '.join(late)}.")
        _move_split_models(nomad, addresses)
        stale = _stale_allocations(nomad, nodes)
        for each in stale:
            if each["DesiredStatus"] == "run":
                moved.add((each["Namespace"], each["JobID"]))
                if each["ClientStatus"] in ALIVE:
                    where = {"namespace": each["Namespace"]}
                    nomad.api.allocation.request(each["ID"], "stop", method="post", params=where)
        if alive := {each["JobID"] for each in stale if each["ClientStatus"] in ALIVE}:
            raise ServiceUnreachable(f"Still waiting for {', '.join(sorted(alive))} to stop.")
    # Nomad does not replace a system job's stopped allocation, and delays a failed one's.
    for namespace, job in sorted(moved):
        order = {"JobID": job, "EvalOptions": {"ForceReschedule": True}}
        path, where = (quote(job, safe=""), "evaluate"), {"namespace": namespace}
        with suppress(NotFound), nomad.errors():
            nomad.api.job.request(*path, method="post", params=where, json=order)


def addresses_of(node: Raw) -> set[str]:
    networks = node["NodeResources"]["NodeNetworks"] or ()
    return {each["Address"] for network in networks for each in network["Addresses"] or ()}


def is_stale(allocation: Raw, addresses: set[str]) -> bool:
    """Whether a service has a port on none of these addresses. A batch job would lose its work."""
    resources = allocation.get("AllocatedResources") or {}
    used = {port["HostIP"] for port in resources.get("Shared", {}).get("Ports") or ()}
    for task in (resources.get("Tasks") or {}).values():
        used |= {network["IP"] for network in task["Networks"] or ()}
    is_needed = allocation["ClientStatus"] in ALIVE or (
        allocation["ClientStatus"] == "failed" and not allocation.get("NextAllocation")
    )
    is_service = allocation["JobType"] in {"service", "system"}
    return is_service and is_needed and bool(used - addresses - {""})


def readdress_split_model(job: Raw, addresses: Mapping[str, str]) -> bool:
    """Write the machines' addresses into the job of a split model; return whether it changed."""
    templates = [
        (group, template)
        for group in job["TaskGroups"]
        for task in group["Tasks"]
        for template in task["Templates"] or ()
        if (task["Name"], template["DestPath"]) == ("protect", "local/stunnel.conf")
    ]
    moves = {
        old: new
        for group, template in templates
        for old in _LISTENER.findall(template["EmbeddedTmpl"])
        for constraint in group["Constraints"] or ()
        if constraint["LTarget"] == "${node.unique.name}"
        and (new := addresses.get(constraint["RTarget"], old)) != old
    }
    for _, template in templates:
        text = template["EmbeddedTmpl"]
        template["EmbeddedTmpl"] = _ENDPOINT.sub(lambda old: moves.get(old[0], old[0]), text)
    return bool(moves)


def _stale_allocations(nomad: Nomad, nodes: list[Raw]) -> list[Raw]:
    known = {node["ID"]: addresses_of(node) for node in nodes}
    wanted = {"namespace": "*", "resources": "true", "task_states": "false"}
    listed = nomad.api.allocations.request(method="get", params=wanted).json()
    return [e for e in listed if known.get(e["NodeID"]) and is_stale(e, known[e["NodeID"]])]


def _move_split_models(nomad: Nomad, addresses: Mapping[str, str]) -> None:
    for listed in nomad.api.jobs.get_jobs():
        if not listed["Stop"] and "serve" in listed["JobSummary"]["Summary"]:
            job = nomad.api.job.get_job(quote(listed["ID"], safe=""))
            if readdress_split_model(job, addresses):
                order = {"Job": job, "EnforceIndex": True, "JobModifyIndex": job["JobModifyIndex"]}
                nomad.api.jobs.register_job(order)
