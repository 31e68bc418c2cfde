## What Muster says in place of a model's claim of an action. Each example must match a template.

claim-list = Ich habe keine Liste geändert. Sag zum Beispiel „setz Milch auf die Einkaufsliste“.
claim-reminder = Ich habe keinen Timer und keine Erinnerung gestellt oder geändert. Sag zum Beispiel „erinnere mich in 10 Minuten an den Ofen“.
claim-memory = Ich habe mir nichts gemerkt und nichts geändert. Sag zum Beispiel „merk dir, dass der Schlüssel im Schuppen liegt“.
claim-errand = Das habe ich nicht getan: Ich kann nichts senden, buchen, bestellen oder schalten. Ich kann dich erinnern. Sag zum Beispiel „erinnere mich morgen früh um 9 an den Zahnarzt“.
claim-other = Ich habe nichts gespeichert oder geändert. Sag „Hilfe“, um zu sehen, was ich kann.
