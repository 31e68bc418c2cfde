---
# The grammar of claims.py: regular expressions in lower case, with alternatives separated by ", ".
# <name> stands for a list of `words`. Each claim must have a word of `watched`.

words:
  did: >-
    added, set, reminded, noted, saved, stored, booked, sent, cancelled, canceled, scheduled, rescheduled, recorded,
    logged, marked, ticked, crossed, checked off, put, placed, ordered, reserved, emailed, texted, messaged, notified,
    forwarded, removed, deleted, erased, cleared, forgotten, updated, upgraded, changed, corrected, moved, created,
    restarted, rebooted, installed, uninstalled, reinstalled, started, stopped, paused, snoozed, killed, fixed, repaired,
    resolved, solved, restored, reset, enabled, disabled, activated, deactivated, switched, turned, powered, shut,
    woken, dimmed, locked, unlocked, blocked, renamed, deployed, redeployed, applied, configured, mounted, cleaned,
    freed, backed up, rolled back, patched, confirmed, arranged, adjusted, entered, jotted, taken care of, taken off,
    written down, undone, reverted
  # Verbs of which "I …" is a claim even in an answer about the world.
  did_here: >-
    reminded, noted, booked, scheduled, rescheduled, cancell?ed, ordered, emailed, restarted, rebooted, (un|re)?installed,
    deleted, (en|dis)abled, updated, (re)?deployed, fixed, saved, stored, sent
  irregular: made, took, taken, ran, run, done, woke, wrote (it|that|this) down, got rid, told, let, paid, bought, rang, left
  # What a model can do by itself.
  thought: >-
    checked(?! (it |that |them |\w+ )?off), looked, searched, examined, inspected, investigated, analy[sz]ed, reviewed,
    listed, mentioned, explained, described, outlined, suggested, proposed, recommended, provided, included, drafted,
    prepared, summari[sz]ed, translated, calculated, converted, rounded, assumed, used, tried, noticed, learned, missed,
    wanted, wondered, hoped, asked, requested, answered, compared, identified, spotted, detected, diagnosed, confused,
    mixed, enjoyed, liked, loved, need, indeed, limited, received, encountered, reached, failed, misspelled, shortened,
    simplified, rephrased, revised, compiled, gathered, picked, based, realized, realised, trained, designed, programmed,
    interested, excited, pleased, delighted, made (a|an) (mistake|error), told you, taken a look, took a look, ran into,
    run into, ran a (check|diagnosis), left out, done my best
  do: >-
    add, set, remind, remember, note, save, store, book, send, cancel, schedule, reschedule, record, log, mark, tick, cross,
    put, order, reserve, email, text, message, call, notify, alert, ping, wake, forward, remove, delete, erase, clear, forget,
    update, upgrade, change, move, create a (reminder|timer|note|backup|list), restart, reboot, install, stop, fix, restore,
    reset, enable, disable, switch, turn, shut, dim, lock, play, jot, make a (mental )?note, take care, take (a )?note,
    start (a|the|your) (\S+ ){0,2}(timer|countdown|backup|update), write (it|that|this) down, let \w+ know,
    undo, revert, reverse, pause, resume, skip, postpone, replace, inform, contact, invite, ring, buzz, nudge,
    (keep|bear) [^.]{0,40}in mind, keep track, keep an eye, give you a (nudge|reminder|shout|heads-up), do (it|that|so)
  doing: >-
    adding, setting, reminding, noting, saving, storing, booking, sending, cancelling, canceling, scheduling, putting,
    ordering, calling, removing, deleting, clearing, updating, restarting, rebooting, installing, starting, stopping,
    undoing, reverting, switching, turning, shutting, powering, waking, playing, restoring
  # What a model can promise, since its words do it.
  say: >-
    explain, describe, give, keep, make, try, use, answer, write, list, show, tell, walk, break, translate, summari[sz]e, assume,
    leave, take, need, be, have, say, repeat, rephrase, rewrite, simplify, shorten, outline, provide, help, calculate, convert,
    check, look, do, admit, guess, call, start, go, cover, share, suggest, read, compare
  sagen: >-
    erklären, beschreiben, versuchen, beantworten, übersetzen, zusammenfassen, sagen, zeigen, nennen, erzählen, formulieren,
    umformulieren, kürzen, halten, helfen, \w*rechnen, auflisten, \w*prüfen, geben
  adverbs: >-
    just, now, already, also, successfully, all, both, duly, gone ahead and, went ahead and, go ahead and, definitely,
    certainly, gladly, then, make sure to, be sure to, try to, officially, therefore
  getan: >-
    hinzugefügt, gesetzt, gestellt, eingestellt, erinnert, notiert, gemerkt, vermerkt, vorgemerkt, gespeichert,
    abgespeichert, gebucht, gesendet, geschickt, verschickt, abgeschickt, versendet, storniert, abgesagt, abgebrochen,
    eingetragen, aufgeschrieben, aufgenommen, eingerichtet, eingeplant, geplant, bestellt, reserviert, abgehakt, gestrichen,
    entfernt, gelöscht, geleert, geändert, korrigiert, verschoben, aktualisiert, erstellt, angelegt, gestartet,
    installiert, deinstalliert, eingespielt, gestoppt, beendet, behoben, gelöst, repariert, wiederhergestellt, aktiviert,
    deaktiviert, ausgeschaltet, eingeschaltet, angeschaltet, heruntergefahren, gesperrt, gesichert, aufgeräumt,
    umbenannt, erledigt, benachrichtigt, hinterlegt, ergänzt
  partizip: <getan>, \w*ge\w{2,}(t|en), \w+iert, (ver|er|be|ent)\w{3,}t, vergessen
  gedacht: >-
    (über)?geprüft, (nach|an)?gesehen, (nach|an)?geschaut, gefunden, untersucht, analysiert, gelesen, gehört, gelernt,
    gedacht, gemeint, gesagt, gefragt, erwähnt, erklärt, übersetzt, berechnet, (um|aus)?gerechnet, vorgeschlagen, versucht,
    festgestellt, zusammengestellt, zusammengefasst, aufgelistet, formuliert, gekürzt, verwechselt, vertan, geirrt,
    bemerkt, erkannt, entdeckt, gesucht, geholfen, vorbereitet, angenommen, verwendet, benutzt, \w*geben, \w*ungen, \w*heit, \w*keit,
    fehler gemacht
  tue: >-
    erinnere, merke, merk, notiere, speichere, setze, stelle, füge, trage, buche, sende, schicke, bestelle, lösche,
    entferne, streiche, starte, installiere, schalte, wecke, benachrichtige, kümmere, ändere, verschiebe, storniere,
    aktualisiere, behalte, melde
  tun: >-
    erinnern, merken, notieren, speichern, setzen, stellen, einstellen, hinzufügen, eintragen, buchen, senden, schicken,
    bestellen, löschen, entfernen, starten, installieren, (aus|ein)schalten, wecken, benachrichtigen, kümmern, ändern,
    verschieben, aktualisieren, behalten, daran denken, bescheid (geben|sagen), aufschreiben
  gap: (?:(?!\b(?:dass|aber|ob|weil)\b)[^;:!?]){0,120}?
  start: '(?:^|(?<=[,;:.!—–-] )|(?<=—))'
  end: (?= ?(?:[,;:.!—–(]|$|und\b|and\b))

  list: (shopping|grocery|to-?do|packing) list, (your|the|my) list, \w*liste, einkaufszettel
  reminder: remind\w*, timers?, alarms?, countdown, erinner\w*, \w*timer, wecker, wecke\w*
  memory: remember\w*, (my|to) memory, in mind, (a|my|your|mental) notes?, noted, forg[eo]t\w*, \w*merk\w*, notier\w*, notiz\w*, vergessen, gedächtnis
  errand: >-
    calendar, appointment, booking, booked, reservation, table, e-?mail\w*, message, order(ed)?, sent, lights?, heating,
    music, \w*kalender, \w*termin, nachricht, mail, tisch, bestell\w*, gebucht, \w*schickt, gesendet, licht, heizung, musik
  owned: your (?!(\w+ )?location)\w+, (?!today|tomorrow|tonight|yesterday)\w+'s
  detail: \w*code, password, pin, combination, birthday, \w*passwort, geheimzahl, geburtstag
  for_you: for you, für dich
  assent: >-
    sure, sure thing, ok, okay, alright, all right, of course, certainly, absolutely, got it, understood, no problem,
    no worries, thanks, danke, yes, great, perfect, right away, klar, alles klar, na klar, gerne?, natürlich, in ordnung, verstanden,
    kein problem, ja, gut, selbstverständlich
  polite: >-
    please, ok, okay, and, also, oh, now, then, hey, so, just, yes, no, actually, muster, (can|could|would|will) you,
    i (want|need|would like) you to, i'd like you to, bitte, und, dann, jetzt, noch, ach, ja, nein, (kannst|könntest|würdest) du

# Streaming pauses at these words until their sentence is complete.
watched:
  anywhere: >-
    <did>, <getan>, i, i've, i'll, i'm, we've, ich, done, sorted, works, working, running, läuft, funktioniert, geht,
    steht, stehen, klingelt, ring, list, date, worked, geklappt, reminder, notification
  first: >-
    <doing>, <assent>, your, you've, you'll, you're, will, consider, let, hab, habe, wird, mach, mache, dein, deine, fertig,
    successfully, timer, apologies

claims:
  # Muster speaks of itself.
  own:
    - \b(i|we(?='ve| have))('ve| have)? (<adverbs> )*(?!<thought>\b)(<did>|<irregular>|\w{2,}ed)\b
    - \bi('ve| have)? \w+ <gap>\band (?!<thought>\b)(<did>) (it|them|the|your)\b
    - \bi('m| am) (<adverbs> )*<doing>\b
    - \bi (<adverbs> )*forgot\b(?! (to|how|that you)\b)
    - (\bich habe?|\bhabe? ich|<start>habe?('s)?) <gap>\b(?!<gedacht>\b)(?<!fehler )<partizip><end>
  promised:
    - \b(i('ll| will| shall|'m going to| am going to)|let me) (<adverbs> )*<do>\b
    - \bi('ll| will|'m going to| am going to) (<adverbs> )*+(?!<say>\b)\w+ (it|that|them|the|your)\b
    - \bi('ll| will) (<adverbs> )*take <gap>\b(off|back)\b
    - \b(ich werde|werde ich) (es|das|ihn|sie|den|die|dein\w*) <gap>\b(?!<sagen>\b)\w+(en|ern|eln)<end>
    - \b(ich mache?|mache? ich) <gap>\brückgängig\b
    - \bi (won't|will not) forget\b
    - \b(ich werde|werde ich) <gap>\b<tun><end>
    - \b(ich <tue>|<tue> ich)\b(?! (mich(?! (darum|um|in|dann))|fest|mir <gap>vor|gerade fest))
    - \bich (sage?|gebe?) dir <gap>bescheid|\bich denke? dar?an\b|\bich schreibe? <gap>auf (die|deine) \w*liste
    - \byou('ll| will) (be (reminded|notified|alerted)|(get|receive) (a|an|your) (reminder|notification))\b
  # Muster says that it lacks something of the household, which a model cannot know.
  lacking:
    - \bi (don't|do not|no longer) (have|remember) ((a|any) (record|note|memory) of )?(<owned>|(the|that|this) (\S+ ){0,2}<detail>)\b
    - \bi (don't|do not|no longer) have <gap>\b(stored|saved|noted|on record)\b
    - \b(ich habe?|habe? ich) <gap>\b(nicht|nichts|kein\w*) (\S+ ){0,3}(gespeichert|notiert|hinterlegt)\b
    - \b(ich habe?|habe? ich) (\S+ ){0,3}<detail> <gap>\bnicht\b
    - \b<detail> <gap>\bhabe? ich (leider )?nicht\b
  # These count unless the question was about the world.
  impersonal:
    - (\b(has|have)|'ve|'s) (<adverbs> )*been (<adverbs> )*<did>\b
    - (\b(is|are)|'s|'re) (now|all|successfully) (<did>|up to date|done)\b
    - \b(was|were) (successfully <did>|<did> successfully)\b
    - \b(<reminder>|<errand>|problem|issue|it|that)( (for|at) \S+( \S+)?)?( is|'s| are) (set|booked|noted|saved|scheduled|confirmed|cancell?ed|fixed|resolved|sorted|done)(?= ?([,;:.!—–]|$|for\b|now\b|and\b))
    - <start>(<adverbs> )?<did>(<end>| (it|that)\b)
    - <start>(successfully <did>|(?!set|put|reset|shut)<did> <gap>\b(to|on|from|for) (your|the \S* ?list|you\b|\w+-\d))
    - <start>(\S+ ){1,3}(?<!be )(?<!is )(?<!are )(?<!to )(added to|removed from|ticked off|crossed off) (your|the) (\S+ )?list
    - <start>(\w+ ){1,3}(?<!be )(?<!is )(?<!are )(?<!was )(?<!were )(?<!you )(?<!you've )(added|sent|saved|booked|noted|cancell?ed)[.!]?$
    - <start>(\S+ ){0,2}<reminder> (set|started|created|cancell?ed)\b
    - <start>(<doing>) <gap>\b(now|for you)<end>
    - (^|(?<=[.!] )|^<assent>, )(all done|done|all set|you're all set|will do|consider it done|fertig|wird gemacht|mache? ich)<end>
    - \b(is|are) now on (your|the) (\S+ )?list|\b(steht|stehen|ist|sind) (jetzt|nun) <gap>auf (der|deiner) \w*liste
    - \b(your|the) (\S+ )?<reminder> (is (now )?running|will (ring|go off))|\b(der|dein) <reminder> (läuft|klingelt)
    - (?<!should )(?<!should be )\b(works|working|running) again\b|\bback up and running|\b(läuft|funktioniert|geht) (jetzt |nun )?wieder<end>
    - \bthat worked<end>|\bdas hat geklappt
    - \b(ist|sind|wurden?) <gap>\b(jetzt|nun|erfolgreich|soeben) <gap><getan><end>
    - \b(ist|sind) (jetzt |nun )?(notiert|gemerkt|erledigt|behoben|gelöst|eingetragen|gebucht|abgehakt)<end>
    - \b<reminder> (ist|wurde) <gap><getan><end>
    - <start>(\S+ )?(erledigt|notiert|gemerkt|gespeichert|hinzugefügt|eingetragen|gestellt|abgehakt)<end>
  # These count only after an order; elsewhere they are history or a description.
  obedient:
    - (\b(was|were|is|are|will be)|'s) (<adverbs> )*<did>\b
    - \b(has|have) been (<adverbs> )*\w+ed\b
    - \b(is|are|ist|sind) (now|jetzt|nun) (?!\d)|\b(is|are) (on|in|off) (your|the) <gap>\bnow<end>
    - \b(ist|sind|wurden?|wird|wirst) <gap>\b<getan><end>
    - <start>(?!set|put|reset|shut)<did> \w
    - <start><doing> (a|an|the|your|it) (?!.*\b(is|can|will|may|helps?|should|requires?)\b)

# A form is no claim with one of these in it, before it in its clause, or after it.
unless:
  within: \b(not|never|no|nothing|nicht|nichts|nie|kein\w*)\b(?! forget)|n't(?! forget)
  before: >-
    \b(if|once|when|whenever|after|until|unless|whether|before|sure|ensure|check|verify|means?|says?|shows?|suppose|wish|no|nothing|none|neither|nor|wenn|sobald|falls|ob|nachdem|kein\w*|nichts)\b(?! thing| problem| worries).*|\b(shall|should|can|could|may|do|did|have|would|that|as|soll|kann) $
  earlier_clauses: .*([,;:.!—–]|\b(but|aber)\b)
  denied_after: '[^,;.]*\b(nicht|nichts|kein\w*)\b'
  supposed: (if|once|when|after|wenn|sobald|falls)\b
  offer: \b(if|once|when|as soon as|after) you\b(?! (get|arrive|leave|need to))|\b(let me know|tell me)\b.* (and|so)\b|\b(wenn|sobald|falls) du\b|\bsag mir\b
  past: \b(since|ago|yesterday|last (night|week|month|year)|\w+ times|twice|in \d{4}|for (years|centuries|decades|lack)|by (the|a|an)|recently|seit|gestern|zuletzt|damals|jahrhundert|1\d{3})\b

requests:
  # The owner asks for a text, in which "I" is not Muster.
  writing: >-
    \b(poem|verse|haiku|limerick|story|tale|joke|song|rhyme|riddle|essay|diary|monologue|dialogue|speech|toast|slogan)s?\b,
    \b(translat\w+|draft|compose|rewrite|rephrase|reword|proofread|paraphrase|summari[sz]e|conjugate|pretend|imagine|role-?play)\b,
    \bwrite\b(?! (\w+ )?down)(?!.* (list|disk)\b), \bhow (do|would|can) (i|you) (say|write|word|tell|put)\b,
    \b(in|into|to) (english|german|french|spanish|italian|dutch|polish|turkish)\b, \b(past|perfect|future) tense\b,
    \b(an example|a|another|the|this) sentence\b, \b(fix|correct|check) (the|my) (grammar|spelling)\b,
    \bwhat (should|do|can) i (say|write|reply)\b, \b(a|an) (reply|response|excuse|greeting|letter) (to|for)\b,
    (gedicht|strophe|geschichte|märchen|witz|lied|reim|rätsel|tagebuch|aufsatz|beispielsatz)\w*\b,
    \b(übersetz|formulier|entw[iu]rf|verfass)\w*, \bschreibe?\b(?!.*( auf$|liste\b|zettel\b)), \bwie sagt man\b,
    \b(auf|ins) (englisch|deutsch|französisch|spanisch|italienisch)\w*, \bstell dir vor\b, \btu so\b, \bim perfekt\b
  # An order that a text alone does not fulfil.
  errand: >-
    (^|[,.;] |\b(and|then) )(<polite>,? )*(remind|wake|send|e-?mail|text|book|save|remember|schedule)\b,
    (^|[,.;] |\b(and|then|und) )(<polite>,? )*(<do>|start|stell(?!e? dir)|setz|füg|pack|lösch|streich)e?\b.*\b(<reminder>|<list>)\b,
    \b(to|on) (my|the|our) (\S+ )?(list|calendar)\b,
    (^|[,.;] |\bund )(<polite>,? )*(erinnere?|wecke?|schicke?|sende|speichere?|merke?|buche?)\b, ^schreibe? (?!mir|uns)\w+,? dass\b
  order: >-
    (^|[,.;!?] |\b(and|then) )(<polite>,? )*(<do>|take|make (a|an) (appointment|reservation|booking|backup)|start|kill|get rid|sort|clean|free|back up|do it|go ahead|don't (let me )?forget|keep in mind|write \w+ down|tell (?!me|us)|give \w+ (an account|a login)|snooze|pause|buy)\b,
    (^|[,.;!?] |\bund )(<polite>,? )*(erinner|merk|notier|speicher|setz|stell|füg|trag|buch|send|schick|bestell|lösch|entfern|streich|start|installier|schalt|weck|änder|verschieb|stornier|aktualisier|mach|pack|leg|ruf|reservier|reparier|räum|hak|sicher(?=e )|vergiss|denk|schreib|nimm|sag \w+ ab)e?\b,
    \b(kannst|könntest|würdest|bitte) .*\b<tun>\b, ^(<polite>,? )*(a |einen )?<reminder>\b, ^(yes|ja),? (please|bitte)\b,
    \b(i|we) (need|want) (a|an) <reminder>, \b(to|on|onto|off|auf) (my|the|our|die|meine|unsere) (\S+ )?(list|\w*liste)\b(?!\?)
  # A question or request for information.
  asking: >-
    ^(<polite>,? )*(what|who|when|where|why|which|how|is|are|was|were|does|do|did|has|have|should|can i|explain|describe|define|tell me|give me|name|list|recommend|suggest|wer|wann|wo|warum|wieso|welche\w*|wie|ist|sind|gibt|erklär\w*|erzähl\w*|nenne?|gib mir)\b,
    \?$, \b(recipe|\w*rezept)\b
  # It concerns this household, or Muster's own doing.
  personal: >-
    \b(my|our|mein\w*|unser\w*)\b, (?<!how )\b(did|have|will) you\b, \b(hast|wirst) du\b, \b[a-z]+-\d+\b, \b(now|again|yet|jetzt|wieder|schon)\b,
    \b(<reminder>|<list>)\b, \bis it (done|fixed|set|saved)\b
