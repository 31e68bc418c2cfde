## Reachability

ssh-unreachable =
    { $count ->
        [one] { $names } antwortet
       *[other] { $names } antworten
    } nicht: wohl ausgeschaltet oder ohne Netz.
ssh-unreachable-remedy =
    { $count ->
        [one] Schalte den Rechner ein
       *[other] Schalte sie ein
    }, warte eine Minute, und sag es noch einmal.
awake-all =
    { $count ->
        [1] { $names } ist an.
       *[other] Ja, alle { $count } sind an.
    }
awake-some = { $count } von { $total } sind an.
awake-off =
    { $count ->
        [one] { $names } antwortet
       *[other] { $names } antworten
    } nicht: wohl aus oder ohne Netz.
awake-new =
    { $count ->
        [one] { $names } ist noch nicht dabei.
       *[other] { $names } sind noch nicht dabei.
    }
shell-not-joined = { $machine } ist noch nicht dabei, also führt kein SSH hin.
shell-command = So kommst du in einem Terminal dieses Computers auf { $machine }:

## Summaries of command output

ssh-failed = „{ $command }“ ging auf { $machine } schief: { $why }
ssh-output =
    { $count ->
        [0] „{ $command }“ ist auf { $machine } erledigt.
        [1] { $machine } antwortet: { $line }
       *[other] „{ $command }“ hat auf { $machine } { $count } Zeilen ausgegeben.
    }
ssh-log-empty = Das Protokoll von { $machine } ist leer.
ssh-log =
    Von den letzten { $count } Zeilen im Protokoll von { $machine } { $errors ->
        [0] meldet keine einen Fehler
        [one] meldet eine einen Fehler
       *[other] melden { $errors } Fehler
    }. Die neuesten:
    { $lines }
ssh-failed-services =
    { $count ->
        [0] Alle Dienste von { $machine } sind in Ordnung.
        [one] { $count } Dienst von { $machine } ist gescheitert: { $names }.
       *[other] { $count } Dienste von { $machine } sind gescheitert: { $names }.
    }
ssh-updates =
    { $count ->
        [0] { $machine } ist auf dem neuesten Stand.
        [one] { $count } Paket von { $machine } kann aktualisiert werden: { $names }.
       *[other] { $count } Pakete von { $machine } können aktualisiert werden: { $names }.
    }
ssh-processes = { $machine } arbeitet vor allem an: { $names }.
ssh-service =
    Dieser Dienst { $state ->
        [active] läuft
        [inactive] läuft nicht
       *[failed] ist gescheitert
    } auf { $machine }.
ssh-users = Angemeldet auf { $machine }: { $names }.
