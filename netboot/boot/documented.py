"""The OpenAPI documentation of the boot routes."""

from typing import Any

SCRIPT: dict[int | str, dict[str, Any]] = {
    200: {
        "description": "An iPXE script. After any error it boots the local disk.",
        "content": {"text/plain": {"schema": {"type": "string"}}},
    }
}


def _query(name: str, text: str, example: str) -> dict[str, Any]:
    return {
        "name": name,
        "in": "query",
        "required": False,
        "description": text,
        "example": example,
        "schema": {"type": "string"},
    }


ASKED: dict[str, Any] = {
    "parameters": [
        _query("mac", "MAC address of the network card that boots.", "52:54:00:12:34:56"),
        _query("uuid", "SMBIOS UUID.", "7f0c2c0e-5a5a-4c1e-9a57-8f3d4c1b2a90"),
        _query("platform", "`pcbios` or `efi`.", "pcbios"),
        _query("buildarch", "Architecture of the iPXE build.", "i386"),
        _query("cpu64", "1 if the CPU supports 64 bits.", "1"),
        _query("linux", "Whether iPXE can start Linux: `untried`, `starts`, `refused`.", "starts"),
        _query("card", "Bus and PCI id of the network card.", "01:14:e4:16:39"),
        _query("manufacturer", "The PC's manufacturer.", "Dell Inc."),
        _query("product", "The PC's model.", "OptiPlex 760"),
        _query("serial", "The PC's serial number.", "4XK2J4J"),
    ]
}

GRUB_SCRIPT: dict[int | str, dict[str, Any]] = {
    200: SCRIPT[200] | {"description": "A GRUB script. After any error the local disk boots."}
}
GRUB_ASKED: dict[str, Any] = {
    "parameters": [
        *ASKED["parameters"][:2],
        _query("system", "What the disks hold: `none`, a single `linux`, or `other`.", "none"),
        _query("lockdown", "`y` if Secure Boot is on.", "y"),
    ]
}
