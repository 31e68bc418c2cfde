## Reachability

ssh-unreachable =
    { $count ->
        [one] { $names } does
       *[other] { $names } do
    } not answer: probably switched off, or not on the network.
ssh-unreachable-remedy =
    { $count ->
        [one] Switch it on
       *[other] Switch them on
    }, wait a minute, and say it again.
awake-all =
    { $count ->
        [1] { $names } is on.
       *[other] Yes, all { $count } are on.
    }
awake-some = { $count } of { $total } are on.
awake-off =
    { $count ->
        [one] { $names } does
       *[other] { $names } do
    } not answer: probably off, or without network.
awake-new =
    { $count ->
        [one] { $names } has not joined yet.
       *[other] { $names } have not joined yet.
    }
shell-not-joined = { $machine } has not joined yet, so SSH cannot reach it.
shell-command = In a terminal of this computer, this gives you a shell on { $machine }:

## Summaries of command output

ssh-failed = “{ $command }” failed on { $machine }: { $why }
ssh-output =
    { $count ->
        [0] “{ $command }” printed nothing on { $machine }.
        [1] { $machine } answers: { $line }
       *[other] { $machine } answers:
            { $block }
    }

## Failed connections

ssh-off = { $machine } is off.
ssh-off-remedy = Wake it, then retry.
ssh-silent =
    { $absent ->
        [1] { $machine } is off or not on the network: it
       *[0] { $machine }
    } did not answer over SSH at { $address }.
ssh-silent-remedy = Check that it is powered on and on the network, then retry the run. If its address has changed: muster machine address { $machine } ADDRESS
cluster-no-server =
    { $causes } { $count ->
        [one] It is the cluster's only server.
       *[other] So none of the cluster's { $count } servers answers.
    }
