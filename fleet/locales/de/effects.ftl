## What a playbook would change: "3 files change, nothing restarts"

effects-none = nichts ändert sich
effects-files =
    { $count ->
        [one] { $count } Datei
       *[other] { $count } Dateien
    }
effects-packages =
    { $count ->
        [one] { $count } Paket
       *[other] { $count } Pakete
    }
effects-others =
    { $count ->
        [one] { $count } andere Sache
       *[other] { $count } andere Sachen
    }
effects-summary =
    { $count ->
        [0] { $restarts }
        [one] { $changes } ändert sich, { $restarts }
       *[other] { $changes } ändern sich, { $restarts }
    }
effects-reboot = der Rechner startet neu
effects-restarts =
    { $count ->
        [0] nichts startet neu
        [one] { $names } startet neu
       *[other] { $names } starten neu
    }
effects-many-restarts = { $count } Dienste starten neu
