"""What the agent answers to "which models are there"."""

from agent_app.llm.experts import Expert
from agent_app.routing.roster import Roster
from agent_app.tools.machines.registry_text import experts_text


def test_experts_are_told_by_name_and_model() -> None:
    """As the router describes them."""
    roster = Roster()
    roster.replace(
        "settings",
        [
            Expert(name="general", base_url="http://a/v1", model="qwen3-4b"),
            Expert(name="coder", base_url="http://b/v1", domains=("coder", "math")),
        ],
    )
    told = experts_text([status.model_dump(mode="json") for status in roster.statuses()])
    general, coder, own = told.splitlines()
    assert "- general (qwen3-4b) has not been checked yet. It is for general questions." == general
    assert "- coder has not been checked yet. It is for coder and math questions." == coder
    assert "`muster`" in own
    assert "only commands" in experts_text([])
