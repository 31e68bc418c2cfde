fact-ports = Show the open ports of { $machines }
ports-summary =
    { $count ->
        [0] { $machine } listens on no port that other machines can reach.
        [one] { $machine } listens on one port in the network: { $names }.
       *[other] { $machine } listens on { $count } ports in the network: { $names }.
    }
ports-one =
    { $state ->
        [closed] Nothing listens on port { $port } of { $machine }.
        [local] Listening on port { $port } of { $machine }, only for that machine itself: { $names }.
       *[open] Listening on port { $port } of { $machine }: { $names }.
    }

fact-reach = Try to reach { reach-target } from { $machines }
reach-target =
    { $port ->
        [0] { $host }
       *[other] port { $port } of { $host }
    }
reach-summary =
    { $result ->
        [reached] { $machine } reaches { reach-target } in { $milliseconds } ms.
        [refused] { $machine } cannot connect to { reach-target }: the connection is refused.
        [timeout] { $machine } gets no answer from { reach-target }: it is off, or a firewall drops the packets.
        [no-route] { $machine } has no route to { $host }.
        [unknown-name] { $machine } cannot resolve { $host }: there is no such name.
        [no-dns] { $machine } cannot resolve { $host }: its name server does not answer.
       *[unreachable] { $machine } cannot reach { reach-target }: it is off, or a firewall rejects the packets.
    }
