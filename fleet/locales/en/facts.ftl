fact-unreachable = { $machine } does not answer: probably switched off, or not on the network.
fact-failed = { $machine }: { $why }
fact-unreadable = The answer of { $machine } is not in the expected form.
fact-unreadable-remedy = Facts need Debian 12 or 13 with systemd and python3.
fact-cut = { $machine } has more than is shown here.
