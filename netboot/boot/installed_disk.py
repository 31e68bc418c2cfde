"""Boot the disk that Muster installed, whichever of a BIOS PC's disks that is.

A BIOS numbers its disks in its own order, and iPXE can boot a number but cannot read a disk. So the
installer writes a signature, derived from its boot grant, to the MBR of the approved disk. At every
later boot, iPXE runs a small program that looks for that signature and boots the disk that has it.
A second program only tells iPXE whether any disk has a boot sector.
"""

import hashlib
from typing import Annotated, Any

from fastapi import APIRouter, Path
from starlette.responses import Response

from netboot.boot.rendering import KEEP
from netboot.problems import documented

_SECTOR = 512
# iPXE loads the program at 0x7c00, where a boot sector belongs too. The search therefore runs from
# the second sector. It only reads, and returns to iPXE if no disk has the signature.
_ENTRY = bytes.fromhex("ea 007e 0000").ljust(_SECTOR, b"\0")  # jmp 0:0x7e00
_SEARCH = (
    "fb"  #                       sti
    "31c0 8ed8 8ec0"  #           ax = ds = es = 0
    "ba8000"  #                   dx = 0x80: head 0 of the first disk
    "b80102 bb007c b90100"  # read: ax, bx, cx = read one sector, to 0x7c00, from sector 1
    "52 cd13 5a"  #               push dx; int 0x13; pop dx
    "7210"  #                     jc next
    "66813e b87d {signature}"  #  cmp dword [0x7c00 + 440], signature
    "7505"  #                     jne next
    "ea 007c 0000"  #             jmp 0:0x7c00, with the disk's number in dl
    "42 80fa90 72db"  #     next: inc dx; cmp dl, 0x90; jb read
    "31c0 cb"  #                  ax = 0; retf
)
# iPXE takes any result but 0 for an error.
_ALL_EMPTY = bytes.fromhex(
    "fb 31c0 8ed8 8ec0"  #        sti; ax = ds = es = 0
    "ba8000"  #                   dx = 0x80: head 0 of the first disk
    "b80102 bb007e b90100"  # read: ax, bx, cx = read one sector, to 0x7e00, from sector 1
    "52 cd13 5a"  #               push dx; int 0x13; pop dx
    "7208"  #                     jc next
    "813e fe7f 55aa"  #           cmp word [0x7e00 + 510], 0xaa55
    "7409"  #                     je found
    "42 80fa90 72e3"  #     next: inc dx; cmp dl, 0x90; jb read
    "31c0 cb"  #                  ax = 0; retf
    "b80100 cb"  #         found: ax = 1; retf
).ljust(_SECTOR, b"\0")
_PROGRAM: dict[int | str, dict[str, Any]] = {
    200: {
        "description": "A network boot program for BIOS PCs.",
        "content": {"application/octet-stream": {"schema": {"type": "string", "format": "binary"}}},
    }
}

router = APIRouter(tags=["boot"])

Signature = Annotated[
    str,
    Path(
        pattern=r"^[0-9a-f]{8}$",
        description="The four bytes at offset 440 of the disk, in hexadecimal.",
        examples=["5eed1234"],
    ),
]


def signature_of(grant_id: str) -> str:
    """The disk signature of the installation under this boot grant, in hexadecimal."""
    return hashlib.sha256(grant_id.encode()).hexdigest()[:8]


@router.get(
    "/boot/disk/empty", response_class=Response, responses=documented(408, 413, 429, 500) | _PROGRAM
)
async def empty_disks_test() -> Response:
    """A program for iPXE that succeeds only if no disk has a boot sector. It writes nothing."""
    return Response(_ALL_EMPTY, media_type="application/octet-stream")


@router.get(
    "/boot/disk/{signature}",
    response_class=Response,
    responses=documented(408, 413, 422, 429, 500) | _PROGRAM,
)
async def disk_finder(signature: Signature) -> Response:
    """A program for iPXE that boots the disk with this MBR signature. It writes nothing."""
    program = _ENTRY + bytes.fromhex(_SEARCH.format(signature=signature))
    return Response(program, media_type="application/octet-stream", headers=KEEP)
