"""Downloads a calendar from an ICS address or over CalDAV (RFC 4791). It never writes."""

import ssl
from collections.abc import Iterator
from contextlib import suppress
from datetime import UTC
from http import HTTPStatus
from typing import NamedTuple
from xml.etree import ElementTree as ET

import httpx

from clients.calendars.records import FUTURE, MOST_BYTES, PAST, Fault, Source, Unreadable

_SECONDS, _MOST_REDIRECTS = 20.0, 5
_NAMES = {"d": "DAV:", "c": "urn:ietf:params:xml:ns:caldav"}
_XMLNS = " ".join(f'xmlns:{prefix}="{name}"' for prefix, name in _NAMES.items())
_PROPERTIES = f"""<d:propfind {_XMLNS}><d:prop>
<d:resourcetype/><d:displayname/><d:current-user-principal/><c:calendar-home-set/>
<c:supported-calendar-component-set/></d:prop></d:propfind>"""
_QUERY = f"""<c:calendar-query {_XMLNS}><d:prop><c:calendar-data/></d:prop><c:filter>
<c:comp-filter name="VCALENDAR"><c:comp-filter name="VEVENT">{{range}}</c:comp-filter>
</c:comp-filter></c:filter></c:calendar-query>"""
_FAULTS: dict[int, Fault] = {
    HTTPStatus.UNAUTHORIZED: Fault.PASSWORD,
    HTTPStatus.FORBIDDEN: Fault.PASSWORD,
    HTTPStatus.NOT_FOUND: Fault.GONE,
    HTTPStatus.GONE: Fault.GONE,
    HTTPStatus.TOO_MANY_REQUESTS: Fault.SERVER,
}


class Download(NamedTuple):
    """The calendar's own address, and its iCalendar text."""

    url: str
    text: str


class _Answer(NamedTuple):
    url: httpx.URL
    status: int
    body: bytes
    charset: str | None

    @property
    def fault(self) -> Fault:
        is_down = self.status >= HTTPStatus.INTERNAL_SERVER_ERROR
        return _FAULTS.get(self.status, Fault.SERVER if is_down else Fault.NO_CALENDAR)


def download(source: Source) -> Download:
    """Download a calendar. Raises Unreadable."""
    # The system's CAs, so that a server with the household's own certificate can be trusted.
    with httpx.Client(
        timeout=_SECONDS, verify=ssl.create_default_context(), trust_env=False
    ) as http:
        try:
            return _Server(http, source).download()
        except httpx.TimeoutException:
            raise Unreadable(Fault.SILENT) from None
        except httpx.InvalidURL, httpx.UnsupportedProtocol, UnicodeError:
            raise Unreadable(Fault.ADDRESS) from None
        except httpx.HTTPError as error:
            is_untrusted = "CERTIFICATE_VERIFY_FAILED" in str(error)
            raise Unreadable(Fault.CERTIFICATE if is_untrusted else Fault.UNREACHABLE) from None


def decoded(body: bytes, charset: str | None = None) -> str:
    """UTF-8 or UTF-16, else the declared encoding, else Windows' Western one. Pure."""
    if body[:2] in {b"\xff\xfe", b"\xfe\xff"}:
        return body.decode("utf-16", "replace")
    # Some programs fold a line in the middle of a character.
    for fold in (b"\r\n ", b"\r\n\t", b"\n ", b"\n\t"):
        body = body.replace(fold, b"")
    lines = body.removeprefix(b"\xef\xbb\xbf").split(b"\n")
    return "\n".join(_decoded_line(line, charset or "cp1252") for line in lines)


def _decoded_line(line: bytes, charset: str) -> str:
    for encoding in ("utf-8", charset):
        with suppress(UnicodeError, LookupError):
            return line.decode(encoding)
    return line.decode("cp1252", "replace")


