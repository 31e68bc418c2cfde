"""What the agent asks of a model depends on its size."""

import pytest

from agent_app.llm.experts import Expert
from agent_app.routing.health_check import learned_from


@pytest.mark.parametrize(
    ("name", "parameters", "tools", "expected"),
    [
        ("smollm2-135m", 134_515_008, False, (False, False, False)),
        ("qwen3:0.6b", None, True, (True, False, False)),
        ("mine", 1_711_376_384, True, (True, True, False)),
        ("SmolLM3-Q4_K_M.gguf", 3_075_098_624, True, (True, True, False)),
        ("llama3.2:3b", None, True, (False, True, True)),
        ("gemma3:12b", None, False, (True, True, False)),
        ("qwen3-30b-a3b-2507", None, True, (False, True, True)),
        ("hosted", None, True, (False, False, True)),
    ],
)
def test_the_size_decides(name: str, parameters: int | None, tools: bool, expected) -> None:
    """Whether it plans, answers general questions, and calls tools freely."""
    learned = learned_from({"data": [{"id": name, "meta": {"n_params": parameters}}]}, {})
    expert = learned.applied_to(Expert(name="a", base_url="http://a/v1", tools=tools))
    assert expected == (expert.plans, expert.answers_questions, expert.calls_tools)
