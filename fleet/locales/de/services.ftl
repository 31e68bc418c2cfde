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
service-powers-off-remedy = Nimm muster reboot oder muster power-off.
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
result-service-finished = { $detail } ist auf { $machine } gelaufen und hat ohne Fehler geendet.
