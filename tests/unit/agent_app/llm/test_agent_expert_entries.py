"""Experts by setting and from Consul."""

import re
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest

from agent_app.llm.experts import Expert, bare_key, local_expert, parse_experts, tidy_url
from agent_app.llm.relay import connect_limit
from agent_app.routing.discovery import experts_from
from agent_app.routing.router import Router
from clients.cluster.consul import Service
from fleet.home.settings import Settings
from fleet.models.local_expert import LocalExpertState, LocalExpertStatus
from standalone.base.errors import SetupFailed


def test_an_entry_is_read_whole() -> None:
    """Name, address, domains and options of an entry of MUSTER_EXPERTS are understood."""
    entry = "Big=https://models.example/api/v1/;coder;Math;vision;Context=8192;model=q-7b;no-tools"
    (expert,) = parse_experts([entry])
    assert (
        Expert(
            name="Big",
            base_url="https://models.example/api/v1",
            model="q-7b",
            domains=("coder", "math"),
            context=8192,
            vision=True,
            tools=False,
        )
        == expert
    )
    assert "https://models.example/api/health" == expert.health_url


@pytest.mark.parametrize(
    ("given", "expected"),
    [
        ("http://10.0.0.5:11434", "http://10.0.0.5:11434/v1"),
        ("http://10.0.0.5/models/", "http://10.0.0.5/models/v1"),
        ("http://10.0.0.5/v1/", "http://10.0.0.5/v1"),
        ("https://a.example/v1beta/openai/", "https://a.example/v1beta/openai"),
        ("https://a.example/api/paas/v4", "https://a.example/api/paas/v4"),
        ("https://a.example/inference/chat/completions", "https://a.example/inference"),
        ("http://10.0.0.5/v1/chat/completions", "http://10.0.0.5/v1"),
        ("http://10.0.0.5/v1/models/", "http://10.0.0.5/v1"),
        ("http://10.0.0.5:11434/api", "http://10.0.0.5:11434/v1"),
        ("http://gpu.local/api/generate", "http://gpu.local/v1"),
        ("https://a.example/api", "https://a.example/api/v1"),
    ],
)
def test_an_address_is_taken_as_its_provider_writes_it(given: str, expected: str) -> None:
    """Not every server calls its version v1."""
    assert expected == tidy_url(given)


def test_a_name_has_time_to_be_looked_up() -> None:
    """An address is connected to at once; a resolver may have to ask a second server."""
    assert connect_limit("http://10.0.0.5/v1", last=False) < 0.2
    assert connect_limit("http://[fd00::5]:8080/v1", last=False) < 0.2
    assert connect_limit("http://gpu.local/v1", last=False) > 1
    assert connect_limit("http://gpu.local/v1", last=True) > 5


def test_a_plain_entry_is_the_general_expert() -> None:
    """Without domains an expert is general; `/v1` is added where it is missing."""
    (expert,) = parse_experts(["a=http://[::1]:8080"])
    assert ("http://[::1]:8080/v1", ("general",), True) == (
        expert.base_url,
        expert.domains,
        expert.tools,
    )


MISFITS = {
    "nonsense": "does not begin with a name",
    "=http://a": "does not begin with a name",
    "auto=http://a": "does not begin with a name",
    "a b=http://a": "does not begin with a name",
    "a=ftp://a": "not a URL that begins with http",
    "a=": "not a URL",
    "a=http://user:pass@a": "must not contain credentials",
    "a=http://a:port": "a: ",
    "a=http://a;context=many": "context: ",
    "a=http://a;context=0": "context: ",
    "a=http://a;colour=red": "'colour' is not among",
    "a=http://a;no good": "is not a valid domain",
}


@pytest.mark.parametrize(
    "text",
    ["sk-1=", "sk-1=\r\n", "“sk-1=”", "Bearer sk-1=", "API_KEY=sk-1=\n", "export KEY='sk-1='"],
)
def test_a_key_may_be_saved_as_it_was_copied(text: str) -> None:
    assert "sk-1=" == bare_key(text)
    assert "QUJDREVG==" == bare_key("QUJDREVG==\n")


@pytest.mark.parametrize("text", ["sk-1\nsk-2", "my key", "schlüssel"])
def test_what_is_no_key_is_refused(text: str) -> None:
    """No server could be sent it; the error does not repeat it."""
    with pytest.raises(ValueError, match="must hold one key"):
        bare_key(text)


def test_a_key_may_lie_in_the_home() -> None:
    (expert,) = parse_experts(["a=http://x:1;key_file=~/key"])
    assert Path.home() / "key" == expert.key_file


@pytest.mark.parametrize("entry", MISFITS)
def test_a_misfit_is_named(entry: str) -> None:
    """An entry that does not fit says which and why, and names the setting."""
    with pytest.raises(SetupFailed, match="MUSTER_EXPERTS") as caught:
        parse_experts([entry])
    assert MISFITS[entry] in caught.value.detail


