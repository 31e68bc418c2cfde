"""Pagination with the `Link` header."""

from typing import Any

from fastapi import Request, Response


def link_next_page(request: Request, response: Response, **cursor: Any) -> None:
    """Set the `Link` header to this URL with the next page's `cursor`."""
    onward = request.url.include_query_params(**cursor)
    response.headers["Link"] = f'<{onward.path}?{onward.query}>; rel="next"'