class _Server:
    def __init__(self, http: httpx.Client, source: Source) -> None:
        self._http, self._source = http, source
        # These get the password: the address's host, and those that it names for the account.
        self._hosts = {httpx.URL(source.url).host}

    def download(self) -> Download:
        """Download the calendar by CalDAV or as an ICS file.

        A CalDAV calendar that needs a password is asked only for the relevant events.
        """
        url, has_user = httpx.URL(self._source.url), bool(self._source.user)
        first = self._properties(url) if has_user else None
        if first and any(map(_is_calendar, _responses(first))):
            return self._events_of(first.url)
        answer = self._ask("GET", url)
        text = decoded(answer.body, answer.charset)
        if answer.status == HTTPStatus.OK and text.lstrip()[:15].upper() == "BEGIN:VCALENDAR":
            return Download(self._source.url, text)
        first = first or self._properties(url)
        if not _responses(first) and has_user and url.path == "/":
            first = self._properties(url.join("/.well-known/caldav"))
        if not _responses(first):
            raise Unreadable(first.fault if first.fault is Fault.PASSWORD else answer.fault)
        return self._events_of(self._calendar_in(first))

    def _calendar_in(self, answer: _Answer) -> httpx.URL:
        """The account's only calendar, or the one of the source's name."""
        if any(map(_is_calendar, _responses(answer))):
            return answer.url
        url = answer.url
        for link in ("d:current-user-principal", "c:calendar-home-set"):
            hrefs = (each.findtext(f".//{link}/d:href", "", _NAMES) for each in _responses(answer))
            if href := next(filter(None, hrefs), None):
                url = self._named_by(answer, _followed(answer.url, href))
                answer = self._properties(url)
        found = [*_calendars(listing := self._properties(url, depth=1))]
        named = [each for each in found if each[0].casefold() == self._source.name.casefold()]
        if len(meant := named or found) == 1:
            return self._named_by(listing, meant[0][1])
        names = tuple(sorted(name for name, _ in found))
        raise Unreadable(Fault.SEVERAL if names else Fault.NO_CALENDAR, names)

    def _named_by(self, answer: _Answer, url: httpx.URL) -> httpx.URL:
        if answer.url.host in self._hosts:
            self._hosts.add(url.host)
        return url

    def _events_of(self, url: httpx.URL) -> Download:
        now = self._source.now.astimezone(UTC)
        span = f'start="{now - PAST:%Y%m%dT%H%M%SZ}" end="{now + FUTURE:%Y%m%dT%H%M%SZ}"'
        # A server may fail to filter by time because of one odd series.
        for limit in (f"<c:time-range {span}/>", ""):
            answer = self._ask("REPORT", url, _QUERY.format(range=limit), depth=1)
            if (tree := _tree(answer)) is not None:
                texts = (each.text or "" for each in tree.iterfind(".//c:calendar-data", _NAMES))
                own = str(url) if url.host in self._hosts else self._source.url
                return Download(own, "\n".join(texts))
        raise Unreadable(answer.fault)

    def _properties(self, url: httpx.URL, depth: int = 0) -> _Answer:
        return self._ask("PROPFIND", url, _PROPERTIES, depth)

    def _ask(self, method: str, url: httpx.URL, body: str = "", depth: int = 0) -> _Answer:
        """Send a request and follow redirects, without sending the password to a new host.

        httpx's own redirect handling would change the method to GET.
        """
        source = self._source
        headers = {"Depth": str(depth), "Content-Type": "application/xml"} if body else {}
        for _ in range(_MOST_REDIRECTS + 1):
            is_known = source.user and url.host in self._hosts
            auth = (source.user, source.password) if is_known else None
            with self._http.stream(method, url, content=body, headers=headers, auth=auth) as got:
                if not got.has_redirect_location:
                    return _Answer(url, got.status_code, _body(got), got.charset_encoding)
                url = _followed(url, got.headers["location"])
        raise Unreadable(Fault.NO_CALENDAR)


def _followed(url: httpx.URL, link: str) -> httpx.URL:
    target = url.join(link.strip())
    if url.scheme == "https" and target.scheme != "https":
        raise Unreadable(Fault.INSECURE)
    return target


def _body(response: httpx.Response) -> bytes:
    body = bytearray()
    for piece in response.iter_bytes():
        body += piece
        if len(body) > MOST_BYTES:
            raise Unreadable(Fault.TOO_LARGE)
    return bytes(body)


def _tree(answer: _Answer) -> ET.Element | None:
    if answer.status == HTTPStatus.MULTI_STATUS:
        with suppress(ET.ParseError):
            return ET.fromstring(answer.body)  # noqa: S314 - Expat limits entities, and loads none
    return None


def _responses(answer: _Answer) -> list[ET.Element]:
    return [] if (tree := _tree(answer)) is None else tree.findall("d:response", _NAMES)


def _is_calendar(response: ET.Element) -> bool:
    """Whether it is a collection that may hold events, unlike a list of tasks."""
    kinds = {each.get("name") for each in response.iterfind(".//c:comp", _NAMES)}
    is_calendar = response.find(".//d:resourcetype/c:calendar", _NAMES) is not None
    return is_calendar and (not kinds or "VEVENT" in kinds)


def _calendars(listing: _Answer) -> Iterator[tuple[str, httpx.URL]]:
    for each in filter(_is_calendar, _responses(listing)):
        url = _followed(listing.url, each.findtext("d:href", "", _NAMES))
        name = each.findtext(".//d:displayname", "", _NAMES).strip()
        yield name or url.path.rstrip("/").rpartition("/")[2], url
