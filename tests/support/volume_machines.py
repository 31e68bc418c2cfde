"""Laboratory machines that the registry knows, for backups of volumes without `muster up`."""

import uuid
from contextlib import closing
from datetime import UTC, datetime

from fleet.machines.registry import enrolment, machines, provisionings, tokens
from fleet.machines.registry.database import open_registry
from fleet.machines.registry.reports import CallHome
from tasks.machines.ssh import pin_host_keys
from tests.support.cluster import Cluster


def register(cluster: Cluster) -> None:
    """Enter the cluster's machines in the registry, as ready and with their labels."""
    settings, now = cluster.settings, datetime.now(UTC)
    with closing(open_registry(settings.registry_url)) as registry, registry.write() as session:
        for name, booted in cluster.machines.items():
            keys, boot = booted.ssh_host_keys, str(uuid.uuid4())
            token = tokens.mint(session, machines.add(session, name, now=now), now=now, life=3600)
            report = CallHome(hostname=name, boot_id=boot, ssh_host_keys=keys)
            provisioning = enrolment.call_home(
                session, token, report, peer=booted.address, now=now
            ).provisioning
            provisionings.started(session, provisioning.id, str(uuid.uuid4()), now=now)
            provisionings.succeeded(session, provisioning.id, now=now)
            machines.label(session, name, booted.labels, now=now)
            cluster.machines[name] = machines.get(session, name)
            pin_host_keys(settings, cluster.machines[name])
