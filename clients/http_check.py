"""HTTP health check for servers on this host."""

from functools import cache

import httpx

_REQUEST_SECONDS = 2.0


def answers(url: str, timeout: float = _REQUEST_SECONDS) -> bool:
    """Whether a GET of this URL succeeds within the timeout."""
    try:
        return local_client().get(url, timeout=timeout).is_success
    except httpx.HTTPError:
        return False


@cache
def local_client() -> httpx.Client:
    """Return a shared, proxy-free client; each new client would reload all CA certificates."""
    return httpx.Client(trust_env=False)
