operation-restart-service = Den Dienst { $service } auf { $machines } neu starten
result-restarted = { $detail } ist auf { $machine } neu gestartet.
service-preview = { $unit } ist { $state }{ $boot ->
        [enabled] { " " }und startet mit dem Rechner
        [disabled] { " " }und startet nicht mit dem Rechner
       *[other] { "" }
    }.
service-unknown = { $machine } hat keinen Dienst { $service }.
service-unknown-remedy = Die Dienste zeigt: muster look services --on { $machine }
service-powers-off = { $service } würde den Rechner herunterfahren.
service-powers-off-remedy = Nimm muster machine reboot oder muster machine power-off.
service-impossible = Das geht mit { $service } auf { $machine } nicht: { $cause ->
        [masked] Der Dienst ist maskiert
        [manual] Nur andere Units dürfen ihn starten oder stoppen
        [static] Er hat keine Einstellung für den Systemstart; andere Units starten ihn
        [transient] Es gibt ihn nur, bis er endet
       *[other] Seine Unit-Datei fehlt oder ist ungültig
    }.
service-not-running = { $service } läuft nicht: { $cause ->
        [crashes] Der Dienst endet und wird immer wieder neu gestartet
        [condition] systemd hat ihn übersprungen, weil eine seiner Bedingungen nicht erfüllt ist
       *[other] Der Dienst ist fehlgeschlagen
    }.
service-restart-no-help = Der Neustart hat nicht geholfen. Suche die Ursache im Protokoll des Dienstes.
result-service-finished = { $detail } ist auf { $machine } gelaufen und hat ohne Fehler geendet.
operation-start-service = Den Dienst { $service } auf { $machines } starten
operation-stop-service = Den Dienst { $service } auf { $machines } stoppen
operation-enable-service = Den Dienst { $service } auf { $machines } mit dem Rechner starten lassen
operation-disable-service = Den Dienst { $service } auf { $machines } nicht mehr mit dem Rechner starten lassen
result-started = { $detail } läuft auf { $machine }.
result-already-running = { $detail } lief schon auf { $machine }.
result-stopped = { $detail } ist auf { $machine } gestoppt.
result-already-stopped = { $detail } war auf { $machine } schon gestoppt.
result-enabled = { $detail } startet auf { $machine } jetzt mit dem Rechner.
result-already-enabled = { $detail } startet auf { $machine } schon mit dem Rechner.
result-disabled = { $detail } startet auf { $machine } nicht mehr mit dem Rechner.
result-already-disabled = { $detail } startete auf { $machine } schon vorher nicht mit dem Rechner.
result-note-starts-at-boot = Beim nächsten Hochfahren startet der Dienst wieder, wenn du ihn nicht deaktivierst.
result-note-triggered = { $detail } kann ihn wieder starten.
