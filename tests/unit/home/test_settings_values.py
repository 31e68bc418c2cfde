"""Settings as values: where they come from, and how a child process gets the same ones."""

from pathlib import Path

import pytest
from pydantic import ValidationError

from fleet.home.settings import Settings, load_settings
from standalone.base.errors import SetupFailed

DIGEST = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"


def test_a_child_has_the_very_same_settings(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    """What a command was told counts in its children, also where muster.toml says otherwise."""
    config = tmp_path / "muster.toml"
    config.write_text('api_port = 9000\nmax_runs = 9\napi_keys = []\nrate_limit = "5/minute"\n')
    monkeypatch.setenv("MUSTER_CONFIG", str(config))
    told = load_settings(
        home=tmp_path / "a home, with blanks",
        api_port=8100,
        api_keys=(DIGEST,),
        prefect_auth_string="user:secret",
        ssh_proxies=("10.0.0.0/24=nsenter --net=/run/netns/x nc %h %p",),
    )
    for name, value in told.to_environment().items():
        monkeypatch.setenv(name, value)
    assert told == load_settings()


def test_a_file_of_settings_that_is_not_there_is_told(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    """Defaults in its place would be another home, with other machines and keys."""
    monkeypatch.setenv("MUSTER_CONFIG", str(tmp_path / "muster.tmol"))
    with pytest.raises(SetupFailed, match="does not exist"):
        load_settings()


def test_options_beat_the_environment_and_the_file(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    """The strongest source that has a setting gives it."""
    config = tmp_path / "muster.toml"
    config.write_text("api_port = 9000\nprefect_port = 9001\nmax_runs = 9\n")
    monkeypatch.setenv("MUSTER_CONFIG", str(config))
    monkeypatch.setenv("MUSTER_API_PORT", "9100")
    monkeypatch.setenv("MUSTER_PREFECT_PORT", "9101")
    found = load_settings(api_port=9200, max_runs=None)
    assert (9200, 9101, 9) == (found.api_port, found.prefect_port, found.max_runs)


def test_a_key_itself_is_no_digest() -> None:
    """A key put where its digest belongs is refused, and the way to make a digest is told."""
    with pytest.raises(ValidationError, match="muster key create"):
        Settings(api_keys=("not-a-digest",))


@pytest.mark.parametrize(
    ("line", "remedy"),
    [("api_prot = 9000", "Did you mean 'api_port'"), ("zzz = 1", "docs/reference/settings.md")],
)
def test_a_misspelt_setting_is_refused(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, line: str, remedy: str
) -> None:
    """What muster.toml says and Muster does not know is told, with what was probably meant."""
    config = tmp_path / "muster.toml"
    config.write_text(f"max_runs = 9\n{line}\n")
    monkeypatch.setenv("MUSTER_CONFIG", str(config))
    with pytest.raises(SetupFailed, match=remedy) as refused:
        load_settings()
    assert str(config) in refused.value.detail


def test_a_settings_other_name_is_no_misspelling(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    """The agent's keys have a second name, in muster.toml as in the environment."""
    config = tmp_path / "muster.toml"
    config.write_text(f'piecat_api_keys = ["{DIGEST}"]\n')
    monkeypatch.setenv("MUSTER_CONFIG", str(config))
    assert (DIGEST,) == load_settings().agent_keys


def test_an_ipv6_address_stands_in_brackets() -> None:
    """`::1:8100` would be an address without a port."""
    found = Settings(api_host="::1", prefect_host="fd00::1", agent_host="10.0.0.1")
    assert "http://[::1]:8100" == found.api_url
    assert "http://[fd00::1]:4200" == found.prefect_url
    assert "http://10.0.0.1:8000" == found.agent_url
