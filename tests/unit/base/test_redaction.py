"""Secrets do not reach a sink."""

import time

import pytest
from hypothesis import given
from hypothesis import strategies as st

from standalone.base.redaction import MASK, Redactor


@pytest.mark.parametrize(
    ("text", "gone"),
    [
        ("Authorization: Bearer abcdefghijklmnop", "abcdefghijklmnop"),
        ('{"password": "hunter2 with space"}', "hunter2"),
        ("Authorization: Basic YWRtaW46aHVudGVyMg==", "YWRtaW46"),
        ("A temporary password is provided for this session: qb2Pugv", "qb2Pugv"),
        ("db_password=hunter2", "hunter2"),
        ("mysql -pSECRET", "SECRET"),
        ("mariadb-dump -u root -p'two words' wiki", "words"),
        ("sshpass -p SECRET ssh nas", "SECRET"),
        ("curl -u anna:SECRET", "SECRET"),
        ("curl -fsS --user 'anna:two words' https://nas.example/", "words"),
        ("echo anna:SECRET | chpasswd", "SECRET"),
        ("""sh -c 'echo "anna:two words" | sudo chpasswd'""", "words"),
        ("token: s3cr3t-value", "s3cr3t-value"),
        ("postgresql://muster:hunter2@127.0.0.1/x", "hunter2"),
        (
            "-----BEGIN OPENSSH PRIVATE KEY-----\nb3Blbn\n-----END OPENSSH PRIVATE KEY-----",
            "b3Blbn",
        ),
        ("-----BEGIN RSA PRIVATE KEY-----\nb3Blbn cut", "b3Blbn"),
    ],
)
def test_what_looks_secret_is_masked(text: str, gone: str) -> None:
    """Common shapes of a secret are masked even when the value is not known."""
    masked = Redactor()(text)
    assert gone not in masked
    assert MASK in masked


@pytest.mark.parametrize("value", [MASK, "[hunter2]", "hunter[2]", "[hunter]2"])
def test_a_value_with_brackets_becomes_one_mask(value: str) -> None:
    assert f"[password: {MASK}]" == Redactor()(f"[password: {value}]")


@pytest.mark.parametrize(
    "text",
    [
        r"password: \[redacted\]",
        "no secret here",
        "ok: [lab-1] => changed",
        "password: null",
        "the token was revoked",
        "Basic authentication enabled",
        "Using basic configuration.",
        "Bearer authentication failed",
    ],
)
def test_plain_text_stays(text: str) -> None:
    """Ordinary lines come back as they were."""
    assert text == Redactor()(text)


@given(
    st.text("abcdefXYZ0123456789!@#%^*", min_size=4, max_size=40),
    st.text(max_size=30),
    st.text(max_size=30),
)
def test_known_values_never_pass(secret: str, before: str, after: str) -> None:
    """A known secret is gone wherever it stands."""
    assert secret not in Redactor([secret])(f"{before}{secret}{after}").replace(MASK, "")


def test_each_line_of_a_known_secret_is_masked() -> None:
    """A key of several lines is masked also when a log shows it line by line."""
    assert MASK == Redactor(["line-one\nline-two"])("line-two")


@pytest.mark.parametrize(
    "part",
    [
        "x",
        "password",
        "password=",
        "password='",
        'password="',
        "token: ",
        "a.-_",
        "://a:",
        "Bearer ",
        "-----BEGIN ",
        "-----BEGIN A PRIVATE KEY-----",
        "secret\\",
        " ",
        "\n",
        '"',
    ],
)
def test_a_hostile_text_takes_linear_time(part: str) -> None:
    """Whatever a machine prints a hundred thousand times, it is redacted within a second."""
    text = part * (200_000 // len(part))
    begun = time.process_time()
    Redactor(["a-known-secret"])(text)
    assert time.process_time() - begun < 1.0


def test_the_command_that_renews_a_token_stays_readable():
    remedy = "Make a new token: muster machine token lab-1"
    assert remedy == Redactor()(remedy)
    assert "token: [redacted]" == Redactor()("token: muster")


@pytest.mark.parametrize(
    "text",
    [
        "mysql -u root -p wiki",
        "mysql --port=3306; mkdir -pv /srv",
        "mysqladmin ping -p$$MYSQL_ROOT_PASSWORD",
        "curl -s https://nas.example/ | docker run -u 1000:1000 jq",
        "echo a:b; reboot; echo | chpasswd",
    ],
)
def test_arguments_that_are_no_passwords_stay(text: str) -> None:
    assert text == Redactor()(text)
