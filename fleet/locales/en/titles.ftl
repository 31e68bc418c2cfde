title-provision = Configure { $machines }
operation-provision-machine = Configure { $machines }
title-ssh = Run “{ $command }” on { $machines }
operation-inspect-machine = Look at the parts of { $machines } when it starts next
operation-approve-install = Erase a disk of { $machines } and install Debian on it
title-retry-run = Retry: { $what }
title-cancel-run = Cancel: { $what }
operation-build-cluster = Make one cluster of all computers that are ready
operation-bootstrap-agent = Run the agent itself on the cluster
operation-upgrade-cluster = Upgrade Consul and Nomad, one computer at a time
operation-recover-cluster = Let the cluster go on with the servers that are left
operation-deploy-expert = Run “{ $name }” on the cluster
operation-place-experts = Give each computer of the cluster a language model
operation-place-experts-check = Preview which computer would serve which language model
operation-serve-model =
    { $model ->
        [auto] Serve the language model that suits { $machines } best
       *[other] Serve the language model { $model } on { $machines }
    }
operation-serve-model-check = Preview a language model on { $machines }
operation-stop-model = Stop the language model of { $machines }
operation-stop-model-check = Preview stopping the language model of { $machines }
operation-check-cluster = Look after the cluster now
operation-backup-cluster = Copy the cluster's state into a file
operation-build-llama-cpp = Build the program that serves language models
operation-build-netboot-assets = Download the files that PCs start from

titles-playbook = Run the playbook on { $machines }
titles-named-playbook = Run { $playbook } on { $machines }
titles-other = Run “{ $name }”
titles-other-for = Run “{ $name }” for { $machines }
titles-all-machines = all machines
titles-machine-count = { $count } machines

asked-by-chat = asked by you
asked-by-voice = asked by you, by voice
asked-by-mcp = asked by another program
asked-by-model = asked by the agent
asked-by-page = asked by you
