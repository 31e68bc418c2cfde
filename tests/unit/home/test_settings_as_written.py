"""Settings as people write them: each form gives the same value, or a sentence that helps."""

import codecs
import random
import re
from pathlib import Path

import pytest

from fleet.home.configuration.files import parse
from fleet.home.settings import Settings, load_settings
from standalone.base.errors import SetupFailed

KEY = "kq3Jx0Zt5mB7vN9cL1pR4sT6uW8yA2dE-fG_hI0jK3M"
DIGEST = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"
PROXIES = ("10.9.0.0/16=ssh -J gate1,gate2 -W %h:%p inner", "fd00::/8=nc %h %p")


@pytest.fixture
def written(monkeypatch: pytest.MonkeyPatch, tmp_path: Path):
    """Load settings from a muster.toml with this text."""

    def load(text: str | bytes) -> Settings:
        config = tmp_path / "muster.toml"
        config.write_bytes(text.encode() if isinstance(text, str) else text)
        monkeypatch.setenv("MUSTER_CONFIG", str(config))
        return load_settings()

    return load


@pytest.mark.parametrize(
    "text",
    [
        "vim,htop",
        "vim, htop",
        "vim htop",
        "vim; htop;",
        " vim\nhtop\n",
        "- vim\n- htop",
        "[vim, htop]",
        '["vim", "htop"]',
        "'vim' 'htop'",
        "vim htop vim",
    ],
)
def test_a_list_is_one_in_every_form(monkeypatch: pytest.MonkeyPatch, text: str) -> None:
    """Commas, blanks, lines, YAML and JSON: two packages, never one with a strange name."""
    monkeypatch.setenv("MUSTER_INSTALL_PACKAGES", text)
    assert ("vim", "htop") == load_settings().install_packages


@pytest.mark.parametrize("value", ['["vim", "htop"]', '"vim htop"', '["vim htop"]', '"vim, htop"'])
def test_a_list_in_the_file_is_one_too(written, value: str) -> None:
    assert ("vim", "htop") == written(f"install_packages = {value}").install_packages


@pytest.mark.parametrize(
    ("name", "value", "expected"),
    [
        ("install_timezone", "europe/berlin", "Europe/Berlin"),
        ("install_timezone", " America/New York ", "America/New_York"),
        ("install_locale", "de_DE.utf8", "de_DE.UTF-8"),
        ("install_locale", "pt-br", "pt_BR.UTF-8"),
        ("install_keymap", "ch(fr)", "ch(fr)"),
        ("install_keymap", "DE", "de"),
        ("ssh_user", '"admin"', "admin"),
        ("public_url", "", None),
        ("public_url", "https://muster.lan/house/ ", "https://muster.lan/house"),
        ("api_host", "[::1]", "::1"),
        ("agent_origins", "https://House.lan/page/", ("https://house.lan",)),
        ("consul_token", "", None),
    ],
)
def test_a_value_is_taken_as_it_was_meant(name: str, value: str, expected: object) -> None:
    assert expected == getattr(load_settings(**{name: value}), name)


@pytest.mark.parametrize(
    ("variable", "value", "words"),
    [
        ("MUSTER_INSTALL_TIMEZONE", "Berlin", "did you mean Europe/Berlin?"),
        ("MUSTER_INSTALL_TIMEZONE", "Europe", "must be a time zone"),
        ("MUSTER_INSTALL_TIMEZONE", "../etc/passwd", "must be a time zone"),
        ("MUSTER_INSTALL_LOCALE", "de", "did you mean de_DE.UTF-8?"),
        ("MUSTER_INSTALL_LOCALE", "en_EN.UTF-8", "did you mean en_US.UTF-8?"),
        ("MUSTER_INSTALL_LOCALE", "german", "such as en_US.UTF-8."),
        ("MUSTER_INSTALL_KEYMAP", "uk", "did you mean gb?"),
        ("MUSTER_INSTALL_KEYMAP", "de-latin1", "did you mean de?"),
        ("MUSTER_INSTALL_KEYMAP", "qwertz", "such as us, de or ch(fr)."),
        ("MUSTER_INSTALL_PACKAGES", "vim=9.0", "'vim=9.0' is not one"),
        ("MUSTER_PUBLIC_URL", "muster.lan:8100", "did you mean http://muster.lan:8100?"),
        ("MUSTER_DEBIAN_MIRROR", "me:hush@deb.lan", "did you mean http://deb.lan?"),
        ("MUSTER_SSH_USER", "", "must not be empty."),
        ("MUSTER_SSH_USER", "-oProxyCommand=x", "must be the name of one user"),
        ("MUSTER_SSH_USER", "admin.", "must be the name of one user"),
        ("MUSTER_HOME", " ", "must not be empty."),
        ("MUSTER_API_PORT", "80a", "must be a whole number."),
        ("MUSTER_API_PORT", "70000", "must be at most 65535."),
        ("MUSTER_OUTBOX_RATE", "0", "must be more than 0.0."),
        ("MUSTER_AGENT", "perhaps", "must be true or false."),
        ("MUSTER_LAB_ACCELERATOR", "xen", "must be 'auto', 'kvm' or 'tcg'."),
        ("MUSTER_AGENT_KEYS", DIGEST[:-1], "must be the SHA-256 of each key"),
        ("PIECAT_API_KEYS", DIGEST[:-1], "must be the SHA-256 of each key"),
    ],
)
def test_what_does_not_fit_is_told_in_a_sentence(
    monkeypatch: pytest.MonkeyPatch, variable: str, value: str, words: str
) -> None:
    """It begins with the name that was written, and says what would fit."""
    monkeypatch.setenv(variable, value)
    with pytest.raises(SetupFailed) as refused:
        load_settings()
    assert refused.value.detail.startswith(f"{variable} must ")
    assert refused.value.detail.endswith(words) or words in refused.value.detail


