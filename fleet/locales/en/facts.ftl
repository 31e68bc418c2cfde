fact-unreachable = { $machine } does not answer: probably switched off, or not on the network.
fact-failed = { $machine }: { $why }
fact-failed-named = { $why }
fact-unreadable = The answer of { $machine } is not in the expected form.
fact-unreadable-remedy = Facts need Debian 12 or 13 with systemd and python3.
fact-cut = { $machine } has more than is shown here.
fact-down =
    { $status ->
        [off] { $machine } is switched off. Wake it to see this.
       *[offline] { $machine } is offline. Check its power and its network, or wake it.
    }
