"""Get a public certificate with lego, by ACME's DNS-01 challenge."""

import os
import re
from datetime import datetime
from urllib.parse import quote_plus, urlsplit

from fleet.base.processes.children import run_child
from fleet.home.pki import public
from fleet.home.pki.authority import authority_of
from fleet.home.settings import Settings
from standalone.base import locks
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import SetupFailed
from standalone.base.failure_output import cause_in
from standalone.base.redaction import Redactor

# Providers of Debian's lego that need nothing but one token.
TOKEN_VARIABLES = {
    "desec": "DESEC_TOKEN",
    "digitalocean": "DO_AUTH_TOKEN",
    "duckdns": "DUCKDNS_TOKEN",
    "dynu": "DYNU_API_KEY",
    "ionos": "IONOS_API_KEY",
    "netlify": "NETLIFY_TOKEN",
    "njalla": "NJALLA_TOKEN",
}
# Before lego 4.10.1, Dynu's record for a name below the registered one goes to the wrong node.
_LIMITED = {"dynu": "With Dynu, Debian's lego gets certificates only for the registered name."}
_ASSIGNMENT = re.compile(r"([A-Z][A-Z0-9]*_[A-Z0-9_]+)=([^=].*)")
_INHERITED = re.compile(r"PATH|HOME|LEGO_\w+|SSL_CERT_\w+|(?i:(https?|no)_proxy)")
_LOG_NOISE = re.compile(r"^[\d/]{10} [\d:]{8} ((\[INFO\]|No key found|Saved key).*)?", re.MULTILINE)
_TIMEOUT_SECONDS = 900.0
# lego 4.9.1 waits 60 s for most providers' records, and later ones up to 15 minutes.
_PROPAGATION_SECONDS = 780
_OUTPUT_BYTES = 256 * 1024


async def renew(settings: Settings, now: datetime, patience: float = 0) -> bool:
    """Get a certificate for `domain` if none is there or it is due; returns whether it did.

    Raises SetupFailed, which is also recorded for the monitor, or DeadlineExceeded if another
    process runs lego for over `patience` seconds. The present certificate stays in both cases.
    """
    present = public.current(settings, now)
    if settings.domain is None or (present and now < present.renew_at):
        return False
    authority_of(settings).folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    failure = public.failure_file(settings)
    with locks.exclusively(failure.with_name(".lock"), what="lego's folder", timeout=patience):
        try:
            await _run(settings)
        except SetupFailed as error:
            atomic_write(failure, str(error), 0o600)
            raise
        failure.unlink(missing_ok=True)
    return True


def credentials(provider: str, token: str) -> dict[str, str]:
    """lego's variables for a token, or for `NAME=value` words. Raises SetupFailed. Pure."""
    words = token.split()
    assigned = [found for word in words if (found := _ASSIGNMENT.fullmatch(word))]
    if assigned and len(assigned) == len(words):
        return {found[1]: found[2].strip("\"'") for found in assigned}
    if len(words) == 1 and provider in TOKEN_VARIABLES:
        return {TOKEN_VARIABLES[provider]: words[0].strip("\"'")}
    raise SetupFailed(
        f"The setting dns_token does not fit the DNS provider {provider}.",
        remedy=f"Write it as NAME=value NAME=value; `lego dnshelp -c {provider}` lists the names. "
        f"A single token is enough for {', '.join(sorted(TOKEN_VARIABLES.keys() - _LIMITED))}.",
    )


def defaults(provider: str) -> dict[str, str]:
    """lego's variables that `dns_token` can override. Pure."""
    prefix = TOKEN_VARIABLES.get(provider, "").partition("_")[0]
    return {f"{prefix}_PROPAGATION_TIMEOUT": str(_PROPAGATION_SECONDS)} if prefix else {}


def _remedy(provider: str, output: str) -> str:
    remedy = "Check the settings domain, dns_provider and dns_token."
    if "time limit exceeded" in output:
        remedy = (
            "The DNS record did not appear in time. Check that the domain uses the name servers "
            f"of {provider}, and that this network lets DNS queries reach them."
        )
    return f"{remedy} {_LIMITED.get(provider, '')}".strip()


def _command(settings: Settings, provider: str) -> list[str]:
    """`run` also renews: it reuses the account, and unlike `renew` it needs no intact files."""
    return [
        "lego",
        f"--path={public.folder_of(settings)}",
        f"--domains={settings.domain}",
        f"--email={public.email_of(settings)}",
        f"--dns={provider}",
        *([f"--server={settings.acme_server}"] if settings.acme_server else []),
        *("--accept-tos", "--pem", *settings.lego_options, "run"),
    ]


async def _run(settings: Settings) -> None:
    if not (settings.dns_provider and settings.dns_token):
        raise SetupFailed(
            f"A certificate for {settings.domain} needs access to its DNS.",
            remedy="Set dns_provider and dns_token, or unset domain.",
        )
    if settings.domain == urlsplit(settings.api_url).hostname:
        raise SetupFailed(
            f"Machines call home to {settings.domain}, and would refuse a public certificate.",
            remedy="Set domain to another name than the one in public_url.",
        )
    provider = settings.dns_provider.lower()
    secrets = credentials(provider, settings.dns_token.get_secret_value())
    inherited = {name: value for name, value in os.environ.items() if _INHERITED.fullmatch(name)}
    try:
        ended = await run_child(
            _command(settings, provider),
            timeout=_TIMEOUT_SECONDS,
            limit=_OUTPUT_BYTES,
            environment=inherited | defaults(provider) | secrets,
        )
    except FileNotFoundError as error:
        raise SetupFailed(
            f"A certificate for {settings.domain} needs lego, which is not installed.",
            remedy="Install it: sudo apt-get install lego",
        ) from error
    if ended.exit_code:
        # lego quotes failed URLs, and some providers take the token in the query.
        redact = Redactor([*secrets.values(), *map(quote_plus, secrets.values())])
        output = _LOG_NOISE.sub("", redact(ended.stderr.decode(errors="replace")))
        raise SetupFailed(
            f"lego got no certificate for {settings.domain}: {ended.stopped or cause_in(output)}.",
            remedy=_remedy(provider, output),
        )
