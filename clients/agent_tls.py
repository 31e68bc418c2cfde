"""How `./muster chat` and `./muster talk` verify the agent's certificate."""

import ssl
from pathlib import Path

from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed


def own_ca_file(settings: Settings) -> Path | None:
    """The certificate of this host's CA, if it has one."""
    path = settings.home / "ca/ca.crt"  # `authority_of` would load cryptography
    return path if path.exists() else None


def tls_context(ca_file: Path | None) -> ssl.SSLContext:
    """Trust the system's CAs and the one in `ca_file`. Raises SetupFailed."""
    context = ssl.create_default_context()
    try:
        if ca_file:
            context.load_verify_locations(ca_file)
    except OSError as error:
        is_unreadable = not isinstance(error, ssl.SSLError)
        cause = error.strerror if is_unreadable else "it is not a PEM certificate in ASCII or UTF-8"
        raise SetupFailed(
            f"Cannot read a certificate from {ca_file}: {cause}.",
            remedy="`./muster ca show` on the agent's host prints the path of the CA "
            "certificate to copy.",
        ) from error
    return context


def untrusted(url: str, error: BaseException | None) -> SetupFailed | None:
    """Explain `error` if a rejected certificate is among its causes."""
    while error is not None and not isinstance(error, ssl.SSLCertVerificationError):
        error = error.__cause__ or error.__context__
    if error is None:
        return None
    return SetupFailed(
        f"The certificate of {url} is not trusted: {error.verify_message}.",
        remedy="Copy ca/ca.crt from Muster's home on the agent's host and pass it with --ca-file.",
    )
