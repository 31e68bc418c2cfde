operation-add-volume = Volume { $volume } auf { $machine } anlegen
operation-remove-volume = Volume { $volume } von { $machine } entfernen

volume-will-add = { $machine } bietet Jobs den Ordner { $path } als Volume { $volume } an. Ein fehlender Ordner wird angelegt, vorhandene Dateien bleiben.{ $owner ->
        [none] {""}
       *[other] {" "}Der Ordner gehört dann { $owner }.
    } Nomad startet dort neu; seine Jobs laufen weiter.
volume-will-remove = { $machine } bietet das Volume { $volume } nicht mehr an. Seine Dateien bleiben, werden aber nicht mehr gesichert. Nomad startet dort neu; seine Jobs laufen weiter.

result-volume-added = { $machine } bietet Jobs das Volume { $detail } an.
result-volume-removed = { $machine } bietet das Volume { $detail } nicht mehr an. Seine Dateien sind noch da.

volume-system-folder = { $path } überschneidet sich mit einem Ordner des Systems oder von Muster.
volume-system-folder-remedy = Wähle einen Ordner wie /srv/data. Um diesen trotzdem zu verwenden, setze nomad_host_volumes im Inventar.
volume-exists = Es gibt schon ein Volume { $volume }, in { $path } auf { $machine }.
volume-exists-remedy = Wähle einen anderen Namen, oder verschiebe das Volume mit seinen Daten: muster volume move
volume-overlaps = Der Ordner überschneidet sich mit dem Volume { $volume } in { $path } auf { $machine }.
volume-overlaps-remedy = Wähle einen anderen Ordner.
volume-not-added = { $machine } hat kein Volume { $volume }, das dort angelegt und nie verschoben wurde.
volume-not-added-remedy = Ein Volume des Inventars entfernst du aus dessen nomad_host_volumes. Siehe: muster volume list
volume-in-use = Diese Jobs verwenden das Volume { $volume }: { $jobs }.
volume-in-use-remedy = Stoppe sie zuerst.