def test_a_setting_of_the_file_is_named_as_in_the_file(written) -> None:
    """Not as the variable that nobody set; an option by its own name."""
    with pytest.raises(SetupFailed, match=r"^agent_keys in .*muster\.toml must be a list\."):
        written("agent_keys = 5")
    with pytest.raises(SetupFailed, match=r"^--api-port must be at least 1\."):
        load_settings(api_port=0, agent_keys=())


@pytest.mark.parametrize("name", ["agent_keys", "api_keys"])
def test_a_key_in_place_of_its_digest_is_not_repeated(written, name: str) -> None:
    """What belongs there is told; the key stays out of every log."""
    with pytest.raises(SetupFailed) as refused:
        written(f'{name} = ["{KEY}"]')
    assert KEY not in repr(refused.value) + str(refused.value.__context__)
    proper = re.findall(r"[0-9a-f]{64}", refused.value.detail)
    assert 1 == len(getattr(written(f"{name} = {proper}"), name))


def test_an_empty_name_of_the_file_is_none(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    (tmp_path / "muster.toml").write_text("api_port = 8199")
    monkeypatch.setenv("MUSTER_CONFIG", "")
    assert 8199 == load_settings(site=tmp_path).api_port


def test_a_section_is_no_setting(written) -> None:
    with pytest.raises(SetupFailed, match="has a section") as refused:
        written("[muster]\napi_port = 8199\n")
    assert "Delete the line [muster]." == refused.value.remedy


FILE = 'ssh_user = "admin"\n# Küche\ninstall_packages = ["vim", "htop"]\nmax_runs = 9\n'


@pytest.mark.parametrize(
    "data",
    [
        FILE.encode(),
        codecs.BOM_UTF8 + FILE.encode(),
        FILE.encode("latin-1"),
        FILE.encode("utf-16"),
        FILE.encode("utf-16-le"),
        FILE.encode("utf-16-be"),
        FILE.replace("\n", "\r\n").encode(),
        FILE.replace("\n", "\r").encode(),
        FILE.replace(' "', " “").replace('"', "”").encode(),
        FILE.replace(" = ", "\xa0=\xa0").encode(),
        f"\n\n{FILE}\n\n".encode(),
    ],
)
def test_a_file_is_read_however_an_editor_saved_it(data: bytes) -> None:
    expected = {"ssh_user": "admin", "install_packages": ["vim", "htop"], "max_runs": 9}
    assert expected == parse(data, "muster.toml")


@pytest.mark.parametrize(
    ("data", "words"),
    [
        (b"max_runs = 9\nssh_user = root\n", "line 2 (ssh_user)"),
        (b"max_runs: 9\n", "line 1 (max_runs)"),
        (b"max_runs = 9\nmax_runs = 8\napi_port = 1\n", "line 2 (max_runs)"),
        (b'max_runs = 9\n\nssh_user = "root', "line 3 (ssh_user)"),
        ('# Küche\nssh_user = "jörg"\n'.encode("latin-1"), "line 2"),
    ],
)
def test_a_file_that_cannot_be_read_names_the_line(data: bytes, words: str) -> None:
    with pytest.raises(SetupFailed) as refused:
        parse(data, "muster.toml")
    assert words in refused.value.detail
    assert refused.value.remedy


def test_lists_reach_a_child_unchanged(monkeypatch: pytest.MonkeyPatch) -> None:
    """Whatever their entries have in them; 200 random ones, the same each time."""
    chance = random.Random(11)
    parts = ["ssh", " -J a,b", " -W %h:%p", ' "x y"', " '", "=", ";", " ü", " -o A=b", "[", "]"]
    for _ in range(200):
        proxies = tuple(
            f"10.{chance.randrange(256)}.0.0/16=nc{''.join(chance.choices(parts, k=4))}."
            for _ in range(chance.randrange(4))
        )
        told = Settings(ssh_proxies=(*PROXIES, *proxies))
        monkeypatch.setenv("MUSTER_SSH_PROXIES", told.to_environment()["MUSTER_SSH_PROXIES"])
        assert told.ssh_proxies == load_settings().ssh_proxies
