"""Uses `code_runner` and `vision` on a control node, and prints the results as JSON.

Tests run this file's text there with Muster's Python, confined as the agent is.
"""

import asyncio
import io
import json
import sys

from PIL import Image, ImageDraw, ImageFont

from agent_app.records import Caller
from agent_app.sandbox.workspaces import Workspace
from agent_app.tools import code_runner, vision
from fleet.home.settings import Settings, load_settings

EXPECTED = {"code_runner": "42\n", "vision": "Kernel panic"}


async def use_tools(settings: Settings) -> dict[str, str]:
    caller = Caller(conversation="sandbox-test", turn="t", requester="local")
    image, png = Image.new("RGB", (600, 100), "white"), io.BytesIO()
    ImageDraw.Draw(image).text((20, 20), "Kernel panic", "black", ImageFont.load_default(40))
    image.save(png, "PNG")
    Workspace(settings, caller.conversation).write("screen.png", png.getvalue())
    (runner,), (reader,) = code_runner.make_tools(settings), vision.make_tools(settings)
    ran = await runner.run({"language": "python", "code": "print(6 * 7)"}, caller)
    read = await reader.run({"picture": "screen.png", "mode": "text"}, caller)
    return {"code_runner": ran.data["stdout"], "vision": read.data["answer"]}


if __name__ == "__main__":
    sys.stdout.write(json.dumps(asyncio.run(use_tools(load_settings()))))
