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
        [0] „{ $command }“ hat auf { $machine } nichts ausgegeben.
        [1] { $machine } antwortet: { $line }
       *[other] { $machine } antwortet:
            { $block }
    }

## Failed connections

ssh-off = { $machine } ist aus.
ssh-off-remedy = Wecke den Rechner, und versuche es dann noch einmal.
ssh-silent =
    { $absent ->
        [1] { $machine } ist aus oder nicht im Netz und
       *[0] { $machine }
    } hat unter { $address } nicht auf SSH geantwortet.
ssh-silent-remedy = Prüfe, ob der Rechner eingeschaltet und im Netz ist, und versuche es dann noch einmal. Falls sich seine Adresse geändert hat: muster machine address { $machine } ADRESSE
cluster-no-server =
    { $causes } { $count ->
        [one] Das ist der einzige Server des Clusters.
       *[other] Daher antwortet keiner der { $count } Server des Clusters.
    }
