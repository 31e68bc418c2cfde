## Adding and removing machines

operation-add-machine = { $name } hinzufügen
operation-remove-machine = { $machine } ausmustern
member-added = { $name } ist angelegt. Damit der Computer dazukommt, gib hier im Terminal `./muster machine token { $name }` ein und führe die Zeile, die es zeigt, auf { $name } als root aus.
member-removed = { $machine } gehört nicht mehr dazu. Auf seiner Platte ist alles, wie es war.
member-remove-plan = { $machine } ({ $address }) { $way ->
        [drained] verlässt den Cluster
        [undrained] verlässt den Cluster, ohne dass seine Jobs vorher umziehen
       *[outside] wird ausgemustert
    }: Sein Token gilt nicht mehr, Muster konfiguriert ihn nicht mehr, und sein Name wird frei. Was auf seiner Platte ist, bleibt.
member-remove-repository = Muster verwendet sein Sicherungsziel nicht mehr. Sicherungen gehen dann nur noch nach { $other }. Füge danach eine zweite Kopie hinzu (Einstellungen → Sicherung, oder muster backup setup --second), und speichere das neue Wiederherstellungs-Kit.
member-remove-only-repository = Er hat das einzige Sicherungsziel, also schlagen Sicherungen fehl, sobald er aus ist. Um die bisherigen zu behalten, füge zuerst eine zweite Kopie hinzu (Einstellungen → Sicherung, oder muster backup setup --second), die dann an seine Stelle tritt.
member-no-address = ohne Adresse

## New PCs

pcs-waiting =
    { $count ->
        [one] { $count } neuer PC wartet schon:
       *[other] { $count } neue PCs warten schon:
    }
    { $pcs }
    
    Frag „welche Platten hat { $first }“, oder sag „installiere Debian auf { $first }“. Mehrere zusammen gibst du auf der Seite unter „Neue PCs“ frei. Ich frage, bevor ich etwas lösche.
pcs-how-to-join =
    Es gibt zwei Wege:
    - Der PC ist leer oder darf gelöscht werden: Verbinde ihn per Kabel und starte ihn von Musters Stick („PC hinzufügen“ auf der Seite) oder vom Netzwerk. Er erscheint hier, und ich frage dich, bevor ich etwas installiere.
    - Auf ihm läuft schon Debian: Sag „füge einen Rechner namens lab-7 hinzu“.
pcs-none-waiting = Kein PC wartet. Hier erscheint einer, sobald er von Musters Stick oder vom Netzwerk gestartet ist.
inspection-plan = Startet { $machine } ({ $pc }) in den nächsten { $minutes } Minuten vom Netzwerk, meldet er Prozessor, Speicher und Platten. Keine Platte wird beschrieben.
install-plan = Debian auf { $machine } ({ $pc }) installieren.
install-plan-renamed = Debian auf { $machine } ({ $pc }) installieren, der dann { $name } heißt.
install-in-use = ER IST IN BETRIEB: { $machine } ist { $state }, und was er gerade tut, endet.
install-disk =
    Platte: { $disk }
    ALLES AUF DIESER PLATTE GEHT VERLOREN.
install-disk-unseen = { $selector }; noch keine Untersuchung hat seine Platten gesehen
install-disk-kept = Unberührt bleibt: { $disk }
install-begins = Es beginnt mit dem nächsten Start vom Stick oder vom Netzwerk, binnen { $minutes } Minuten.
