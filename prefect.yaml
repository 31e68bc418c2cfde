# What can be started, by whom, and where it runs. Applied by `python -m flows.runtime.register`.
#
# Of the catalogue's entries, only those with `flow` are listed: the others' deployments are generated.
# Entries with other fields than these go through `prefect deploy`, which slows down every start.
# Entrypoints are module paths: nothing is pulled or copied, the checkout's own code runs.
# The tags `agent:read`, `agent:write` and `agent:destructive` say who may start a deployment.
name: muster
pull: []

definitions:
  pool: &provisioning
    name: "{{ $MUSTER_WORK_POOL }}"

deployments:
  - name: handle-call-home
    entrypoint: flows.handle_call_home.handle_call_home
    description: Configure a machine that called home, verify it, and call it ready.
    # The outbox alone starts it: it needs a job.
    tags: [internal]
    work_pool: *provisioning

  - name: provision-machine
    entrypoint: flows.provision_machine.provision_machine
    description: Configure a machine that has called home before, verify it, and call it ready.
    tags: [agent:write]
    work_pool: *provisioning

  - name: run-playbook
    entrypoint: flows.run_playbook.run_playbook
    description: Run a playbook on one machine, some, or the whole fleet.
    tags: [agent:write]
    work_pool: *provisioning

  - name: run-plan
    entrypoint: flows.run_plan.run_plan
    description: Perform several operations in order, and stop at the first failure.
    # With `operation` it gets no generic tool, which would bypass the policy's rules for its steps.
    tags: [agent:write, operation]
    work_pool: *provisioning

  - name: build-cluster
    entrypoint: flows.build_cluster.build_cluster
    description: Join all machines that are ready to one cluster, and choose its servers.
    tags: [agent:write]
    work_pool: *provisioning

  - name: bootstrap-agent
    entrypoint: flows.bootstrap_agent.bootstrap_agent
    description: Run the control node's agent as a job of its cluster.
    tags: [agent:write]
    work_pool: *provisioning

  - name: recover-cluster
    entrypoint: flows.recover_cluster.recover_cluster
    description: Recover a cluster that has lost its quorum, or whose addresses changed.
    tags: [agent:write]
    work_pool: *provisioning

  - name: upgrade-cluster
    entrypoint: flows.upgrade_cluster.upgrade_cluster
    description: Upgrade Consul and Nomad after a backup, one machine at a time.
    tags: [agent:write]
    work_pool: *provisioning

  - name: deploy-expert
    entrypoint: flows.deploy_job.deploy_job
    description: Run a job of the site folder on the cluster, or its new version.
    tags: [agent:write]
    work_pool: *provisioning

  - name: place-experts
    entrypoint: flows.place_experts.place_experts
    description: Give each machine of the cluster the language model that fits it.
    tags: [agent:write]
    work_pool: *provisioning

  - name: serve-model
    entrypoint: flows.serve_model.serve_model
    description: Start a language model on one machine of the cluster, and keep that choice.
    tags: [agent:write]
    work_pool: *provisioning

  - name: add-model
    entrypoint: flows.add_model.add_model
    description: Download a GGUF language model from the Hugging Face Hub, and list it.
    tags: [agent:write]
    work_pool: *provisioning

  - name: stop-model
    entrypoint: flows.stop_model.stop_model
    description: Stop the language model of one machine of the cluster.
    tags: [agent:write]
    work_pool: *provisioning

  # These two are paused until there is a cluster (fleet/backups/standing_schedules.py).
  - name: check-cluster
    entrypoint: flows.check_cluster.check_cluster
    description: Repair the cluster where possible, and note in TODO.md what needs a person.
    tags: [agent:write]
    work_pool: *provisioning
    schedules:
      - cron: "7 * * * *"
        timezone: UTC

  - name: backup-cluster
    entrypoint: flows.backup_cluster.backup_cluster
    description: Write an encrypted copy of the cluster's state into Muster's home.
    tags: [agent:write]
    work_pool: *provisioning
    schedules:
      - cron: "37 2 * * *"
        timezone: UTC

  # And these two until there is a backup repository.
  - name: backup-home
    entrypoint: flows.backup_home.backup_home
    description: Back up Muster's home, its databases, the site folder and jobs' volumes.
    tags: [agent:write]
    work_pool: *provisioning
    schedules:
      - cron: "47 * * * *"
        timezone: UTC

  - name: setup-backup
    entrypoint: flows.setup_backup.setup_backup
    description: Choose the machine that keeps Muster's backups, and make the first backup.
    tags: [agent:write]
    work_pool: *provisioning

  - name: check-backup
    entrypoint: flows.check_backup.check_backup
    description: Read the newest backup back, and open its databases.
    tags: [agent:write]
    work_pool: *provisioning
    schedules:
      - cron: "17 4 * * 0"
        timezone: UTC

  # The catalogue's entries for these keep models out.
  - name: restore-cluster
    entrypoint: flows.restore_cluster.restore_cluster
    description: Replace the cluster's jobs, variables, settings and tokens with a backup.
    tags: [internal]
    work_pool: *provisioning

  - name: replace-machine
    entrypoint: flows.replace_machine.replace_machine
    description: Bring a dead member's applications back on the other members.
    tags: [internal]
    work_pool: *provisioning

  - name: move-control-node
    entrypoint: flows.move_control_node.move_control_node
    description: Make a machine the control node, and stop Muster on this computer.
    tags: [internal]
    work_pool: *provisioning

  - name: keep-standby
    entrypoint: flows.keep_standby.keep_standby
    description: Make a machine the standby control node, or refresh its copy.
    tags: [internal]
    work_pool: *provisioning

  - name: remove-standby
    entrypoint: flows.keep_standby.remove_standby
    description: Go on without a standby, and delete its copy.
    tags: [internal]
    work_pool: *provisioning

  - name: backup-volume
    entrypoint: flows.backup_volume.backup_volume
    description: Back up one host volume.
    tags: [internal]
    work_pool: *provisioning

  - name: restore-volume
    entrypoint: flows.place_volume.restore_volume
    description: Restore a host volume from a backup, on its own machine or on another.
    tags: [internal]
    work_pool: *provisioning

  - name: move-volume
    entrypoint: flows.place_volume.move_volume
    description: Move a host volume, and the jobs that use it, to another machine.
    tags: [internal]
    work_pool: *provisioning

  - name: build-netboot-assets
    entrypoint: flows.build_netboot_assets.build_netboot_assets
    description: Freeze what PCs boot and install from, verify it, and make it live.
    tags: [agent:write]
    work_pool: *provisioning

  - name: build-llama-cpp
    entrypoint: flows.build_llama_cpp.build_llama_cpp
    description: Build the program that serves language models, for all machines of the cluster.
    tags: [agent:write]
    work_pool: *provisioning

  - name: follow-addresses
    entrypoint: flows.follow_addresses.follow_addresses
    description: Bring the cluster, its jobs and the machines' URLs of Muster to the present addresses.
    tags: [internal]
    work_pool: *provisioning

  - name: record-failure
    entrypoint: flows.record_failure.record_failure
    description: Write the failed attempts of a run into TODO.md.
    tags: [internal]
    work_pool: *provisioning
