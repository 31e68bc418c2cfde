"""Wake-on-LAN for the laboratory: boot a stopped machine or PC when its magic packet arrives."""

import logging
import socket
import threading

from fleet.base.host.namespaces import open_datagram_socket
from fleet.home.settings import Settings
from fleet.machines.operations.power import magic_packet
from lab import machine, pc
from lab.addresses import lab_names
from lab.network import mac_address
from lab.pc_store import list_pcs
from lab.store import list_records
from standalone.base.errors import MusterError

log = logging.getLogger(__name__)

_PORT = 9
_MAX_PACKET = 1500


def start_listener(settings: Settings) -> None:
    """Listen on the laboratory's bridge until this process ends. Raises SetupFailed."""
    listener = open_datagram_socket(lab_names(settings.home).netns, "0.0.0.0", _PORT)
    threading.Thread(target=_serve, args=(settings, listener), name="wake", daemon=True).start()


def _serve(settings: Settings, listener: socket.socket) -> None:
    while True:
        packet = listener.recv(_MAX_PACKET)
        try:
            _wake(settings, packet)
        except (MusterError, OSError) as error:
            log.error("Wake-on-LAN failed: %s", error)


def _wake(settings: Settings, packet: bytes) -> None:
    for record in list_records(settings):
        if magic_packet(mac_address(record.number)) in packet:
            machine.boot(settings, record.name)
    for emulated in list_pcs(settings):
        if magic_packet(emulated.mac) in packet:
            pc.power_on(settings, emulated.name)
