attachment-none = An dieses Gespräch ist keine Text- oder PDF-Datei angehängt.
attachment-none-remedy = Hänge eine mit dem Knopf neben dem Eingabefeld an.
attachment-unknown = { $name } ist nicht an dieses Gespräch angehängt, sondern: { $names }.
attachment-empty = { $name } ist leer.
attachment-binary = Dateien wie { $name } kann ich nicht lesen.
attachment-binary-remedy = Hänge den Inhalt als Text, PDF, .docx, .eml, JPEG oder PNG an.
attachment-office = { $name } ist ein Archiv oder ein Office-Dokument, und davon lese ich nur .docx.
attachment-office-remedy = Exportiere es als PDF, und hänge das an.
attachment-encrypted = { $name } ist mit einem Passwort verschlüsselt.
attachment-encrypted-remedy = Öffne die Datei, speichere eine Kopie ohne Passwort, und hänge die an.
attachment-damaged = { $name } ist beschädigt oder nicht das, was der Name sagt.
attachment-damaged-remedy = Lade die Datei noch einmal herunter, oder exportiere sie neu.
attachment-illegible = In { $name } finde ich keinen lesbaren Text.
attachment-illegible-remedy = Fotografiere oder scanne die Seite noch einmal: flach, scharf und bei gutem Licht.
attachment-too-many-scans = { $name } ist zu lang: Ich lese höchstens { $scans } gescannte Seiten.
attachment-too-many-scans-remedy = Hänge nur die Seiten an, um die es geht.
attachment-no-ocr = { $name } ist ein Scan oder ein Foto, und die Programme dafür sind nicht installiert.
attachment-no-ocr-remedy = Führe als root aus: apt-get install tesseract-ocr tesseract-ocr-deu poppler-utils
attachment-too-long = { $name } ist zu lang: Ich lese höchstens { $pages } Seiten und { $characters } Zeichen.
attachment-too-long-remedy = Hänge nur den Teil an, um den es geht.
attachment-too-complex = { $name } lässt sich nicht in { $seconds } s und mit { $mebibytes } MiB Speicher lesen.
attachment-too-complex-remedy = Drucke die Seiten, um die es geht, in ein neues PDF, und hänge das an.
attachment-no-summary = { $name } hat { $size } kB Text, und mit diesem Modell fasse ich höchstens { $limit } kB zusammen.
attachment-no-summary-remedy = Stell eine Frage dazu, dann lese ich nur die passenden Stellen.
attachment-unanswered = Das Sprachmodell ist ausgefallen oder war zu langsam, deshalb hier der Text selbst.
attachment-not-found = In { $name } steht keines dieser Wörter: { $words }.

## The line above an answer, and the one below it.

attachment-from = Aus { $name }:
attachment-from-part = Aus einem Teil von { $name }:
attachment-from-pages = Aus Stellen auf { $count ->
        [one] Seite
       *[other] den Seiten
    } { $pages } von { $name }:
attachment-blank = { $count ->
        [one] Eine Seite enthält keinen Text und wurde nicht gelesen. Vielleicht ist sie ein Scan.
       *[other] { $count } Seiten enthalten keinen Text und wurden nicht gelesen. Vielleicht sind es Scans.
    }

## Progress.

attachment-reading = Ich lese { $name } …
attachment-reading-part = Ich lese { $name }, Teil { $number } von { $count } …
attachment-summarising = Ich fasse { $name } zusammen …

## What the model is asked.

attachment-question = { $question } (Antworte auf Deutsch.)
attachment-summarise = Fasse die Datei in wenigen Sätzen zusammen, mit ihren Beträgen und Terminen.
attachment-note = Notiere das Wichtigste aus diesem Text in zwei Sätzen, mit Beträgen und Terminen.

## Words in questions. All are single words.

attachment-words-files = datei, dokument, dokuments, pdf, anhang, anhangs, angehängte, angehängten, brief, briefs, briefes, schreiben, rechnung, vertrag, text
attachment-words-definite = der, die, das, dem, den, des, im, laut, diese, dieser, diesem, diesen, dieses, mein, meine, meinem, meiner, meinen, angehängte, angehängten
attachment-words-reading = fasse, fass, zusammen, zusammenfassen, zusammenfassung, lies, lesen, vorlesen, steht, sagt, geht, worum, zeig, zeige, erkläre, erklär, inhalt, drin
attachment-words-orders = fasse, fass, zusammenfassen, zusammenfassung, lies, vorlesen, zeig, zeige, erkläre, erklär, übersetze, übersetz, nenne, finde
attachment-words-asking = was, wer, wem, wen, wann, wo, wohin, worum, wofür, warum, wieso, wie, wieviel, welche, welcher, welches, welchen, ist, sind, steht, muss, müssen, kann, soll, gibt, hat, bis, von
attachment-words-openings = und, also, aber, bitte, jetzt, kannst, könntest, du, sag, mir, mal
attachment-words-pointing = es, er, sie, ihn, ihm, da, dort, darin, drin, dazu, dafür, davon
attachment-words-idle =
    der, die, das, dem, den, des, ein, eine, einen, einem, einer, im, am, um, an, auf, aus, bei, bis, für, mit, von, vor,
    zu, zum, zur, über, laut, und, oder, aber, also, auch, nicht, noch, denn, doch, mal, bitte, kurz, jetzt, ich, mir,
    mich, wir, uns, du, mein, meine, meinem, meiner, meinen, diese, dieser, diesem, diesen, dieses, ist, sind, war,
    wird, werden, hat, habe, haben, muss, müssen, kann, kannst, könntest, soll, gibt, was, wie, viel, viele, wieviel,
    welche, welcher, welches, welchen, sag, gib, hoch, lautet

## Words that stand for each other when a long file is searched.

attachment-topics = money, time, sender, ending, place, contact
attachment-words-money = zahlen, bezahlen, überweisen, kosten, kostet, preis, betrag, summe, gebühr, fällig, euro
attachment-words-time = wann, frist, datum, spätestens, termin
attachment-words-sender = wer, wem, absender, geschickt, geschrieben, grüße
attachment-words-ending = kündigen, kündigung, widerruf
attachment-words-place = wo, wohin, adresse, anschrift, straße
attachment-words-contact = telefon, anrufen, kontakt, erreichen
