"""The agent passes the API's stick on to the browser."""

import asyncio
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from types import SimpleNamespace

from agent_app.web.api import adding
from fleet.home.settings import Settings


def test_the_image_arrives_whole_and_in_pieces(tmp_path: Path) -> None:
    """A file server is the fake API: the real one needs Debian's boot files."""
    image = bytes(range(256)) * 4096
    (tmp_path / "api/v1").mkdir(parents=True)
    (tmp_path / "api/v1/stick").write_bytes(image)

    async def download(port: int) -> tuple[str, list[bytes]]:
        services = SimpleNamespace(settings=Settings(home=tmp_path, api_port=port))
        response = await adding.stick(services)
        return response.headers["Content-Length"], [each async for each in response.body_iterator]

    handler = partial(SimpleHTTPRequestHandler, directory=tmp_path)
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as fake_api:
        thread = Thread(target=fake_api.serve_forever)
        thread.start()
        try:
            length, chunks = asyncio.run(download(fake_api.server_port))
        finally:
            fake_api.shutdown()
            thread.join()
    assert (str(len(image)), image) == (length, b"".join(chunks))
    assert len(chunks) > 1
