"""A restore replaces the backup's allocations by purging their node, on a real Nomad."""

from clients.cluster.nomad import Nomad
from tests.support.nomad import dev_nomad
from tests.support.waiting import wait_for


def test_an_allocation_is_lost_although_its_node_returns_before_the_scheduler_looks(
    tmp_path, monkeypatch
):
    with dev_nomad(tmp_path) as agent, monkeypatch.context() as patch:
        agent.run_job("web", "exec sleep 600")
        nomad = Nomad(agent.url, machine=agent.machine)
        (allocation,) = nomad.running_allocations()

        def purge_unnoticed(node):
            patch.undo()
            agent.api("PUT", "operator/scheduler/configuration", {"PauseEvalBroker": True})
            nomad.purge_node(node)
            wait_for("the node to register again", nomad.nodes)
            agent.api("PUT", "operator/scheduler/configuration", {"PauseEvalBroker": False})
            wait_for(
                "the scheduler",
                lambda: all(e["Status"] != "pending" for e in agent.api("GET", "evaluations")),
            )

        patch.setattr(nomad, "purge_node", purge_unnoticed)
        nomad.mark_lost([allocation], 120)
        found = agent.api("GET", f"allocation/{allocation}")
        assert "stop" == found["DesiredStatus"], found["ClientStatus"]
