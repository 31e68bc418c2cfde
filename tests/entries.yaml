---
# The entries of `./muster test long` and `metal`, and the paths that each covers.
# An entry covers what it is there to test, not everything that it happens to run.
# A path is a file, a folder that ends with /, or a glob. Markdown files are never covered.

# Groups of paths. `covers` takes these names and plain paths. `*` stays within one folder, so
# "*/backups/" is that subject's folder in fleet/, tasks/ and catalogue/.
areas:
  # The subjects.
  applications: ["*/applications/", flows/steps/applications/, flows/deploy_job.py, flows/first_application.py,
                 cli/commands/job_deploy.py, clients/ssh/, monitor/application_watch.py, playbooks/compose.yaml,
                 roles/compose/]
  backups: ["*/backups/", fleet/home/state/, flows/*backup*.py, flows/place_volume.py, cli/commands/backup.py,
            cli/commands/backup_restore.py, clients/*backup*.py, clients/restic*.py]
  cluster: ["*/cluster/", flows/steps/cluster/, flows/*_cluster.py, playbooks/cluster*.yaml]
  health: ["*/health/", fleet/machines/readings/, monitor/]
  models: ["*/models/", flows/steps/models/, flows/*_model.py, flows/bootstrap_agent.py, flows/build_llama_cpp.py,
           flows/place_experts.py, nomad/, playbooks/experts.yaml, roles/bootstrap_agent/, roles/expert/,
           standalone/member/llama_serve.py]
  rooms: ["*/rooms/", clients/voice/]

  # Parts of a subject that have entries of their own.
  addresses: [flows/follow_addresses.py, monitor/address_*.py, "*/*/*address*.py", tasks/backups/locate.py]
  boot: [fleet/machines/installation/, fleet/machines/registry/grant*.py, lab/pc*.py, lab/pxe.py, lab/qemu.py,
         netboot/boot/, netboot/boot_lookups.py, netboot/moved_machines.py, netboot/seed/]
  call-home: [flows/handle_call_home.py, flows/steps/machines/, netboot/dispatch/, netboot/first_boot/,
              netboot/writer.py, standalone/member/muster_*.py, tasks/machines/ssh.py]
  cluster-roles: [roles/consul/, roles/hashicorp/, roles/nomad/]
  control-node: [inventory/control_nodes.yaml, roles/provisioning_api/, roles/pxe_server/, roles/skip_self/]
  control-node-install: [cli/control_node/, runtime/console/, standalone/first_boot/, tasks/home/]
  fencing: [clients/*fencing.py, clients/ssh/fencing.py, fleet/home/active.py, monitor/fence.py]
  first-boot: [netboot/first_boot/, standalone/member/muster_*.py]
  generic-stick: [cli/commands/*stick.py, netboot/seed/, netboot/stick.py, tasks/home/public_source.py]
  local-model: [runtime/local_model/, standalone/member/llama_serve.py, fleet/models/, tasks/models/]
  move: ["*/*/*move.py", flows/move_control_node.py, runtime/up/moving.py, tasks/home/move/]
  operations: [catalogue/*.py, catalogue/machines/, fleet/machines/operations/, flows/operations.py, flows/steps/*.py,
               flows/steps/operations/, standalone/member/probes/, tasks/machines/*.py]
  recovery: [clients/cluster/backups.py, clients/cluster/recovery.py, flows/backup_cluster.py, flows/re*_cluster.py,
             playbooks/cluster_recovery.yaml]
  replacement: [flows/replace_machine.py, fleet/backups/replacement.py, flows/steps/applications/,
                flows/steps/cluster/rebuild.py]
  updater: ["*/*/self_update.py", cli/self_update/, playbooks/self_update.yaml, standalone/updater/]
  volumes: ["*/*/*volume*.py", flows/*_volume.py, clients/repository_files/, clients/volume_backups.py,
            roles/backup_target/, standalone/member/volume_backup/, tasks/applications/, tasks/backups/volumes/]
  votes: [clients/cluster/voters.py, flows/steps/cluster/leave.py, flows/steps/cluster/stray_voters.py,
          roles/consul/files/]

  # What serves all subjects.
  agent: [agent_app/*.py, agent_app/memory/, agent_app/pipeline/, agent_app/storage/]
  agent-actions: [agent_app/approvals/, agent_app/conversation/, agent_app/runs/, agent_app/tools/]
  agent-models: [agent_app/llm/, agent_app/routing/]
  agent-protocols: [agent_app/web/auth/, agent_app/web/protocols/, fleet/home/keys.py]
  api: [fleet/base/web/, netboot/*.py, netboot/api/]
  laboratory: [lab/, runtime/up/laboratory/]
  page: [agent_app/ui/, agent_app/web/*.py, agent_app/web/api/]
  runs: [clients/prefect/, flows/record_failure.py, flows/run_playbook.py, flows/runtime/, prefect.yaml,
         standalone/member/module_server.py, tasks/machines/ansible/]
  up: [cli/commands/up.py, muster, runtime/prefect/, runtime/up/*.py]
  voice: [agent_app/speech/, agent_app/voice/]

# A change to these voids every pass.
pins: [tests/runner/programs.py, constraints.txt, standalone/launcher/python-x86_64.lock]

# A release needs a pass of these since the pins last changed. None needs KVM or a physical PC.
release:
  - e2e/household/test_household_later.py
  - e2e/buttons/test_buttons.py
  - e2e/household/test_standby.py
  - e2e/rooms/test_rooms.py
  - e2e/models/test_pool.py
  - e2e/household/test_first_pc.py
  - e2e/home/test_self_update.py

# What `./muster test full` tests, so that no entry needs to. A new folder is in neither until you add it.
ci: [agent_app/, catalogue/, cli/, clients/, fleet/*.py, fleet/base/, fleet/home/, fleet/locales/, fleet/machines/,
     flows/, inventory/, netboot/, playbooks/, runtime/, standalone/, tasks/, ansible.cfg]

# Each entry is named by its file below tests/, unless `files` lists several that share servers.
# `estimate` is its wall time in minutes (by default 10), until tests/passes.json has a measured one.
# `alone` entries need all cores: emulated PCs, and real models.
# An entry runs the tests that are marked `long`.
entries:
  e2e/applications/test_application_data.py:
    shard: replace
    covers: [volumes, catalogue/applications/previews/outside_folders.py, fleet/applications/outside_folders.py,
             fleet/applications/layers.py, roles/compose/files/muster-compose/layers.py,
             roles/compose/files/muster-compose/outside.py]
  e2e/applications/test_excluded_folder.py:
    shard: replace
    covers: [volumes, fleet/applications/compose/left_out.py, fleet/applications/demand.py]
  e2e/backups/test_backup_and_restore.py:
    shard: backups
    covers: [backups]
  e2e/backups/test_live_databases.py:
    shard: databases
    covers: [standalone/member/volume_backup/, tasks/backups/save_volumes.py, clients/repository_files/]
  e2e/backups/test_volumes.py:
    shard: backups
    covers: [volumes, backups, fleet/cluster/jobs/, tasks/cluster/, flows/deploy_job.py, fencing]
  e2e/buttons/test_buttons.py:
    shard: buttons
    alone: true
    estimate: 40
    covers: [applications, backups, cluster, operations, page, replacement, volumes, clients/conda_forge.py,
             clients/host_programs.py, runtime/packages.py, docs/examples/guestbook/, docs/examples/lab-registry.yaml,
             tests/support/buttons/]
  e2e/clients/test_home_assistant.py:
    shard: clients
    covers: [agent-protocols, voice]
  e2e/clients/test_open_webui.py:
    shard: clients
    covers: [agent-protocols]
  e2e/cluster/test_cluster_operations.py:
    shard: operations
    covers: [cluster, cluster-roles, operations]
  e2e/cluster/test_cluster_up.py:
    shard: cluster
    alone: true
    covers: [cluster, cluster-roles, models, laboratory]
  e2e/cluster/test_main_job.py:
    shard: daily
    covers: [call-home, up, laboratory, roles/common/, playbook.yaml]
  e2e/cluster/test_replace_machine.py:
    shard: replace
    covers: [replacement, fencing, volumes, cluster]
  e2e/differential/test_plain_compose.py:
    shard: differential
    covers: [applications, tests/e2e/differential/cases/]
  e2e/health/test_chaos.py:
    shard: flows
    covers: [runs, call-home, up]
  e2e/health/test_fault_drill.py:
    shard: conditions
    covers: [health, fleet/cluster/jobs/, tasks/cluster/]
  e2e/home/test_bare_debian.py:
    shard: update
    estimate: 15
    covers: [muster, standalone/launcher/, lab/wheels.py]
  e2e/home/test_control_laboratory.py:
    shard: control-node
    covers: [control-node, runtime/up/laboratory/control_agent.py, runtime/up/laboratory/control_node.py,
             lab/control_node*.py]
  e2e/home/test_move.py:
    shard: move
    covers: [move, control-node-install]
  e2e/home/test_self_update.py:
    shard: update
    covers: [updater, agent_app/schema/, agent_app/storage/downgrade.py, runtime/rollback.py,
             tasks/backups/before_update.py, hatch_build.py, muster, muster_product/, pyproject.toml]
  e2e/household/test_first_pc.py:
    shard: install
    covers: [control-node-install, fleet/backups/page_restore.py, fleet/health/first_steps.py, roles/provisioning_api/]
  e2e/household/test_household.py:
    shard: household
    covers: [applications, backups, cluster, cluster-roles, health, volumes, updater, fencing, addresses, control-node,
             control-node-install, move]
  e2e/household/test_household_daily.py:
    shard: household
    covers: [applications, standalone/member/application_files.py, volumes]
  e2e/household/test_household_deaths.py:
    shard: household
    covers: [applications, backups, cluster, cluster-roles, health, volumes, replacement, fencing,
             standalone/member/control_node_watcher.py]
  e2e/household/test_household_later.py:
    shard: household
    covers: [applications, backups, cluster, health, replacement, flows/runtime/masking.py, volumes, votes]
  e2e/household/test_household_seeds.py:
    shard: household
    covers: [applications, backups, cluster, cluster-roles, health, volumes, updater, fencing, addresses]
  e2e/household/test_restore_beside_servers.py:
    shard: household
    covers: [control-node-install, fencing, votes]
  e2e/household/test_standby.py:
    shard: household
    alone: true
    estimate: 41
    covers: [fencing, move, standalone/standby/, "*/*standby*.py", "*/*/*standby*.py", monitor/cut_off.py,
             tasks/home/control_node/, flows/steps/cluster/former_agent.py, clients/restic_locks.py]
  e2e/household/test_standby_upkeep.py:
    shard: household
    alone: true
    estimate: 55
    covers: [updater, runtime/console/, flows/keep_standby.py, monitor/standby_feed.py, tasks/home/move/]
  e2e/kernel/test_real_kernel.py:
    shard: kernel
    covers: [cluster-roles, roles/compose/, roles/docker/, "*/*/*data_disk.py", roles/common/files/muster_data_disk.py,
             catalogue/machines/disks.py, standalone/member/volume_backup/]
  e2e/machines/test_add_machine_in_use.py:
    shard: roles
    covers: [cli/commands/machine_add.py, clients/ssh/owner_login.py, fleet/machines/careful.py, first-boot]
  e2e/machines/test_daily_operations.py:
    shard: daily
    covers: [operations, agent-actions, fleet/base/schedules.py, fleet/base/times/, flows/run_plan.py]
  e2e/machines/test_generic_stick_boot.py:
    shard: boot
    alone: true
    covers: [generic-stick]
  e2e/machines/test_new_addresses.py:
    shard: addresses
    covers: [addresses, cluster, cluster-roles]
  e2e/machines/test_pc_boot.py:
    shard: boot
    alone: true
    covers: [boot]
  e2e/models/test_ollama.py:
    shard: ollama
    covers: [agent-models]
  e2e/models/test_pool.py:
    shard: pool
    alone: true
    covers: [models, agent-models, lab/cgroups.py, lab/meminfo.py]
  e2e/models/test_small_model.py:
    shard: models
    alone: true
    covers: [agent-actions, agent-models, local-model]
  e2e/models/test_vision.py:
    shard: models
    alone: true
    covers: [agent_app/tools/vision.py, local-model, models]
  e2e/page:
    files: [e2e/page/test_*.py]
    shard: page
    covers: [page]
  e2e/page/compose/test_applications.py:
    shard: compose
    covers: [applications, volumes, agent_app/ui/*/application*.js, agent_app/ui/components/compose_form.js]
  e2e/page/compose/test_closed.py:
    shard: compose
    covers: [fleet/applications/gate.py, fleet/applications/compose/confinement.py,
             roles/compose/files/muster-compose/gate.py, roles/compose/files/muster-compose/firewall.py,
             agent_app/web/api/application_entrance.py,
             cli/cluster_browser.py]
  e2e/page/compose/test_runner_update.py:
    shard: compose
    covers: [roles/compose/, clients/cluster/runner_updates.py, fleet/applications/runners.py,
             fleet/applications/bundle.py, monitor/runner_watch.py]
  e2e/page/compose/test_store.py:
    shard: compose
    covers: [fleet/applications/compose/, fleet/applications/store/, clients/app_store.py, agent_app/sandbox/store_*.py,
             agent_app/*/*/store.*, roles/compose/]
  e2e/rooms/test_calendar.py:
    shard: clients
    alone: true
    covers: [agent_app/tools/agenda/, agent_app/conversation/calendar_reading.py, clients/calendars/]
  e2e/rooms/test_house.py:
    shard: clients
    alone: true
    covers: [agent_app/conversation/house/, clients/home_assistant.py, tests/data/qualified-orders.yaml]
  e2e/rooms/test_rooms.py:
    shard: models
    alone: true
    covers: [rooms, voice]
  e2e/test_agent_runs_machines.py:
    shard: agent
    covers: [agent-actions, agent]
  e2e/test_mission_control_lab.py:
    shard: page
    covers: [agent_app/web/api/, agent_app/web/live*.py, agent_app/runs/, flows/runtime/hooks.py, monitor/collector.py,
             fleet/health/rules/machine.py]
  integration/agent_app/conversation/test_agent_turns.py:
    shard: agent
    covers: [agent]
  integration/agent_app/test_no_unasked_traffic.py:
    shard: agent
    covers: [fleet/base/telemetry.py, agent_app/routing/reach.py]
  integration/agent_app/web/test_agent_clients.py:
    shard: agent
    covers: [agent-protocols]
  integration/agent_app/web/test_firefox.py:
    shard: agent
    covers: [agent_app/ui/*, agent_app/ui/audio/, agent_app/ui/styles/, agent_app/ui/vendor/]
  integration/backups/test_dead_disks.py:
    shard: backups
    covers: [fleet/backups/, tasks/backups/*.py, fleet/base/host/disks.py, agent_app/ui/views/*backup*.js,
             agent_app/ui/components/first_step_dialogs.js, agent_app/ui/components/recovery_kit.js]
  integration/base/test_atomic_files.py:
    shard: api
    covers: [standalone/base/atomic_files.py]
  integration/cli/test_completion.py:
    shard: queue
    covers: [cli/completion.py]
  integration/cluster/test_cluster_recovery.py:
    shard: recovery
    covers: [recovery, cluster, flows/replace_machine.py]
  integration/cluster/test_job_environment.py:
    shard: members
    covers: [cluster-roles, roles/docker/, nomad/ingress.nomad.j2]
  integration/cluster/test_retired_votes.py:
    shard: recovery
    covers: [votes, flows/recover_cluster.py, flows/replace_machine.py]
  integration/home/test_control_node.py:
    shard: control-node
    covers: [control-node]
  integration/home/test_control_node_install.py:
    shard: install
    covers: [control-node, control-node-install, hatch_build.py]
  integration/home/test_control_node_restore.py:
    shard: restore
    covers: [backups, recovery]
  integration/machines/test_assets_build.py:
    shard: boot
    covers: [tasks/machines/assets/, flows/build_netboot_assets.py]
  integration/machines/test_role_careful.py:
    shard: roles
    covers: [fleet/machines/careful.py, roles/docker/, first-boot]
  integration/machines/test_role_common.py:
    shard: roles
    covers: [roles/common/, playbook.yaml]
  integration/machines/test_role_common_faults.py:
    shard: roles
    covers: [roles/common/]
  integration/machines/test_role_pxe_gateway_machines.py:
    shard: roles
    covers: [roles/pxe_server/]
  integration/machines/test_role_remembered.py:
    shard: roles
    covers: [roles/common/]
  integration/models/test_model_peers.py:
    shard: members
    covers: [nomad/, roles/expert/, playbooks/model_peers.yaml]
  integration/models/test_split_model_running.py:
    shard: members
    covers: [nomad/llamacpp-rpc.nomad.j2, roles/expert/files/pool.py]
  integration/netboot/test_schemathesis.py:
    shard: api
    covers: [api]
  integration/runner/test_long_queue.py:
    shard: queue
    covers: [cli/commands/test.py, tests/runner/]
  integration/standalone/test_updater.py:
    shard: update
    covers: [standalone/updater/]
  integration/test_properties.py:
    shard: api
    covers: [standalone/base/redaction.py, standalone/base/remote_text.py, fleet/machines/selection.py,
             fleet/base/cron.py]
  metal/test_generic_stick.py:
    alone: true
    covers: [generic-stick, tasks/machines/assets/, standalone/first_boot/]
  metal/test_install.py:
    alone: true
    covers: [boot, tasks/machines/assets/, first-boot, roles/common/]
  metal/test_journey.py:
    alone: true
    covers: [boot, tasks/machines/assets/, call-home, control-node, cluster-roles, models, voice]
  metal/test_readme_without_root.py:
    alone: true
    covers: [boot, up, netboot/lan/, netboot/stick.py]
  metal/test_refusals.py:
    alone: true
    covers: [boot]
  metal/test_secure_network_boot.py:
    alone: true
    covers: [boot, tasks/machines/assets/, netboot/lan/]
  metal/test_self_recovery.py:
    alone: true
    covers: [roles/common/files/muster_rescue/]
  metal/test_soak.py:
    alone: true
    covers: [health, operations]
  metal/test_stick.py:
    alone: true
    covers: [boot, tasks/machines/assets/, cli/commands/stick.py, netboot/lan/, netboot/stick.py]

  # All tests of these files count as `long`. CI runs only those in JOURNEYS and GUARDS of tests/conftest.py.
  e2e/machines/test_stick_boot.py:
    shard: slow
    estimate: 5
    covers: [netboot/stick.py, netboot/seed/]
  integration/agent_app/memory/test_agent_embedder.py:
    shard: slow
    estimate: 1
    covers: [agent_app/memory/embed*.py]
  integration/ansible:
    files: [integration/machines/test_ansible_run.py, integration/machines/test_ansible_by_hand.py,
            integration/machines/test_ansible_patches.py, integration/machines/test_owed_handlers.py]
    shard: slow
    estimate: 6
    covers: [tasks/machines/ansible/, tasks/machines/ssh.py, standalone/member/module_server.py, ansible.cfg,
             inventory/]
  integration/cli:
    files: [integration/cli/test_agent_chat.py, integration/cli/test_talk_session.py]
    shard: slow
    estimate: 3
    covers: [cli/chat/, cli/commands/talk.py, clients/voice/]
  integration/conversation:
    files: [integration/agent_app/conversation/test_dialogue.py,
            integration/agent_app/conversation/test_understanding.py, integration/agent_app/conversation/test_lanes.py,
            integration/agent_app/conversation/test_big_model.py, integration/agent_app/conversation/test_planner.py,
            integration/agent_app/conversation/test_third_language.py,
            integration/agent_app/conversation/test_decisions.py]
    shard: slow
    estimate: 7
    covers: [agent_app/conversation/, agent_app/intents/, fleet/locales/]
  integration/flows:
    files: [integration/machines/test_flow*.py, integration/machines/test_administration.py,
            integration/machines/test_apt_and_systemd.py, integration/machines/test_operations.py]
    shard: slow
    covers: [runs, operations, call-home]
  integration/flows/test_cancellation.py:
    shard: flows
    estimate: 2
    covers: [flows/runtime/finishing.py, clients/prefect/cancellation.py, flows/steps/many_machines.py,
             runtime/prefect/finishing.py, netboot/dispatch/cancelled_provisioning.py]
  integration/health/test_role_health.py:
    shard: slow
    covers: [roles/common/, monitor/collector.py, monitor/probe.*]
  integration/lab:
    files: [integration/lab/test_lab_base.py, integration/lab/test_lab_machines.py, integration/lab/test_lab_pcs.py,
            integration/lab/test_lab_remains.py, integration/cli/test_lab_command.py]
    shard: slow
    estimate: 6
    covers: [lab/]
  integration/machines:
    files: [integration/machines/test_address_watch.py, integration/machines/test_facts_on_a_machine.py]
    shard: slow
    estimate: 3
    covers: [monitor/address_*.py, standalone/member/probes/]
  integration/machines/test_role_drivers.py:
    shard: slow
    covers: [roles/common/]
  integration/models:
    files: [integration/models/test_llama_build.py, integration/models/test_local_expert.py,
            integration/models/test_role_expert.py]
    shard: slow
    estimate: 4
    covers: [runtime/local_model/, tasks/models/llama_cpp/, tasks/models/local/, roles/expert/]
  integration/nomad:
    files: [integration/cluster/test_job_validate.py, integration/cluster/test_nomad_jobs.py,
            integration/cluster/test_nomad_logs.py]
    shard: slow
    estimate: 3
    covers: [fleet/cluster/jobs/, agent_app/sandbox/]
  integration/page:
    files: [integration/agent_app/web/test_page_*.py, integration/agent_app/web/test_mission_control.py,
            integration/agent_app/web/test_agent_page.py, integration/agent_app/web/test_browser_zone.py,
            integration/agent_app/web/test_console_screen.py, integration/agent_app/web/test_https.py,
            integration/agent_app/web/test_kit_restore.py, integration/agent_app/web/test_mcp_jobs.py,
            integration/agent_app/web/test_reminder_restart.py, integration/agent_app/web/test_all_pressed.py,
            integration/agent_app/voice/test_voice_clients.py, integration/applications/test_application_names.py,
            e2e/rooms/test_voice.py]
    shard: slow
    estimate: 30
    covers: [page, agent_app/voice/]
  integration/prefect:
    files: [integration/runtime/test_prefect_database.py, integration/runtime/test_prefect_patches.py,
            integration/netboot/test_prefect_on_postgresql.py, integration/flows/test_fork_server.py,
            integration/flows/test_stalled_runs.py]
    shard: slow
    estimate: 4
    covers: [runtime/prefect/, flows/runtime/]
  integration/routing:
    files: [integration/agent_app/routing/test_agent_routing_real.py,
            integration/agent_app/routing/test_abandoned_work.py, integration/agent_app/routing/test_prefix_cache.py,
            integration/agent_app/routing/test_slots.py, integration/agent_app/conversation/test_drafts.py]
    shard: slow
    estimate: 4
    covers: [agent-models]
  integration/runtime/test_up.py:
    shard: slow
    covers: [up]
  integration/standalone/test_launcher.py:
    shard: slow
    estimate: 1
    covers: [muster, standalone/launcher/]
  integration/tools:
    files: [integration/bench/test_bench_stops.py, integration/runner/test_ansible_lint.py,
            integration/test_manual_site.py]
    shard: slow
    estimate: 2
    covers: [cli/commands/bench.py, tests/runner/ansible_lint.py, .ansible-lint]
  integration/voice:
    files: [integration/agent_app/voice/test_voice_calls.py, integration/agent_app/voice/test_speech_engines.py]
    shard: slow
    estimate: 3
    covers: [voice]
  integration/applications:
    files: [integration/applications/test_access.py, integration/applications/test_changing_files.py,
            integration/applications/test_default_folder.py, integration/applications/test_differences.py,
            integration/applications/test_known_images.py, integration/applications/test_left_out_folder.py,
            integration/applications/test_shared_folder.py]
    shard: slow
    estimate: 5
    covers: [applications]
  integration/backups:
    files: [integration/backups/test_backup.py, integration/backups/test_backup_elsewhere.py,
            integration/backups/test_full_repository.py, integration/backups/test_local_repository.py,
            integration/backups/test_lost_files.py, integration/backups/test_volume_pause.py]
    shard: slow
    estimate: 6
    covers: [backups, volumes]
  integration/agent_app:
    files: [integration/agent_app/tools/test_manual_meaning.py, integration/agent_app/tools/test_agent_ansible.py,
            integration/agent_app/tools/test_agent_flows.py, integration/agent_app/conversation/test_tasks.py,
            integration/agent_app/memory/test_agent_memory_chaos.py]
    shard: slow
    estimate: 5
    covers: [agent, agent-actions]
  integration/runs:
    files: [integration/home/test_stored_schedule.py, integration/netboot/test_runs_kept.py,
            integration/netboot/test_api_serve.py]
    shard: slow
    estimate: 4
    covers: [runs, api]
  integration/cluster/test_cluster.py:
    shard: slow
    estimate: 15
    covers: [cluster, cluster-roles]
