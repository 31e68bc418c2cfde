fact-ports = Die offenen Ports von { $machines } zeigen
ports-summary =
    { $count ->
        [0] { $machine } lauscht auf keinem Port, den andere Rechner erreichen.
        [one] { $machine } lauscht im Netz auf einem Port: { $names }.
       *[other] { $machine } lauscht im Netz auf { $count } Ports: { $names }.
    }
ports-one =
    { $state ->
        [closed] Auf Port { $port } von { $machine } lauscht nichts.
        [local] Auf Port { $port } von { $machine } lauscht, nur für diesen Rechner selbst: { $names }.
       *[open] Auf Port { $port } von { $machine } lauscht: { $names }.
    }

fact-reach = Von { $machines } aus versuchen, { reach-target } zu erreichen
reach-target =
    { $port ->
        [0] { $host }
       *[other] Port { $port } von { $host }
    }
reach-summary =
    { $result ->
        [reached] { $machine } erreicht { reach-target } in { $milliseconds } ms.
        [refused] { $machine } erreicht { reach-target } nicht: Die Verbindung wird abgelehnt.
        [timeout] { $machine } bekommt von { reach-target } keine Antwort: Das Ziel ist aus, oder eine Firewall verwirft die Pakete.
        [no-route] { $machine } hat keine Route zu { $host }.
        [unknown-name] { $machine } kann { $host } nicht auflösen: Den Namen gibt es nicht.
        [no-dns] { $machine } kann { $host } nicht auflösen: Der Nameserver antwortet nicht.
       *[unreachable] { $machine } erreicht { reach-target } nicht: Das Ziel ist aus, oder eine Firewall weist die Pakete ab.
    }
