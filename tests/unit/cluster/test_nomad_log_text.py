"""Cutting and cleaning a job's log."""

import unicodedata

from hypothesis import given, settings
from hypothesis import strategies as st

from clients.cluster.nomad_logs import tail_offsets
from clients.cluster.nomad_responses import printable


@settings(derandomize=True, deadline=None)
@given(st.lists(st.binary()), st.integers(1, 50))
def test_the_tail_spans_rotated_files(files: list[bytes], limit: int) -> None:
    offsets = tail_offsets({str(n): len(data) for n, data in enumerate(files)}, limit)
    read = b"".join(data[offsets[str(n)] :] for n, data in enumerate(files))
    assert b"".join(files)[-limit:] == read


@settings(derandomize=True, deadline=None)
@given(st.binary() | st.text().map(str.encode))
def test_a_log_cannot_control_the_terminal(data: bytes) -> None:
    assert {c for c in printable(data) if unicodedata.category(c) == "Cc"} <= {"\t", "\n"}
