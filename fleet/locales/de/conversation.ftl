command-unreachable = { $machine } antwortet nicht. Wahrscheinlich ist er aus oder ohne Netz.
command-no-details = Zur letzten Antwort gibt es nicht mehr zu zeigen.
command-dropped = Dann wurde nichts getan.
command-examples = welche Rechner gibt es, was läuft gerade, was ist offen

## No model answered

unanswered-preparing = Mein Sprachmodell wird noch vorbereitet{ $progress }.
unanswered-broken = Mein Sprachmodell läuft hier nicht. `./muster model list` sagt, warum.
unanswered-no-model = Für offene Fragen ist kein Sprachmodell eingerichtet. Das geht auf der Seite unter Modelle.
unanswered-no-tools = Das Modell { $model } kann keine Werkzeuge benutzen und antwortet nur auf Nachrichten, die mit @{ $name } beginnen.
unanswered-coming = Ein besseres Modell, { $model }, wird gerade geholt und übernimmt von selbst.
unanswered-overtaken = Ich warte nicht mehr auf das Sprachmodell.
unanswered-slow = Das Sprachmodell hat zu lange gebraucht. Frag gleich noch einmal; für ein langsames erhöhe die Wartezeit auf der Seite Modelle.
unanswered-too-long = Das ist länger, als das Sprachmodell auf einmal lesen kann. Schick den Teil, auf den es ankommt.
unanswered-unreachable = Gerade antwortet kein Sprachmodell. `./muster model list` sagt mehr.
unanswered-use-commands =
    { $why }
    Einfache Bitten gehen trotzdem: { $examples }. „Hilfe“ zeigt mehr.
unanswered-no-vision = Bilder kann ich nicht ansehen: Keines der Sprachmodelle hier versteht welche.
unanswered-cut-off = Hier brach die Antwort ab. Frag noch einmal nach dem Rest.
unanswered-token-limit = Das Sprachmodell hat nachgedacht, bis sein Token-Limit erreicht war, und nichts gesagt. Frag nach weniger auf einmal oder setze MUSTER_ANSWER_TOKENS höher.
unanswered-empty = Das Sprachmodell gab eine leere Antwort. Sag es mit anderen Worten.
unanswered-stopped = Angehalten.
unanswered-nothing = Darauf habe ich keine Antwort.
unanswered-percent = { $percent } %
unanswered-minutes-left =
    { $count ->
        [one] noch etwa eine Minute
       *[other] noch etwa { $count } Minuten
    }
unanswered-hours-left = noch etwa { $count } Stunden

## Choosing the local model

local-model-serving = { $model } antwortet. { $why }
local-model-cached = { $model } ist schon da und übernimmt gleich.
local-model-fetching = { $model } wird geholt ({ $size } MB). Bis dahin antwortet das jetzige Modell.
local-model-auto = Ab jetzt wählt Muster das Sprachmodell selbst.
