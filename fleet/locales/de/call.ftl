call-read-back = { $what }. Möchtest du das?
call-preparing = Ich prüfe, was sich ändern würde.
call-approve-on-screen = { $what }. Das braucht deine Zustimmung auf der Seite oder im Chat. Die Stimme reicht dafür nicht.
call-not-read-back = Nicht genehmigt: { $what }. Ein gesprochenes Ja zählt nur direkt nach der ganz vorgelesenen Frage, und nie für etwas, das Daten zerstört.
call-too-long = Das war länger als { $seconds } Sekunden, deshalb habe ich es ignoriert. Sag es in kürzeren Sätzen oder tippe es.
call-overloaded = Die Spracherkennung kommt nicht hinterher. Nimm die Sprechtaste oder ein kleineres Modell (MUSTER_STT_MODEL).
call-too-many = Es laufen schon { $count } Sprachverbindungen. Beende eine und versuch es noch einmal.
call-replaced = Ein anderes Gerät hat die Spracheingabe in diesem Gespräch übernommen.
