"""Boot scripts, whole: each is the golden one, and each command leads to the local disk."""

from pathlib import Path
from urllib.parse import urlencode

import pytest
from jinja2 import Environment

from fleet.home.settings import Settings
from fleet.machines.registry.identity import NO_UUID
from netboot.boot.asking import LONGEST_QUERY, facts_of
from netboot.boot.rendering import LOCAL_BOOT, boot_base, render
from netboot.boot.script_route import NEEDS_64_BITS
from netboot.templating import read_templates
from standalone.base.errors import SetupFailed
from tests.support.boot import Pc

GOLDEN = Path(__file__).parent / "golden"
FILES = "http://10.20.0.1/assets/20261124t120000z/boot"
SEED = f"http://10.20.0.1/boot/seed/{'A' * 43}"
ARGUMENTS = "initrd=initrd.magic auto=true priority=critical BOOTIF=01-52-54-00-12-34-56 ---"

SCRIPTS = {
    "local": LOCAL_BOOT,
    "start": render("start", base="http://10.20.0.1"),
    "needs-64-bits": NEEDS_64_BITS,
    "try": render("try", name="node-3", files=FILES, base="http://10.20.0.1"),
    "installed": render("installed", finder="http://10.20.0.1/boot/disk/5eed0027"),
    "waiting": render(
        "waiting", name="node-3", base="http://10.20.0.1", files=FILES, arguments="auto=true ---"
    ),
    "replace": render("replace", file=f"{FILES}/undionly.kpxe"),
    "install": render("install", name="node-3", files=FILES, arguments=ARGUMENTS, seed=SEED),
    "inspect": render("inspect", name="node-3", files=FILES, arguments=ARGUMENTS, seed=SEED),
}


@pytest.mark.parametrize("name", list(SCRIPTS))
def test_a_script_is_the_golden_one(name: str) -> None:
    """The whole text, as iPXE gets it."""
    assert (GOLDEN / f"boot-{name}.ipxe").read_text(encoding="utf-8") == SCRIPTS[name]


@pytest.mark.parametrize("name", list(SCRIPTS))
def test_what_can_fail_leads_to_the_local_disk(name: str) -> None:
    """Every command that fetches or boots is followed by `|| goto local`, and `:local` is there."""
    lines = SCRIPTS[name].splitlines()
    assert "#!ipxe" == lines[0]
    assert 1 == lines.count(":local")
    for line in lines[1 : lines.index(":local")]:
        harmless = ("echo ", "cpuid ", "set ", "imgselect ", "imgfree")
        assert line.startswith(harmless) or line.endswith("|| goto local"), line


@pytest.mark.parametrize(
    "value", ["a\nboot http://evil/x", "a ${uuid}", "a && shell", "a || shell", "a;b", "a\x00", "é"]
)
def test_no_value_can_add_a_command(value: str) -> None:
    """A value that iPXE could read as more than a part of a line is refused."""
    with pytest.raises(ValueError, match="name"):
        render("install", name=value, files=FILES, arguments=ARGUMENTS, seed=SEED)


def test_a_checkout_that_is_replaced_changes_no_running_api(tmp_path: Path) -> None:
    """Templates are those that it began with, also ones that were never used before."""
    template = tmp_path / "install.ipxe.j2"
    template.write_text("of its own version")
    environment = Environment(loader=read_templates(tmp_path), autoescape=True)
    template.write_text("of the next version")
    assert "of its own version" == environment.get_template(template.name).render()


@pytest.mark.parametrize("url", ["http://0.0.0.0:8100", "ftp://10.0.0.1", "http://a b", "x"])
def test_a_base_that_no_pc_can_ask_is_refused(url: str) -> None:
    """The error names the setting."""
    with pytest.raises(SetupFailed, match="MUSTER_BOOT_URL"):
        boot_base(Settings(boot_url=url))


def test_what_ipxe_says_is_read() -> None:
    """Identity in canonical form, the rest as cleaned text."""
    facts = facts_of(
        Pc(mac="52-54-00-AB-CD-EF", uuid="7F0C2C0E-5A5A-4C1E-9A57-8F3D4C1B2A90").query.encode()
    )
    assert facts is not None
    assert {
        "mac": "52:54:00:ab:cd:ef",
        "smbios_uuid": "7f0c2c0e-5a5a-4c1e-9a57-8f3d4c1b2a90",
        "firmware": "bios",
        "architecture": "x86_64",
        "vendor": "Dell Inc.",
        "product": "OptiPlex 760",
        "serial": "4XK2J4J",
    } == facts.model_dump()


def _asked(**changes: str) -> bytes:
    said = {"mac": "52:54:00:12:34:56", "uuid": "", "platform": "pcbios", "buildarch": "i386"}
    return urlencode(said | {"cpu64": "1"} | changes).encode()


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({}, "x86_64"),
        ({"cpu64": "0"}, "i386"),
        ({"cpu64": ""}, "i386"),
        ({"cpu64": "unknown"}, "x86_64"),
        ({"platform": "efi", "buildarch": "x86_64", "cpu64": ""}, "x86_64"),
        ({"platform": "efi", "buildarch": "arm64"}, "arm64"),
    ],
)
def test_architectures(changes: dict[str, str], expected: str) -> None:
    """The BIOS build of iPXE is 32-bit on every CPU; the CPU says what it can."""
    facts = facts_of(_asked(**changes))
    assert facts is not None
    assert (expected, NO_UUID) == (facts.architecture, facts.smbios_uuid)


HOSTILE = (
    "{{ 7*7 }}",
    "{% raw %}",
    "$(reboot)",
    "`reboot`",
    "../../../etc/passwd",
    "%2e%2e%2f",
    "\x00",
    "52:54:00:12:34:56\n",
    "52:54:00:12:34:56 ",
    "ff:ff:ff:ff:ff:ff",
    "01:00:5e:00:00:01",
    "00:00:00:00:00:00",
    "52:54:00:12:34",
    "' OR '1'='1",
    "\u0665\u0662:54:00:12:34:56",
    "a" * 1000,
)


@pytest.mark.parametrize("value", HOSTILE)
def test_a_hostile_identity_names_nobody(value: str) -> None:
    """What is no MAC, UUID, platform or architecture is no PC's."""
    for field in ("mac", "uuid", "platform", "buildarch"):
        assert facts_of(_asked(**{field: value})) is None


@pytest.mark.parametrize("value", HOSTILE)
def test_hostile_texts_are_kept_as_bounded_text(value: str) -> None:
    """Vendor, product and serial are printable ASCII of at most 80 letters, or nothing."""
    facts = facts_of(_asked(manufacturer=value, product=value, serial=value))
    assert facts is not None
    for text in (facts.vendor, facts.product, facts.serial):
        assert text is None or (text.isascii() and text.isprintable() and len(text) <= 80)


@pytest.mark.parametrize(
    "query",
    [
        b"",
        b"mac",
        b"\xff\xfe",
        b"&" * 100,
        b"mac=" + b"a" * LONGEST_QUERY,
        _asked() + b"&mac=52:54:00:12:34:57",
        _asked() + b"&x=1" * 30,
    ],
)
def test_an_odd_query_names_nobody(query: bytes) -> None:
    """Too long, doubled or unreadable: nobody."""
    assert facts_of(query) is None
