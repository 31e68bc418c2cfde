"""The secrets of applications are masked in Muster's own texts, which stay readable."""

import pytest

from agent_app.storage.secrets import AgentRedactor
from fleet.applications import job_secrets, known_secrets, records
from fleet.applications.compose.application import Application
from fleet.applications.job_files import JobFile
from fleet.cluster.jobs.variables import is_secret_name
from fleet.home.settings import Settings


def deploy(settings: Settings, *secrets: str) -> None:
    made = Application(name="wiki", config={"services": {}})
    file = JobFile(text="", application=made, hidden=secrets)
    records.write(settings.home, records.Record(present=records.Version(file=file)))
    job_secrets.keep(settings.home, "wiki", file.secrets())


@pytest.mark.parametrize(
    ("secret", "text", "shown"),
    [
        ("hunter2", "mysql -phunter2", "mysql -p[redacted]"),
        ('a"b,c d', '{"pw": "a\\"b,c d"}', '{"pw": "[redacted]"}'),
        ("root", "chroot refused root", "chroot refused [redacted]"),
        ("wiki", "wiki is down", "wiki is down"),
        ("password", "password: other", "password: [redacted]"),
    ],
)
def test_a_redactor_learns_of_a_later_deployment(settings, secret, text, shown):
    redact = known_secrets.redactor(settings)
    deploy(settings, secret)
    assert shown == redact(text)


def test_a_damaged_file_neither_shows_a_secret_nor_hides_the_error(settings):
    deploy(settings, "hunter2")
    [file] = (settings.home / "jobs" / "secrets").iterdir()
    file.write_text("{")
    assert "refused [redacted]" == known_secrets.redactor(settings)("refused hunter2")


def test_the_agent_masks_them_too_but_keeps_plain_words(settings):
    redact = AgentRedactor(settings)
    deploy(settings, "hunter2", "nextcloud")
    redact.refresh()
    assert "nextcloud refused [redacted]" == redact("nextcloud refused hunter2")


def test_a_salt_is_a_secret():
    assert [True, True, False] == [is_secret_name(name) for name in ("SALT", "A_SALT", "BASALT")]
