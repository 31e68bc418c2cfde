---
# See en.yaml.
acts:
  withdraw: >-
    vergiss es | vergiss das wieder | vergiss den neustart | lass es | lass es sein | lass das lieber | lass ihn an
    | lass ihn laufen | lassen wir es | lieber nicht | doch nicht | besser nicht | heute nicht | jetzt nicht | ein
    andermal | brich das ab | abbrechen | streich das | ignorier das | verwirf das | hat sich erledigt | ist nicht
    mehr nötig | brauchen wir nicht mehr | ich will das nicht | ich habe es mir anders überlegt | habe mich
    umentschieden | kommando zurück | warte damit noch | schlechte idee | zu riskant | tu das nicht | mach das nicht
    | nicht neu starten | ich mache das selbst | ich ziehe das zurück
  undo: >-
    mach das rückgängig | rückgängig machen | mach die änderung rückgängig | nimm es zurück | nimm die änderung
    zurück | dreh das zurück | stell es wieder her | stell den alten zustand wieder her | setz es zurück | wieder so
    wie vorher | mach es wie es war | alles wieder wie zuvor | zurück auf den alten stand | ich will es wieder haben
    | hol es zurück | ändere es zurück | roll das zurück | kann wieder weg | wieder runter damit | kann wieder an
    | doch lieber wie vorher | kannst du das wieder zurückstellen | das hätte ich gern wieder
  instead: >-
    ich meinte host | gemeint war host | host ist gemeint | es sollte host sein | host ist der richtige | es geht um
    host | ich habe mich vertan , host | verwechselt , es ist host | falscher rechner , host | ich denke an host |
    ich rede von host | nimm lieber host | host wäre besser | mach das stattdessen auf host | das wäre dann host |
    nur host reicht | sie sitzt an host | ich meinte app | nimm lieber app | app wäre besser | das paket heißt app |
    ich wollte app | vertippt , xyz | er heißt xyz | der name ist xyz | sie schreibt sich xyz | nenn ihn lieber xyz
    | mach 3 daraus | 3 wären besser | 3 reichen | lieber erst tonight | verschieb das auf tonight | kann das bis
    tonight warten | das war falsch | so meinte ich das nicht
  also: >-
    host auch | auf host auch | dasselbe auf host | mach das auch bei host | host braucht das auch | host soll es
    auch bekommen | das gleiche für host | nimm host noch dazu | und vergiss host nicht | weiter mit host | app auch
    noch | nimm app dazu
  without: >-
    host nicht | ohne host | lass host aus | lass host in ruhe | host muss anbleiben | host soll weiterlaufen | nimm
    host raus | außer host | an host arbeitet jemand , den nicht | host braucht das nicht | host kann warten
  compare: >-
    und host | was ist mit host | wie ist es bei host | wie sieht es auf host aus | und im vergleich dazu host | ist
    host ähnlich | gilt das auch für host | ist host besser | dieselbe frage für host | schau auch bei host | das
    will ich auch von host wissen
  keep: >-
    passt so | das ist gut so | ja mach das | das bleibt so | nicht rückgängig machen | nicht abbrechen | hat
    geklappt | ich will das immer noch
  other: >-
    danke | hallo | entschuldigung | einen augenblick | ich überlege noch | weiß ich nicht | bin gleich zurück | wie
    lange dauert das | ist das sicher | kann man das rückgängig machen | das war überfällig | die stunde beginnt
    gleich | er arbeitet noch | host ist langsam | host ist laut | host ist in ordnung | host hat das auch | das
    habe ich auf host schon gemacht | host war gestern aus | wie warm ist host | ist host an | wer ist auf host |
    warum ist host langsam | app ist toll | app ist abgestürzt | starte host neu | installiere app auf host |
    schalte host aus | welche rechner gibt es | tonight ist prüfung | das ist xyz | mach das licht aus | spiel das
    lied noch mal
