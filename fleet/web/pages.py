"""Lists and logs in pages: the header `Link` of each leads to the next one."""

from typing import Any

from fastapi import Request, Response


def link_next_page(request: Request, response: Response, **cursor: Any) -> None:
    """Say where the next page is: at the same address, from `cursor` on."""
    onward = request.url.include_query_params(**cursor)
    response.headers["Link"] = f'<{onward.path}?{onward.query}>; rel="next"'
