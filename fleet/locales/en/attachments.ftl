attachment-none = No text or PDF file is attached to this conversation.
attachment-none-remedy = Attach one with the button beside the chat's text field.
attachment-unknown = { $name } is not attached to this conversation. These are: { $names }.
attachment-empty = { $name } is empty.
attachment-binary = { $name } is not a kind of file that I read.
attachment-binary-remedy = Attach it as text, PDF, .docx, .eml, JPEG or PNG.
attachment-office = { $name } is an archive or an office document, and of those I read only .docx.
attachment-office-remedy = Export it as a PDF, and attach that.
attachment-encrypted = { $name } is encrypted with a password.
attachment-encrypted-remedy = Open it, save a copy without the password, and attach that.
attachment-damaged = { $name } is damaged, or is not what its name says.
attachment-damaged-remedy = Download or export it again.
attachment-illegible = I find no legible text in { $name }.
attachment-illegible-remedy = Photograph or scan the page again: flat, sharp and in good light.
attachment-too-many-scans = { $name } is too long: I read at most { $scans } scanned pages.
attachment-too-many-scans-remedy = Attach only the pages that matter.
attachment-no-ocr = { $name } is a scan or a photo, and the programs that read those are not installed.
attachment-no-ocr-remedy = Run as root: apt-get install tesseract-ocr tesseract-ocr-deu poppler-utils
attachment-too-long = { $name } is too long: I read at most { $pages } pages and { $characters } characters.
attachment-too-long-remedy = Attach only the part that matters.
attachment-too-complex = { $name } cannot be read within { $seconds } s and { $mebibytes } MiB of memory.
attachment-too-complex-remedy = Print the pages that matter to a new PDF, and attach that.
attachment-no-summary = { $name } has { $size } kB of text, and with this model I summarise at most { $limit } kB.
attachment-no-summary-remedy = Ask a question about it, and I will read only the parts that matter.
attachment-unanswered = The language model failed or took too long, so here is the text itself.
attachment-not-found = { $name } has none of these words: { $words }.

## The line above an answer, and the one below it.

attachment-from = From { $name }:
attachment-from-part = From a part of { $name }:
attachment-from-pages = From passages on { $count ->
        [one] page
       *[other] pages
    } { $pages } of { $name }:
attachment-blank = { $count ->
        [one] One page has no text, and was not read. It may be a scan.
       *[other] { $count } pages have no text, and were not read. They may be scans.
    }

## Progress.

attachment-reading = Reading { $name } …
attachment-reading-part = Reading { $name }, part { $number } of { $count } …
attachment-summarising = Summarising { $name } …

## What the model is asked.

attachment-question = { $question } (Answer in English.)
attachment-summarise = Summarise the file in a few sentences, with its amounts and dates.
attachment-note = Note the main facts of this text in two sentences, with their amounts and dates.

## Words in questions. All are single words.

attachment-words-files = file, document, pdf, attachment, attached, letter, bill, invoice, contract, text
attachment-words-definite = the, this, that, my, attached
attachment-words-reading = summarise, summarize, summary, sum, read, say, says, about, show, explain, gist, tldr, overview, contain, contains, content, contents, in
attachment-words-orders = summarise, summarize, summary, sum, read, show, explain, translate, list, find, tldr
attachment-words-asking = what, whats, who, whom, whose, when, where, why, how, which, is, are, was, were, do, does, did, can, must, should, will, has, have, by, until
attachment-words-openings = and, so, ok, okay, but, please, now, also, could, can, would, you, tell, me
attachment-words-pointing = it, its, this, that, they, them, their, he, she, him, his, her, there
attachment-words-idle =
    the, an, of, on, at, to, for, from, with, by, and, or, so, but, also, not, no, any, please, now, ok, okay, just,
    up, out, me, my, we, us, our, you, your, is, are, was, were, be, been, do, does, did, have, has, had, can, could,
    would, should, will, must, need, what, whats, which, how, much, many, tell, give, get, short, briefly, main, points

## Words that stand for each other when a long file is searched.

attachment-topics = money, time, sender, ending, place, contact
attachment-words-money = pay, paid, owe, cost, price, amount, total, fee, charge, balance, due, eur, €, £, $
attachment-words-time = when, deadline, date, until, latest, appointment
attachment-words-sender = who, sent, sender, wrote, sincerely, regards, signed
attachment-words-ending = cancel, terminate, notice, quit
attachment-words-place = where, address, street, road
attachment-words-contact = phone, call, contact, mail
