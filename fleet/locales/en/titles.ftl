title-provision = Configure { $machines }
title-flow-provision-machine = Configure { $machines }
title-ssh = Run “{ $command }” on { $machines }
operation-inspect-machine = Look at the parts of { $machines } when it starts next
operation-approve-install = Erase a disk of { $machines } and install Debian on it
title-retry-run = Repeat the last task for { $machines }
title-cancel-run = Stop the running task for { $machines }
title-flow-build-cluster = Make one cluster of all computers that are ready
title-flow-bootstrap-agent = Run the agent itself on the cluster
title-flow-upgrade-cluster = Upgrade Consul and Nomad, one computer at a time
operation-recover-cluster = Let the cluster go on with the servers that are left
title-flow-deploy-expert = Run “{ $name }” on the cluster
title-flow-place-experts = Give each computer of the cluster a language model
title-flow-place-experts-check = Preview which computer would serve which language model
title-flow-serve-model =
    { $model ->
        [auto] Serve the language model that suits { $machines } best
       *[other] Serve the language model { $model } on { $machines }
    }
title-flow-serve-model-check = Preview a language model on { $machines }
title-flow-stop-model = Stop the language model of { $machines }
title-flow-stop-model-check = Preview stopping the language model of { $machines }
title-flow-check-cluster = Look after the cluster now
title-flow-backup-cluster = Copy the cluster's state into a file
title-flow-build-llama-cpp = Build the program that serves language models
title-flow-build-netboot-assets = Download the files that PCs start from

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
