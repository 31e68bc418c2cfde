"""Which servers are outside the house, and which requests may reach them."""

import json

import pytest

from agent_app.llm.connected import Server
from agent_app.llm.experts import local_expert, parse_experts
from agent_app.llm.location import is_outside
from agent_app.records import Reach
from agent_app.routing.reach import needs_permission, reachable
from agent_app.routing.router import Router
from fleet.home.keys import Keyring, KeyRole, digest_of
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed

EXPERTS = parse_experts(
    [
        "home=http://10.0.0.5;model=shared",
        "attic=https://attic.example.org;outside=no",
        "Hosted=https://example.org;general;home;coder;model=shared",
        "proxy=http://127.0.0.1:4000;coder;outside=yes;model=large",
    ]
)


@pytest.mark.parametrize(
    "host", ["localhost", "127.0.0.1", "[::1]", "172.31.0.9", "[fd00::5]", "Desk.LOCAL", "desk"]
)
def test_private_addresses_and_local_names_are_in_the_house(host):
    assert not is_outside(f"https://{host}:8080/v1")


@pytest.mark.parametrize(
    "host",
    [
        "a.local.example.org",
        "10.0.0.5.example.org",
        "192.0.2.1",
        "100.64.0.1",
        "[2001:db8::1]",
        "3221225985",
        "0xc0000201",
        "desk@example.org",
        "[",
        "",
    ],
)
def test_everything_else_is_outside(host):
    assert is_outside(f"http://{host}/v1")


@pytest.mark.parametrize(
    ("model", "outside", "is_refused"),
    [
        (None, set(), False),
        ("home", set(), False),
        ("shared", set(), False),
        ("general", set(), False),
        ("misspelt", set(), False),
        ("hosted", {"Hosted"}, True),
        ("large", {"proxy"}, True),
        ("coder", {"Hosted"}, True),
    ],
)
def test_a_name_and_a_key_limit_the_servers(model, outside, is_refused):
    allowed, denied = Reach(outside=True, model=model), Reach(model=model)
    assert {"home", "attic", *outside} == reachable(EXPERTS, allowed)
    assert {"home", "attic"} == reachable(EXPERTS, denied)
    assert not needs_permission(EXPERTS, allowed)
    assert is_refused == needs_permission(EXPERTS, denied)


@pytest.mark.parametrize(
    ("entries", "expects_own", "expected"),
    [
        ("a=http://a b=http://b;outside=yes;chosen=yes c=http://c;outside=yes", False, {"a", "b"}),
        ("b=http://b;outside=yes c=http://c;outside=yes;chosen=yes", False, {"c"}),
        ("b=http://b;outside=yes c=http://c;outside=yes", False, {"b"}),
        ("a=http://a;pictures;notools b=http://b;outside=yes", False, {"a", "b"}),
        ("b=http://b;outside=yes", True, set()),
    ],
)
def test_an_unnamed_server_outside_is_the_chosen_or_the_only_one(entries, expects_own, expected):
    experts = parse_experts(entries.split())
    assert expected == reachable(experts, Reach(outside=True), expects_own=expects_own)


def test_an_undeclared_server_of_the_page_is_outside_and_musters_own_is_not(tmp_path):
    assert Server(name="old", base_url="http://127.0.0.1/v1").expert.outside
    own = local_expert(Settings(home=tmp_path, local_expert=True))
    assert own is not None
    assert not own.outside


def test_an_unclear_declaration_is_refused():
    with pytest.raises(SetupFailed, match="outside"):
        parse_experts(["a=http://10.0.0.5;outside=perhaps"])


def test_keys_from_before_the_permission_keep_it_beside_a_new_one(tmp_path):
    settings = Settings(home=tmp_path, agent_keys=(digest_of("configured"),))
    old = {"id": "0123456789ab", "name": "old", "role": "models", "revocable": True}
    settings.agent_dir.mkdir(exist_ok=True)
    stored = {"version": 1, "keys": {digest_of("old"): old}}
    (settings.agent_dir / "keys.json").write_text(json.dumps(stored))
    assert not Keyring(settings).create("new", KeyRole.OPERATOR, by="test").outside
    assert [True, True, False] == [key.outside for key in Keyring(settings).listing()]
    for key in Keyring(settings).listing():
        Keyring(settings).set_outside(key.name, allowed=not key.outside)
    assert [False, False, True] == [key.outside for key in Keyring(settings).listing()]


def test_the_command_line_can_deny_the_owners_key_which_only_up_configures(tmp_path):
    settings = Settings(home=tmp_path)
    settings.chat_key_file.parent.mkdir(parents=True, exist_ok=True)
    settings.chat_key_file.write_text("secret")
    Keyring(settings).set_outside("owner", allowed=False)
    agents = Keyring(Settings(home=tmp_path, agent_keys=(digest_of("secret"),)))
    assert [False] == [key.outside for key in agents.listing()]


@pytest.mark.parametrize(("outside", "expected"), [("yes", ["b"]), ("no", [])])
def test_only_a_departed_server_in_the_house_keeps_its_model(tmp_path, outside, expected):
    entries = (f"a=http://a;model=m;outside={outside}", "b=http://b;model=m;outside=yes")
    router = Router(Settings(home=tmp_path, experts=entries))
    router.roster.replace("settings", parse_experts(entries[1:]))
    found = router.experts_within(Reach(outside=True, model="m"))
    assert expected == [each.expert.name for each in found]
