"""Replace what identifies a household by pseudonyms, such as <mac-1>. Pure."""

import re
from collections import defaultdict
from collections.abc import Callable, Iterable
from contextlib import suppress
from functools import partial
from ipaddress import IPv6Address, ip_address

from standalone.base.redaction import Redactor

WORD = r"[^\W_]+"
_ALONE = r"(?<![^\W_])(?:{})(?![^\W_])"
_HEX = "[0-9a-f]"
_MAC = "|".join((
    rf"(?:(?<=enx)|(?<=wlx)|(?<=mac[(=])){_HEX}{{12,}}",
    _ALONE.format(rf"{_HEX}{{2}}(?:(?:[:-]|%3a){_HEX}{{2}}){{5,}}"),
    _ALONE.format(rf"(?:{_HEX}{{4}}\.){{2}}{_HEX}{{4}}|(?!\d{{12}}){_HEX}{{12}}"),
    _ALONE.format(rf"{_HEX}{{1,4}}:?{_HEX}{{2}}\.?ff:?fe\.?{_HEX}{{2}}:?{_HEX}{{1,4}}"),
))  # fmt: skip
_UUID = rf"{_HEX}{{8}}(?:(?:-|\\x2d){_HEX}{{4}}){{4}}{_HEX}{{8}}"
_IPV6 = rf"(?<!\w)(?:{_HEX}{{1,4}}:|::)(?:{_HEX}{{0,4}}:){{1,7}}{_HEX}{{0,4}}(?!\w|\.\d)"
_IPV4 = (
    r"(?<![\dv])(?<!\d\.)(?<!version )(?<!version: )(?<!firmware )(?<!bios )"
    r"(?!(?<=[(_])[\d.]+[-+~]\w+[)_+-])"  # a Debian package's version
    r"\d{1,3}(?:\.\d{1,3}){3}(?!\.?\d)"
)
_DOMAIN = (
    r"(?<=://)[a-z][\w.-]*|(?<![\w.-])(?:[\w-]+\.)+(?!py|sh|so|ko|[gx]z|db|md|fw|js|rs|go)"
    r"(?:[a-z]{2}|com|org|net|info|xyz|cloud|lan|local|localdomain|home|box|arpa|internal)"
    r"(?![\w=-]|\.\w)"
)
_EMAIL = r"(?<![\w.+-])[\w.+-]+@(?![\w.-]+\.service)[a-z][\w-]*(?:\.[\w-]+)*"
_RANDOM = (
    rf"(?<=/seed/)[\w-]{{16,}}|(?<=SHA256:)[\w+/]{{43}}|AAAA[\w+/]{{40,}}|{_HEX}{{20,}}"
    r"|(?<![\w+-])(?-i:(?=[\w+-]*[a-z][A-Z])(?=[\w+-]*\d))[\w+-]{40,}"
)
_HARMLESS = (
    r"\d{1,5}[a-z]{0,3}|\d\dT\d\d|0x?[0-9a-f]{1,4}|[a-z]+(?:Error|Exception)|[sv]d[a-z]\d*|Boot0..."
)
_FRAME = r'site-packages/[\w/]+\.py", line \d+, in \w+'
# Every installation has these, and logs are unreadable without them.
_COMMON = re.compile(
    r"(?i)root|muster|debian|linux|localhost|none|unknown|efi|boot|swap|system|data|name|[0:]*.?"
    r"|(.*\.)?(debian|kernel)\.org|0000:..:..\..|8250|systemd.*|kworker.*|swapper.*|(\d+\.){3}\d+"
)
# Where a text says what a value is. The value is then replaced in all texts.
_LABELLED = (
    ("serial", r"serial ?number: +(\S.*)"),
    ("serial",
     r"(?:serial(?:[ _]?(?:number|no|short))?|\bs/?n)\b[ :=#\"']+((?=[\w-]*\d)[\w-]{4,})"),
    ("serial",
     r"\b(?:ata|nvme|scsi|usb|mmc)-[\w.-]+_([a-z0-9-]{5,}?)(?:_\d|-\d:\d|-part\d+)*(?![\w-])"),
    ("serial", r"by-id/(?:virtio|scsi)-([a-z0-9-]+?)(?:-part\d+)?(?![\w-])"),
    ("serial", r"\b(?:wwn|wwid|eui|naa|n?guid|sas_addr\w*)[-.:=( ]+((?:0x)?[0-9a-f]{16,})"),
    ("serial", r"\b(nqn\.\d{4}\S+)"),
    ("id", r"\b(?:(?:part)?uuid[=/]\"?|iaid )([\w:-]{8,})"),
    ("machine", r"\b(pc-[0-9a-f]{6})\b"),
    ("machine", r"host_?name(?: set to| is(?= \W)|[:=]) *[\"'<]?([\w.-]+)"),
    ("domain", r"domain(?:[ _-]name)?(?: is (?=\W)|=|: | \")[\"']?([\w.-]+)"),
    ("user", r"(?:(?<!\w)/home/|new (?:user|group): name=|\buser [`'])([\w.-]+)"),
    ("name", r"(?:label|ssid|volume group|logical volume)[ =:]+[\"']([^\"'\n]+)"),
    ("name", r"(?:device label |by-label/|label=)([\w.-]+)"),
)  # fmt: skip
_PROCESS = (
    r"(?:\bcomm[:=]? ?\"|\bcomm:? |process \d+ \(|INFO: task |s! \[|traps: )([\w./-]+)"
    r"|(?<![\w.-])([\w.-]+)(?:\[\d+\]: segfault| invoked oom)"
)


