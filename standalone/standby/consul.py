"""Queries the standby's local Consul agent. No answer means no sign of life and no licence."""

from __future__ import annotations

import http.client
import json
from contextlib import closing, suppress
from http import HTTPStatus

from standalone.standby.decision import Licence
from standalone.standby.place import LICENCE_KEY, Order

_PORT, _SECONDS, _ALIVE = 8500, 10, 1


def hears(order: Order) -> bool:
    """Whether the control node is alive in the gossip, perhaps only to the other members."""
    status, body = _get(order, "/v1/agent/members")
    members = json.loads(body) if status == HTTPStatus.OK else None
    return any((each["Name"], each["Status"]) == (order.control, _ALIVE) for each in members or ())


def licence(order: Order) -> Licence:
    """Whether Consul licenses a takeover. The read is consistent, so it needs a quorum."""
    status, body = _get(order, f"/v1/kv/{LICENCE_KEY}?consistent&raw")
    if status not in {HTTPStatus.OK, HTTPStatus.NOT_FOUND}:
        return "no_majority"
    return "granted" if order.licence and body == order.licence.encode() else "withdrawn"


def _get(order: Order, path: str) -> tuple[int, bytes]:
    with (
        suppress(OSError, http.client.HTTPException),
        closing(http.client.HTTPConnection("127.0.0.1", _PORT, timeout=_SECONDS)) as connection,
    ):
        if order.consul_token:
            connection.request("GET", path, headers={"X-Consul-Token": order.consul_token})
            answer = connection.getresponse()
            return answer.status, answer.read()
    return 0, b""
