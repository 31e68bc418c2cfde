machine-state =
    { $machine } { $state ->
        [discovered] waits for your decision
        [approved] has not joined yet
        [installing] is being installed
        [installed] is installed and booting
        [called-home] has joined and is configured next
        [configuring] is being configured
        [ready] is ready
        [failed] needs help
        [retired] is removed
       *[other] { $state }
    }
machine-failed-hint = Say “try again”, or “what happened on { $machine }”.
machines-none = There is no computer yet. Say “add my new PC”.
machines-all-ready = All { $count } computers are ready:
machines-some-ready = { $ready } of { $count } computers are ready:
jobs-none = There is no provisioning job yet.
events-none = Nothing happened yet.
todo-none = TODO.md has no open entry.
