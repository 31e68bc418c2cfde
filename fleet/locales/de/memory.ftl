memory-saved = Das merke ich mir.
memory-replaced = { memory-saved } Es ersetzt: „{ $text }“
memory-recalled =
    { $count ->
        [0] Daran erinnere ich mich nicht.
        [1] Ich weiß:
       *[other] Das weiß ich dazu:
    }
memory-place = Du hast mir gesagt: „{ $text }“
memory-no-place = Wo { $machine } steht, hast du mir noch nicht gesagt. Sag zum Beispiel „merke dir, dass { $machine } im Keller steht“.
memory-forgotten = Vergessen: { $text }
memory-no-match = Das ist nichts Bestimmtes, was ich weiß.
memory-which =
    { memory-no-match } Sag „vergiss“ und die Nummer dessen, was du meinst:
    { $memories }
