"""`up` names what this computer lacks before it starts anything."""

from types import SimpleNamespace

import pytest

from runtime.up.session import _install_packages
from standalone.base.errors import SetupFailed


@pytest.mark.parametrize("first", ["openssh-client", "gpg", "bubblewrap"])
def test_missing_packages_are_named_once(first, settings, monkeypatch):
    absent, said = [first, "tesseract-ocr", "xorriso", "restic"], []
    monkeypatch.setattr("os.geteuid", lambda: 1000)
    monkeypatch.setattr("shutil.which", lambda name: name)
    monkeypatch.setattr(
        "runtime.packages.missing_packages", lambda w: [n for n in w if n in absent]
    )
    session = SimpleNamespace(settings=settings.model_copy(update={"lan": True}), laboratory=None)
    try:
        _install_packages(session, SimpleNamespace(say=lambda text, *_: said.append(text)))
    except SetupFailed as error:
        said.append(str(error))
    [message] = said
    assert message.endswith(f"apt-get install {' '.join(absent)}")
