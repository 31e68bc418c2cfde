intents:
  drain:
    help: Die Jobs des Clusters von einer Maschine wegnehmen (fragt vorher)
    examples: [nimm die Jobs von lab-1 weg]
    sentences:
      - "(nimm|nehme) [alle] jobs von <m> weg"
      - "(räum|räume) <m> (leer|frei)"
    label: Die Jobs von {machine} abziehen
    cue:
      - (?!aufr)\w*räum\w*(?!.* auf$)|leer\w*|\w*schieb\w*|\w*zieh\w*|verlager\w*|weg|runter
    paraphrases:
      [räum lab-1 leer, verschiebe die Jobs von lab-1 weg, zieh alle Jobs von lab-1 ab,
       lab-1 für die Wartung freiräumen, nimm die Jobs von lab-1 runter, lab-1 drainen,
       verlagere die Arbeit von lab-1 woanders hin]

  undrain:
    help: Eine Maschine wieder Jobs des Clusters ausführen lassen (fragt vorher)
    examples: [gib lab-1 wieder Jobs]
    sentences:
      - "gib <m> wieder jobs"
      - "lass <m> wieder jobs ausführen"
    label: "{machine} wieder Jobs geben"
    cue:
      - wieder
    paraphrases:
      [lab-1 darf wieder Jobs annehmen, gib lab-1 wieder für Jobs frei, lass wieder Jobs auf lab-1 laufen,
       die Wartung ist fertig lab-1 kann wieder arbeiten, nimm lab-1 wieder in Betrieb,
       lab-1 soll wieder Jobs bekommen, lab-1 wieder freigeben]
