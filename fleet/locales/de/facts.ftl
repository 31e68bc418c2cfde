fact-unreachable = { $machine } antwortet nicht: wohl ausgeschaltet oder ohne Netz.
fact-failed = { $machine }: { $why }
fact-failed-named = { $why }
fact-unreadable = Die Antwort von { $machine } hat nicht die erwartete Form.
fact-unreadable-remedy = Dafür braucht es Debian 12 oder 13 mit systemd und python3.
fact-cut = Auf { $machine } gibt es mehr, als hier steht.
fact-down =
    { $status ->
        [off] { $machine } ist ausgeschaltet. Wecke den Rechner, um das zu sehen.
       *[offline] { $machine } ist nicht erreichbar. Prüfe Strom und Netz, oder wecke den Rechner.
    }
