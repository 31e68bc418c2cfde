"""Follow which models the cluster's Nomad jobs serve on this control node."""

import asyncio
import re
import threading

from fleet.cluster import credentials, servers
from fleet.home import control_node
from fleet.home.settings import Settings
from fleet.machines.own_computer import own_member
from fleet.models import trials
from standalone.base.errors import MusterError

_RETRY_SECONDS = 5.0


class ModelJobs:
    """`models` names the healthy models on this host that the agent finds through Consul.

    It is empty on any other host than a control node, and while the cluster is unreachable.
    """

    def __init__(self, settings: Settings) -> None:
        self._settings = settings
        self.models = frozenset[str]()

    def start(self) -> None:
        """Keep `models` up to date in the background."""
        # With `consul_url`, the agent follows another Consul than the cluster's.
        if control_node.has_agent() and not self._settings.consul_url:
            threading.Thread(target=lambda: asyncio.run(self._follow()), daemon=True).start()

    async def _follow(self) -> None:
        while True:
            try:
                if credentials.is_formed(self._settings):
                    await self._watch()
            except (MusterError, OSError) as error:
                if self.models:
                    print(f"the cluster is unreachable: {error}", flush=True)  # noqa: T201
            finally:
                self.models = frozenset()
            await asyncio.sleep(_RETRY_SECONDS)

    async def _watch(self) -> None:
        # Imported here because they are slow, and only a control node with a cluster needs them.
        from agent_app.routing.adoption import adopted
        from agent_app.routing.discovery import experts_from
        from clients.cluster.connection import reached
        from runtime.opening import known_machines

        members = servers.members(known_machines(self._settings))
        if (here := own_member(members)) is None:
            return
        tags, index = re.compile(self._settings.expert_tags), None
        async with reached(self._settings, members) as cluster:
            while True:
                found, index = await cluster.consul.passing(
                    self._settings.expert_service, since=index
                )
                experts = experts_from([each for each in found if each.node == here.name], tags)
                experts = adopted(experts, trials.read(self._settings), {})
                self.models = frozenset(each.model for each in experts if each.model)
