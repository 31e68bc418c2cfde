"""The transport of typed conversations. Clients read the answer from the hub, so it does no I/O."""

from pipecat.processors.filters.identity_filter import IdentityFilter
from pipecat.processors.frame_processor import FrameProcessor
from pipecat.transports.base_transport import BaseTransport


class TextTransport(BaseTransport):
    """Forwards every frame unchanged."""

    def __init__(self) -> None:
        super().__init__()
        self._input = IdentityFilter(enable_direct_mode=True)
        self._output = IdentityFilter(enable_direct_mode=True)

    def input(self) -> FrameProcessor:
        return self._input

    def output(self) -> FrameProcessor:
        return self._output
