"""OpenAI's `/v1/embeddings`, served by the embedding model of the agent's memory."""

import base64
from typing import Annotated, Literal

from fastapi import APIRouter
from pydantic import BaseModel, Field

from agent_app.web.context import Use
from standalone.base.errors import InvalidRequest

MOST_TEXTS = 2048
# Small batches let the agent's own turns use the model in between.
_BATCH = 8
_CHARACTERS_PER_TOKEN = 4
_Text = Annotated[str, Field(min_length=1, max_length=32_768)]

router = APIRouter(prefix="/v1", tags=["for OpenAI's clients"])


class EmbeddingRequest(BaseModel):
    """The configured model overrides `model`. Token ids are refused: they differ by model."""

    input: _Text | Annotated[list[_Text], Field(min_length=1, max_length=MOST_TEXTS)]
    encoding_format: Literal["float", "base64"] | None = None
    dimensions: int | None = None


class Embedding(BaseModel):
    """A unit-norm vector, as a list of floats or base64-encoded little-endian float32."""

    object: Literal["embedding"] = "embedding"
    index: int
    embedding: list[float] | str


class Embeddings(BaseModel):
    """One vector per text. `usage` is estimated from the number of characters."""

    object: Literal["list"] = "list"
    model: str
    data: list[Embedding]
    usage: dict[str, int]


@router.post("/embeddings", summary="Embed texts")
async def embeddings(wanted: EmbeddingRequest, services: Use) -> Embeddings:
    embedder = services.memory.embedder
    if wanted.dimensions not in {None, embedder.dimension}:
        raise InvalidRequest(
            f"{embedder.name} has {embedder.dimension} dimensions.", remedy="Omit `dimensions`."
        )
    texts = [wanted.input] if isinstance(wanted.input, str) else wanted.input
    data: list[Embedding] = []
    for start in range(0, len(texts), _BATCH):
        for vector in await embedder.embed(texts[start : start + _BATCH]):
            packed = base64.b64encode(vector.astype("<f4").tobytes()).decode()
            value = packed if wanted.encoding_format == "base64" else vector.tolist()
            data.append(Embedding(index=len(data), embedding=value))
    tokens = sum(len(text) // _CHARACTERS_PER_TOKEN + 1 for text in texts)
    usage = {"prompt_tokens": tokens, "total_tokens": tokens}
    return Embeddings(model=embedder.name, data=data, usage=usage)
