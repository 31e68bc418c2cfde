machine-state =
    { $machine } { $state ->
        [discovered] wartet auf deine Entscheidung
        [approved] ist noch nicht dabei
        [installing] wird gerade installiert
        [installed] ist installiert und startet
        [called-home] ist da und wird gleich eingerichtet
        [configuring] wird gerade eingerichtet
        [ready] ist bereit
        [failed] braucht Hilfe
        [retired] gehört nicht mehr dazu
       *[other] { $state }
    }
machine-failed-hint = Sag „versuch es nochmal“ oder „was ist auf { $machine } passiert“.
machines-none = Es gibt noch keinen Computer. Sag „füge meinen neuen PC hinzu“.
machines-all-ready = Alle { $count } Computer sind bereit:
machines-some-ready = { $ready } von { $count } Computern sind bereit:
jobs-none = Es gibt noch keinen Auftrag zur Einrichtung eines Rechners.
events-none = Bisher ist nichts passiert.
todo-none = Nichts ist offen.
