"""How `./muster chat` and `./muster talk` verify the agent's certificate."""

import ssl
from pathlib import Path

from fleet.errors import SetupFailed
from fleet.pki.authority import authority_of
from fleet.settings import Settings


def own_ca_file(settings: Settings) -> Path | None:
    """The certificate of this host's CA, if it has one."""
    path = authority_of(settings).certificate
    return path if path.exists() else None


def tls_context(ca_file: Path | None) -> ssl.SSLContext:
    """Trust the system's CAs and the one in `ca_file`. Raises SetupFailed."""
    context = ssl.create_default_context()
    try:
        if ca_file:
            context.load_verify_locations(ca_file.expanduser())
    except OSError as error:
        raise SetupFailed(
            f"Cannot read a certificate from {ca_file}: {error.strerror}.",
            remedy="`./muster ca show` on the agent's host prints the path of the CA "
            "certificate to copy.",
        ) from error
    return context


def untrusted(url: str, error: BaseException | None) -> SetupFailed | None:
    """Explain `error` if a rejected certificate is among its causes."""
    while error and not isinstance(error, ssl.SSLCertVerificationError):
        error = error.__cause__ or error.__context__
    if error is None:
        return None
    return SetupFailed(
        f"The certificate of {url} is not trusted: {error.verify_message}.",
        remedy="Copy ca/ca.crt from Muster's home on the agent's host and pass it with --ca-file.",
    )
