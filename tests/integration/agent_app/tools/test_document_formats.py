"""Scans, photos, forms, Word files and mails give their text, page by page."""

import asyncio
import io
import zipfile
from email.message import EmailMessage
from pathlib import Path

import docx
import pytest
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls
from PIL import ExifTags, Image, ImageChops, ImageDraw, ImageFont
from pypdf import PdfWriter
from pypdf.generic import DictionaryObject, NameObject, RectangleObject, TextStringObject

from agent_app.documents import isolation
from agent_app.documents.parsers import ocr
from agent_app.documents.parsers.pages import Unreadable
from agent_app.documents.reading import Document, read_file
from agent_app.errors import ToolRefused
from tests.support.documents import pdf, shown

LETTER = "Stadtwerke Grünau\nYour bill comes to 184.50 EUR."
BILL = """\
Die Gebühr für März beträgt 184,50 Euro.
Please pay the amount by 31 January.
Mit freundlichen Grüßen"""
# Installed with poppler-utils, through fontconfig.
FONT = "DejaVuSans.ttf"


@pytest.fixture(autouse=True)
def only_in_the_sandbox(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(isolation, "run_child", None)


def read(name: str, data: bytes) -> Document:
    return asyncio.run(read_file(name, data, None))


def paper() -> Image.Image:
    image = Image.new("L", (1700, 500), "white")
    ImageDraw.Draw(image).text((90, 90), BILL, font=ImageFont.truetype(FONT, 40), spacing=25)
    return image


def saved(image: Image.Image, form: str, **options: object) -> bytes:
    image.save(file := io.BytesIO(), form, **options)
    return file.getvalue()


def written(writer: PdfWriter) -> bytes:
    writer.write(file := io.BytesIO())
    return file.getvalue()


def test_a_photo_with_a_shadow_is_turned_by_its_exif() -> None:
    shadow = Image.linear_gradient("L").rotate(90).resize(paper().size).point(lambda v: 90 + v // 2)
    (exif := Image.Exif())[ExifTags.Base.Orientation] = 6
    photo = ImageChops.multiply(paper(), shadow).transpose(Image.Transpose.ROTATE_90)
    found = read("IMG_1.JPG", saved(photo, "JPEG", exif=exif))
    assert ((BILL,), {1}) == (found.pages, found.recognised)


def test_a_scan_among_pages_of_text_is_read_even_upside_down() -> None:
    writer = PdfWriter(io.BytesIO(pdf(shown(LETTER))))
    writer.append(io.BytesIO(saved(paper().rotate(180), "PDF")))
    found = read("a.pdf", written(writer))
    assert (LETTER, {2}) == (found.pages[0], found.recognised)
    assert BILL.split() == found.pages[1].split()


@pytest.mark.parametrize("variable", ["PATH", "TESSDATA_PREFIX"])
def test_missing_ocr_or_german_data_is_reported(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, variable: str
) -> None:
    english = next(Path("/usr/share/tesseract-ocr").glob("*/tessdata/eng.traineddata"))
    (tmp_path / english.name).symlink_to(english)
    monkeypatch.setattr(ocr, "_ENVIRONMENT", ocr._ENVIRONMENT | {variable: str(tmp_path)})
    with pytest.raises(Unreadable, match="no-ocr"):
        ocr.recognise(saved(paper(), "PNG"))


def test_a_form_gives_its_values_with_the_printed_labels() -> None:
    printed = b"BT /F 10 Tf 20 700 Td (Monthly fee:) Tj ET BT /F 10 Tf 120 650 Td (Swimming) Tj ET"
    writer = PdfWriter(clone_from=io.BytesIO(pdf(printed)))
    for y, field in [
        (700, {"/FT": "/Tx", "/T": "Text1", "/V": "27 €"}),
        (650, {"/FT": "/Btn", "/T": "Box1", "/AS": "/Yes"}),
        (600, {"/FT": "/Btn", "/T": "Box2", "/TU": "Tennis", "/AS": "/Off"}),
        (550, {"/FT": "/Tx", "/T": "Member", "/V": "Jörg"}),
        (500, {"/FT": "/Tx", "/T": "Remarks"}),
    ]:
        widget = DictionaryObject({NameObject("/Rect"): RectangleObject((100, y - 3, 115, y + 12))})
        for key, value in {"/Subtype": "/Widget", **field}.items():
            widget[NameObject(key)] = (NameObject if value[0] == "/" else TextStringObject)(value)
        writer.add_annotation(0, widget)
    expected = ["Monthly fee: 27 €", "[x] Swimming", "[ ] Tennis", "Member: Jörg"]
    assert expected == read("form.pdf", written(writer)).pages[0].splitlines()[2:]


def placed(*pieces: tuple[int, int, str]) -> bytes:
    """A PDF that draws these texts in this order, each at its x and y."""
    drawn = (b"BT /F 10 Tf %d %d Td (%s) Tj ET " % (x, y, text.encode()) for x, y, text in pieces)
    return pdf(b"".join(drawn))


def test_amounts_that_are_drawn_last_stand_beside_their_labels() -> None:
    labels = (20, 700, "Water"), (20, 680, "Sewage"), (20, 660, "Total"), (20, 640, "Thank you.")
    amounts = (400, 660, "36.00"), (400, 680, "18.00"), (400, 700, "18.00")
    expected = "Water | 18.00\nSewage | 18.00\nTotal | 36.00\nThank you."
    assert (expected,) == read("a.pdf", placed(*labels, *amounts)).pages


def test_two_columns_of_prose_are_not_interleaved() -> None:
    left = ["Cover", "We pay for a stolen bicycle up to", "1,250 euros."]
    right = ["Notice", "You may end this policy until", "31 March 2027."]
    columns = ((20, left), (320, right))
    pieces = [(x, 700 - 14 * n, line) for x, lines in columns for n, line in enumerate(lines)]
    assert left + right == read("a.pdf", placed(*pieces)).pages[0].splitlines()


def test_ligatures_become_letters() -> None:
    assert ("Office: five flats, 96 m²",) == read("a", "Oﬃce: ﬁve ﬂats, 96 m²".encode()).pages


@pytest.mark.parametrize("encoding", ["cp1252", "iso8859-15", "cp858", "mac-roman"])
def test_a_spreadsheet_of_windows_dos_or_a_mac_keeps_its_umlauts(encoding: str) -> None:
    table = "Datum;Händler;Betrag\n02.01.2027;Bäckerei Süß;4,80 €\n05.01.2027;Getränke Groß;31,20 €"
    assert (table,) == read("a.csv", table.encode(encoding)).pages


@pytest.mark.parametrize(
    ("charset", "encoding"),
    [("iso-8859-1", "cp1252"), ("us-ascii", "utf-8"), ("unknown-8bit", "cp1252"), ("", "cp1252")],
)
def test_a_mail_that_misnames_its_charset_is_read(charset: str, encoding: str) -> None:
    body = "Die Gebühr für März beträgt 27 €."
    mail = f'Content-Type: text/plain; charset="{charset}"\n\n{body}'
    assert (body,) == read("a.eml", mail.encode(encoding)).pages


@pytest.mark.parametrize("line_end", [b"\r", b" \r\n"])
def test_a_date_that_a_mail_wraps_stays_whole(line_end: bytes) -> None:
    mail = b"Content-Transfer-Encoding: quoted-printable\n\n8 February 20=\n27, 15:10\n"
    assert ("8 February 2027, 15:10",) == read("a.eml", mail.replace(b"\n", line_end)).pages


def test_a_word_file_gives_tables_letterhead_and_changes_by_page() -> None:
    document = docx.Document()
    document.sections[0].header.paragraphs[0].text = "Hausverwaltung Grünau"
    changed = (
        "<w:del><w:r><w:delText>11</w:delText></w:r></w:del><w:ins><w:r><w:t>12</w:t></w:r></w:ins>"
    )
    document.add_paragraph("Water off: January ")._p.extend(
        parse_xml(f"<w:p {nsdecls('w')}>{changed}</w:p>")
    )
    document.add_page_break()
    cells = document.add_table(1, 2).rows[0].cells
    cells[0].text, cells[1].text = "Rent", "840 €"
    document.save(file := io.BytesIO())
    expected = ("Hausverwaltung Grünau\nWater off: January 12", "Rent | 840 €")
    assert expected == read("a.docx", file.getvalue()).pages


def test_another_archive_is_refused() -> None:
    with zipfile.ZipFile(file := io.BytesIO(), "w") as archive:
        archive.writestr("content.xml", "<a/>")
    with pytest.raises(ToolRefused, match="Export it as a PDF"):
        read("a.odt", file.getvalue())


@pytest.mark.parametrize(
    ("body", "subtype", "encoding"),
    [
        ("Gebühr | 27 €", "plain", "quoted-printable"),
        ("<style>p{}</style><table><tr><td>Geb&uuml;hr<td><b>27</b>\n€</table>", "html", "base64"),
    ],
)
def test_a_mail_is_decoded_and_its_attachments_follow(
    body: str, subtype: str, encoding: str
) -> None:
    mail = EmailMessage()
    mail["Subject"] = "Ausflug nach Köln"
    mail.set_content(body, subtype=subtype, cte=encoding, charset="iso-8859-15")
    mail.add_attachment(pdf(shown(LETTER)), "application", "octet-stream", filename="bill.pdf")
    mail.add_attachment(b"logo", "image", "png", filename="logo.png")
    mail.add_attachment(pdf(b"", password="key"), "application", "pdf", filename="locked.pdf")
    expected = ("Subject: Ausflug nach Köln\n\nGebühr | 27 €", f"bill.pdf\n{LETTER}", "")
    assert expected == read("a.eml", mail.as_bytes()).pages


def test_a_pdf_is_read_on_a_computer_without_the_sandbox(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.undo()
    monkeypatch.setenv("PATH", "/nonexistent")
    assert (LETTER,) == read("a.pdf", pdf(shown(LETTER))).pages
