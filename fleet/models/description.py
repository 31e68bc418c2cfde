"""A language model's description, and the source of its file."""

import re
from pathlib import Path
from typing import Annotated
from urllib.parse import quote, unquote

from pydantic import Field, StringConstraints, field_validator, model_validator

from fleet.base.checksums import Sha256
from fleet.base.frozen import Frozen
from fleet.models.sizes import ANSWERS_FROM, billions_in, is_planner

NAME = r"^[a-z0-9][a-z0-9.-]{0,62}$"
_DOMAIN = r"^[a-z][a-z0-9-]{0,30}$"
_URL = r"^https?://[^\s/]+/\S+$"


class HubFile(Frozen):
    """A file of a model repository, pinned by a commit (`revision`), its SHA-256, or both.

    The SHA-256 decides. The commit says where to look first: mirrors often have only `main`, and a
    publisher can rewrite its history.
    """

    repo: str = Field(pattern=r"^\w[\w.-]*/\w[\w.-]*$")
    file: str
    revision: str = "main"
    sha256: str | None = None

    @classmethod
    def from_url(cls, url: str, sha256: str | None = None) -> HubFile | None:
        """Parse the URL of a file or of its page on the hub; None for any other URL."""
        if (found := _FILE_URL.fullmatch(url)) is None:
            return None
        repo, revision, file = map(unquote, found.groups())
        return cls(repo=repo, file=file, revision=revision, sha256=sha256)

    @property
    def url(self) -> str:
        return f"{_HUB}/{self.repo}/resolve/{self.revision}/{quote(self.file)}"

    def __str__(self) -> str:
        return f"{self.repo}/{self.file}"


class Weights(Frozen):
    """A publisher's files on the model hub, by name with their SHA-256; `size` is their total."""

    repo: str
    revision: str = Field(pattern=r"^[0-9a-f]{40}$")
    size: int = Field(gt=0)
    files: dict[str, Sha256]
    metadata: dict[str, str] = Field(default_factory=dict[str, str])
    """Overrides of the GGUF file's `general.*` keys."""

    @property
    def sources(self) -> list[HubFile]:
        return [
            HubFile(repo=self.repo, revision=self.revision, file=name, sha256=sha256)
            for name, sha256 in self.files.items()
        ]


class PinnedFile(Frozen):
    """A GGUF file at a `url` or a path. With neither, it is converted from its model's weights."""

    sha256: Sha256
    size: int = Field(gt=0)
    url: str | None = Field(default=None, pattern=_URL)
    file: Path | None = None


class Shape(Frozen):
    """What splitting needs to know of a file; tasks/models.yaml describes the fields."""

    layers: int = Field(gt=0)
    output: int = Field(default=0, ge=0)
    embedding: int = Field(default=0, ge=0)
    is_tied: bool = False


class Model(Frozen):
    """One model; tasks/models.yaml describes the fields.

    Without a source, its file must be in the cache or in `models_folder`.
    """

    name: str = Field(pattern=NAME)
    title: str
    licence: str
    quant: str
    sha256: Sha256
    size: int | None = Field(default=None, gt=0)
    about: int | None = Field(default=None, gt=0)
    context: int = Field(gt=0)
    memory: int = Field(gt=0)
    domains: tuple[Annotated[str, StringConstraints(pattern=_DOMAIN)], ...] = Field(min_length=1)
    tools: bool
    reads: int | None = Field(default=None, gt=0)
    shape: Shape | None = None
    answers: float | None = Field(default=None, ge=0, le=1)
    calls: float | None = Field(default=None, ge=0, le=1)
    published: str = ""
    assist: float | None = Field(default=None, ge=0, le=1)
    recurrent: bool = False
    tested: bool = False
    score: float | None = Field(default=None, ge=0, le=1)
    seconds: float | None = Field(default=None, gt=0)
    note: str = ""
    lacks: str = ""
    projector: PinnedFile | None = None
    weights: Weights | None = None
    url: str | None = Field(default=None, pattern=_URL)
    file: Path | None = None

    @field_validator("sha256", mode="before")
    @classmethod
    def _lower_case(cls, value: object) -> object:
        """Lowercase the hash, because Windows prints hashes in upper case."""
        return value.lower() if isinstance(value, str) else value

    @field_validator("file")
    @classmethod
    def _expand_home(cls, value: Path | None) -> Path | None:
        return None if value is None else value.expanduser()

    @field_validator("domains", mode="before")
    @classmethod
    def _one_or_more(cls, value: object) -> object:
        words = re.split(r"[,\s]+", value.strip()) if isinstance(value, str) else value
        return [str(word).lower() for word in words] if isinstance(words, list) else words

    @model_validator(mode="after")
    def _one_source(self) -> Model:
        if sum(map(bool, (self.weights, self.url, self.file))) > 1:
            raise ValueError(f"{self.name} may have only one source: weights, url or file")
        if not self.url and self.size is None:
            raise ValueError(f"{self.name} needs its size")
        if self.projector and not (self.projector.url or self.projector.file or self.weights):
            raise ValueError(f"the projector of {self.name} needs a url or a file")
        return self

    @property
    def files(self) -> tuple[Model, ...]:
        """The model, then a copy that describes its projector's file, if it has one."""
        return (self, self.model_copy(update=dict(self.projector))) if self.projector else (self,)

    @property
    def only_sees(self) -> bool:
        """Whether it describes pictures, but is of no other use to the agent."""
        return bool(self.projector) and not (self.tools or self.converses)

    @property
    def converses(self) -> bool:
        """Whether it is large enough to answer general questions."""
        return (billions_in(self.name) or 0) >= ANSWERS_FROM

    @property
    def quality(self) -> tuple[float, float]:
        """A sort key, best last. Size comes first, because no benchmark covers all models."""
        return billions_in(self.name) or 0, self.answers or 0

    @property
    def rank(self) -> tuple[float, ...]:
        """A sort key for the agent's use, best last: free tool calls count before `quality`."""
        return self.tools, 0 if self.plans else self.assist or 0, *self.quality

    @property
    def plans(self) -> bool:
        """Whether the agent lets it choose among plans instead of calling tools freely."""
        return is_planner(billions_in(self.name), tools=self.tools)

    @property
    def download_bytes(self) -> int:
        """The size of the download, as far as it is known."""
        if self.weights:
            return self.weights.size
        return sum(f.bytes for f in self.files if f.url)

    @property
    def bytes(self) -> int:
        """The file's size, as far as it is known."""
        return self.size or self.about or 0

    @property
    def bytes_a_word(self) -> int:
        """How many bytes of the file are read to generate a token."""
        return self.reads or self.bytes


_HUB = "https://huggingface.co"
_FILE_URL = re.compile(
    re.escape(_HUB)
    + r"/(\w[\w.-]*/\w[\w.-]*)/(?:resolve|blob)/([^/]+)/([^?#]+)(?:\?download=true)?"
)
