"""`python -m cli`, which ./muster calls."""

import atexit
import gc
import os

from cli.encoding import tolerate_locale

# Looking for rubbish among what is imported took a tenth of a short command's time, and as much
# again at its exit.
gc.set_threshold(400_000)
atexit.register(gc.freeze)
# Muster uses none, and the search reads the metadata of every installed package.
os.environ.setdefault("PYDANTIC_DISABLE_PLUGINS", "__all__")

from cli.main import main  # noqa: E402

if __name__ == "__main__":
    tolerate_locale()
    main()
