"""The public certificate for the setting `domain`, as `clients/lego.py` leaves it in `ca/acme/`."""

import hashlib
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives.serialization import load_pem_private_key

from fleet.home.pki.authority import authority_of
from fleet.home.settings import Settings


@dataclass(frozen=True)
class PublicCertificate:
    """`file` holds the chain and the key. Renewal is due after two thirds of the lifetime."""

    file: Path
    renew_at: datetime


def for_host(settings: Settings, host: str) -> Settings:
    """The settings for another name's certificate, from the same ACME account."""
    return settings.model_copy(update={"domain": host, "acme_email": email_of(settings)})


def email_of(settings: Settings) -> str:
    return settings.acme_email or f"hostmaster@{settings.domain}"


def folder_of(settings: Settings) -> Path:
    """lego's folder. Each ACME server has its own, so that a staging certificate is not kept."""
    server = hashlib.sha256((settings.acme_server or "").encode()).hexdigest()[:8]
    return authority_of(settings).folder / "acme" / server


def current(settings: Settings, now: datetime) -> PublicCertificate | None:
    """The domain's certificate, unless it is missing, incomplete or expired."""
    if settings.domain is None:
        return None
    file = folder_of(settings) / "certificates" / f"{settings.domain}.pem"
    try:
        content = file.read_bytes()
        certificate = x509.load_pem_x509_certificate(content)
        load_pem_private_key(content, password=None)
    except OSError, ValueError:
        return None
    begins, ends = certificate.not_valid_before_utc, certificate.not_valid_after_utc
    return PublicCertificate(file, ends - (ends - begins) / 3) if now < ends else None


def failure_file(settings: Settings) -> Path:
    return folder_of(settings) / f"{settings.domain}.failure"


def last_failure(settings: Settings) -> str:
    """Why the latest request for the certificate failed; empty if it did not."""
    try:
        return failure_file(settings).read_text(encoding="utf-8") if settings.domain else ""
    except FileNotFoundError:
        return ""
