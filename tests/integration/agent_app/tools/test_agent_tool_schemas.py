"""Parameters of flows, as Prefect describes them, given to a real llama.cpp."""

from datetime import datetime, timedelta
from enum import Enum
from pathlib import Path
from typing import Any, Literal

import httpx
import pytest
from prefect.utilities.callables import parameter_schema
from pydantic import BaseModel, Field, SecretStr

from agent_app.tools.runs.flows import parameters_of
from tests.conftest import free_port
from tests.support.llama_server import llama_server, small_model  # noqa: F401


class Colour(Enum):
    RED = "red"
    GREEN = "green"


class Disk(BaseModel):
    path: Path
    spare: Disk | None = None
    label: str = Field(default="", pattern=r"^[a-z]+$")


def every_kind(
    untyped,
    anything: Any,
    text: str,
    colour: Colour,
    disk: Disk,
    disks: list[Disk],
    sizes: dict[str, float],
    pair: tuple[str, int],
    names: set[str],
    size: Literal["small", "large"] = "small",
    second: Colour | None = None,
    either: int | str = 1,
    at: datetime | None = None,
    patience: timedelta = timedelta(seconds=5),
    secret: SecretStr | None = None,
    count: int = Field(default=1, gt=0, le=9),
    free: dict = {},  # noqa: B006
    many: list = [],  # noqa: B006
):
    """A flow with a parameter of each kind."""


@pytest.mark.timeout(600)
def test_llama_cpp_takes_each_kind_of_parameter(small_model: Path) -> None:  # noqa: F811
    """One tool that it cannot read would make it refuse every question."""
    described = parameter_schema(every_kind).model_dump()
    properties: dict[str, Any] = parameters_of(described)["properties"]
    refused = {}
    with llama_server(small_model, free_port(), context=1024, slots=1) as server:
        # A form for the answer is read by the same code as a tool's parameters, with every model.
        for name, part in properties.items():
            form = {"name": name, "schema": {"type": "object", "properties": {name: part}}}
            body = {
                "messages": [{"role": "user", "content": "hello"}],
                "max_tokens": 1,
                "response_format": {"type": "json_schema", "json_schema": form},
            }
            url = f"{server.url}/v1/chat/completions"
            answer = httpx.post(url, json=body, timeout=60, trust_env=False)
            if not answer.is_success:
                refused[name] = answer.text
    assert len(properties) == 18
    assert refused == {}