class Pseudonyms:
    """One bundle's pseudonyms. They are counted, not hashed, so a guess cannot be confirmed."""

    def __init__(self, words: Iterable[str], secrets: Iterable[str]) -> None:
        self._words = set(words)
        self._redact = Redactor(secrets)
        self._known = dict[str, str]()
        self._numbers = defaultdict[str, dict[str, int]](dict)

    def add(self, kind: str, value: str) -> None:
        """Replace this value in any case, and with any separators."""
        if _key(value) and not _COMMON.fullmatch(value.strip()):
            self._known.setdefault(_key(value), kind)

    def learn(self, text: str) -> None:
        """Add the values that this text gives away."""
        for mac in re.findall(_MAC, re.sub(_UUID, "", text.lower())):
            self.add("mac", _mac_key(mac))
        for kind, pattern in _LABELLED:
            for value in re.findall(pattern, text, re.IGNORECASE):
                self.add(kind, value)
        for name in map("".join, re.findall(_PROCESS, text, re.IGNORECASE)):
            if not all(map(self._is_allowed, re.findall(WORD, name))):
                self.add("program", name)

    def fields(self, text: str) -> str:
        """For models and versions, which stay even if a machine is named after its model."""
        text = self._replace_known(text, {"serial", "mac"})
        self._words.update(re.findall(WORD, text.lower()))
        return text

    def log(self, text: str) -> str:
        """For the kernel and the installer, whose unknown words are drivers and packages."""
        text = _replace(_UUID, partial(self._name, "id"), self._redact(text))
        text = _replace(_IPV6, self._address, text)
        text = _replace(_MAC, lambda mac: self._name("mac", _mac_key(mac)), text)
        text = _replace(_IPV4, self._address, text)
        text = _replace(_EMAIL, partial(self._name, "user"), text)
        text = _replace(_DOMAIN, self._domain, text)
        text = self._replace_known(text, set(self._known.values()))
        return _replace(_RANDOM, partial(self._name, "id"), text)

    def prose(self, text: str) -> str:
        """For text that may quote the owner: only the allowed words stay."""
        return _replace(f"{_FRAME}|{WORD}", self._word, self.log(text))

    def _replace_known(self, text: str, kinds: set[str]) -> str:
        bare = _key(text)
        keys = [key for key, kind in self._known.items() if kind in kinds and key in bare]
        forms = (r"(?:[^\w\n<>]|_|\\x2d){0,2}".join(x) for x in sorted(keys, key=len, reverse=True))
        pattern = _ALONE.format("|".join(forms) or "(?!)")
        return _replace(pattern, partial(self._name, "name"), text)

    def _name(self, kind: str, value: str, key: str = "") -> str:
        key = key or _key(value)
        kind = self._known.get(key, kind)
        numbers = self._numbers[kind]
        return f"<{kind}-{numbers.setdefault(key, len(numbers) + 1)}>"

    def _address(self, text: str) -> str:
        for each in (text, text.removesuffix(":")):
            with suppress(ValueError):
                address = ip_address(each)
                if address.is_loopback or address.is_unspecified or each.startswith("255."):
                    return text
                kind = "ipv6" if isinstance(address, IPv6Address) else "ip"
                kind = f"link-local-{kind}" if address.is_link_local else kind
                return self._name(kind, each, str(address)) + text[len(each) :]
        return text

    def _domain(self, text: str) -> str:
        return text if _COMMON.fullmatch(text) else self._name("domain", text)

    def _word(self, word: str) -> str:
        return word if "/" in word or self._is_allowed(word) else self._name("word", word)

    def _is_allowed(self, word: str) -> bool:
        return word.lower() in self._words or bool(re.fullmatch(_HARMLESS, word, re.IGNORECASE))


def _replace(pattern: str, by: Callable[[str], str], text: str) -> str:
    """Replace the matches, except within earlier pseudonyms."""
    earlier = r"(?i)(<(?:link-local-)?(?:ipv6|ip|mac|id|serial|machine|user|domain|name|program|"
    return re.sub(rf"{earlier}application)-\d+>)|{pattern}", lambda x: x[1] or by(x[0]), text)


def _key(value: str) -> str:
    return re.sub(r"\\x2d|%3a|[\W_]", "", value.lower())


def _mac_key(mac: str) -> str:
    """A MAC's digits, without PXE's hardware type and UEFI's padding."""
    return re.sub(r"^01(.{12})$|^(.{12})0+$", r"\1\2", _key(mac))
