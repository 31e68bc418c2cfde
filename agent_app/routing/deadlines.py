"""How long to wait for an expert's first token. Pure; times are on one monotonic clock.

An old PC reads a prompt for minutes. llama.cpp reports progress only after each batch, by default
of 2,048 tokens, and other servers report none, so passed health checks count as signs of life too.
"""

from dataclasses import dataclass

STALL_SECONDS = 300.0
"""The longest wait without progress for a server that passes its health checks."""


@dataclass(frozen=True)
class Signs:
    """A request's signs of life: when it was sent, when its server last reported progress (None if
    never), and for how many seconds the server has not passed a health check (0 if it does now).
    The wait for a slot or a prefix, until `sent_at`, is no stall. `pause` is how long the
    server's measured rates let it be silent. If it `is_replaceable`, a longer silence is a stall.
    """

    asked_at: float
    progress_at: float | None
    unhealthy_for: float
    sent_at: float = 0.0
    pause: float = 0.0
    is_replaceable: bool = False

    def give_up_at(
        self, now: float, timeout: float, longest_silence: float = STALL_SECONDS
    ) -> float:
        """When the request fails: `timeout` after the last sign of life, or after a stall.

        A server that has reported no progress at all stalls after `longest_silence`.
        """
        worked_at, timeout = self.progress_at or self.asked_at, max(timeout, self.pause)
        longest = longest_silence if self.progress_at is None else STALL_SECONDS
        stall = timeout if self.is_replaceable else max(timeout, longest)
        alive_at = max(worked_at, now - self.unhealthy_for)
        return min(alive_at + timeout, max(worked_at, self.sent_at) + stall)

    def hedge_at(self, delay: float, timeout: float) -> float:
        """When to ask the next expert too. Progress of a healthy server postpones that."""
        if self.progress_at is None or self.unhealthy_for:
            return self.asked_at + delay
        return self.progress_at + max(timeout, self.pause)

    def holds_place(self, now: float, timeout: float) -> bool:
        """Whether the request counts towards the limit of parallel requests. Overdue ones that
        never reported progress do not, or hung servers would keep a working one from being asked.
        """
        return self.progress_at is not None or now < self.asked_at + timeout