def test_one_name_is_one_expert() -> None:
    """Two entries of one name are a mistake."""
    with pytest.raises(SetupFailed, match="a is named more than once"):
        parse_experts(["a=http://a", "A=http://b"])


def test_the_local_expert_stands_where_none_is_named(tmp_path: Path) -> None:
    """With `experts` unset the host's own is asked; with it, or switched off, it is not."""
    base = Settings(experts=(), local_expert=True, home=tmp_path)
    status = LocalExpertStatus(
        state=LocalExpertState.SERVING, model="m", since=datetime.now(UTC), url="http://[::1]:81"
    )
    expert = local_expert(base, status)
    assert expert is not None
    assert ("local", "http://[::1]:81/v1") == (expert.name, expert.base_url)
    assert local_expert(base, status.model_copy(update={"state": LocalExpertState.STANDBY})) is None
    waiting = local_expert(base)
    assert waiting is not None
    assert not waiting.base_url.startswith("http"), "a stranger's port would be asked"
    assert local_expert(base.model_copy(update={"local_expert": False})) is None
    assert local_expert(base.model_copy(update={"experts": ("a=http://a",)})) is None


def entry(service_id: str = "e1", **service: Any) -> Service:
    """A service as Consul's health query writes it."""
    base = {"ID": service_id, "Address": "10.0.0.6", "Port": 8080, "Tags": ["coder"], "Meta": {}}
    written = {"Service": base | service, "Node": {"Address": "10.0.0.5"}}
    return Service.model_validate(written)


def names(entries: list[Service], pattern: str = ".*") -> list[str]:
    return [expert.name for expert in experts_from(entries, re.compile(pattern))]


def test_a_service_in_consul_is_an_expert() -> None:
    """Address, port, tags and meta data make an expert."""
    meta = {
        "model": "q-7b",
        "context": "4096",
        "tokens_per_second": "3.9",
        "vision": "true",
        "name": "Cody",
    }
    (expert,) = experts_from([entry(Meta=meta, Tags=["coder", "math"])], re.compile(".*"))
    assert (
        Expert(
            name="cody",
            base_url="http://10.0.0.6:8080/v1",
            model="q-7b",
            domains=("coder", "math"),
            context=4096,
            tokens_per_second=3.9,
            job="Cody",
            vision=True,
            source="consul",
        )
        == expert
    )


def test_the_nodes_address_stands_in() -> None:
    """A service without an address of its own is at its node's, also an IPv6 one."""
    (expert,) = experts_from([entry(Address="")], re.compile(""))
    assert "http://10.0.0.5:8080/v1" == expert.base_url
    (expert,) = experts_from([entry(Address="fd00::6")], re.compile(""))
    assert "http://[fd00::6]:8080/v1" == expert.base_url


def test_tags_are_searched_by_the_pattern() -> None:
    """Only services with a tag that the pattern finds are experts; no tag is an empty one."""
    entries = [entry("a", Tags=["coder"]), entry("b", Tags=["law", "old"]), entry("c", Tags=None)]
    assert ["a", "b", "c"] == names(entries)
    assert ["a"] == names(entries, "^(coder|general)$")


def test_strange_entries_are_left_out() -> None:
    """What has no usable address, port, context or name does not become an expert."""
    strange = [
        entry("a", Address="evil/../path"),
        entry("b", Port=0, Address="@x"),
        entry("///"),
        entry("d", Meta={"context": "-5"}),
        entry("f", Meta={"tokens_per_second": "fast"}),
    ]
    assert ["good"] == names([*strange, entry("good")])


@pytest.mark.parametrize(
    ("changes", "named"),
    [
        ({"consul_url": "127.0.0.1:8500"}, "MUSTER_CONSUL_URL"),
        ({"consul_url": "http://consul:http"}, "MUSTER_CONSUL_URL"),
        ({"consul_url": "http://consul:8500", "expert_tags": "("}, "MUSTER_EXPERT_TAGS"),
    ],
)
def test_a_misfit_about_consul_is_told_at_the_start(
    tmp_path: Path, changes: dict[str, str], named: str
) -> None:
    """A setting that can never find an expert ends the start with words, not the search alone."""
    settings = Settings(experts=(), local_expert=False, home=tmp_path).model_copy(update=changes)
    with pytest.raises(SetupFailed, match=named):
        Router(settings)


def test_two_of_one_name_are_told_apart() -> None:
    """Experts that would have one name get numbers, in the order of their ids."""
    twins = [entry("2", Meta={"name": "cody"}), entry("1", Meta={"name": "cody"}, Port=1)]
    found = experts_from(twins, re.compile(".*"))
    assert ["cody", "cody-2"] == [one.name for one in found]
    assert found[0].base_url.endswith(":1/v1")
