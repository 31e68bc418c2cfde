fact-services = Show the services of { $machines }
services-summary =
    { $count ->
        [0] No service of { $machine } has failed.
        [one] { $count } service of { $machine } failed: { $names }.
       *[other] { $count } services of { $machine } failed: { $names }.
    } Running: { $running }.
services-one =
    { $state ->
        [running] { $name } runs on { $machine }.
        [stopped] { $name } does not run on { $machine }.
        [failed] { $name } has failed on { $machine }.
        [restarting] { $name } keeps restarting on { $machine }.
        [missing] { $machine } has no service { $name }.
       *[other] { $name } is { $state } on { $machine }.
    }

fact-processes = Show the processes of { $machines }
processes-summary =
    Top processes on { $machine }{ $by ->
        [memory] {" "}by memory
       *[cpu] {""}
    }: { $names }.

fact-logins = Show who is logged in on { $machines }
logins-summary =
    { $count ->
        [0] Nobody is logged in on { $machine }.
       *[other] Logged in on { $machine }: { $names }.
    }
