---
# The entries of `./muster test long` and `metal`, and the paths that each covers.
# An entry covers what it is there to test, not everything that it happens to run.
# A path is a file, a folder that ends with /, or a glob. Markdown files are never covered.

# Groups of paths. `covers` takes these names and plain paths.
areas:
  addresses:
    - flows/follow_addresses.py
    - flows/steps/readdress.py
    - tasks/addresses/
    - tasks/backup/locate.py
    - monitor/address_*.py
    - fleet/address_hints.py
    - fleet/backup/keeper_address.py
    - fleet/cluster/*address*.py
    - clients/cluster/job_addresses.py
  agent:
    - agent_app/app.py
    - agent_app/assembly.py
    - agent_app/background.py
    - agent_app/events.py
    - agent_app/services.py
    - agent_app/twin_service.py
    - agent_app/memory/
    - agent_app/pipeline/
    - agent_app/storage/
  agent-actions:
    - agent_app/approvals/
    - agent_app/conversation/
    - agent_app/runs/
    - agent_app/tools/
  agent-models: [agent_app/llm/, agent_app/routing/]
  agent-protocols: [agent_app/web/protocols/, agent_app/web/auth/, fleet/keys.py]
  api: [netboot/api/, netboot/app.py, netboot/serve.py, netboot/services.py, fleet/web/]
  applications:
    - catalogue/application_placing.py
    - catalogue/deploying.py
    - catalogue/first_application.py
    - catalogue/subjects/applications.py
    - catalogue/subjects/deploy.py
    - cli/commands/deploy.py
    - clients/ssh/compose.py
    - flows/deploy_job.py
    - flows/steps/*application*.py
    - monitor/application_watch.py
    - tasks/volumes/applications.py
    - tasks/volumes/names.py
  application-files:
    - cli/access.py
    - cli/commands/access.py
    - cli/existing_data.py
    - catalogue/subjects/application_files.py
    - clients/ssh/application_files.py
    - clients/ssh/files_member.py
  backups:
    - catalogue/subjects/backup*.py
    - catalogue/subjects/kit_restore.py
    - cli/commands/backup.py
    - cli/commands/restore.py
    - clients/restic*.py
    - fleet/backup/
    - fleet/state/
    - flows/*_backup.py
    - flows/backup_home.py
    - tasks/backup/
  boot:
    - fleet/boot/
    - fleet/disk_choice.py
    - fleet/install_plans.py
    - fleet/registry/grant*.py
    - lab/pc*.py
    - lab/pxe.py
    - lab/qemu.py
    - netboot/boot/
    - netboot/seed/
  call-home:
    - flows/handle_call_home.py
    - flows/steps/configure.py
    - netboot/dispatch/
    - netboot/first_boot/
    - netboot/writer.py
    - tasks/inventory.py
    - tasks/ssh.py
  cluster:
    - clients/cluster/
    - fleet/cluster/credentials.py
    - fleet/cluster/servers.py
    - fleet/cluster/status.py
    - fleet/cluster/view.py
    - flows/build_cluster.py
    - flows/check_cluster.py
    - flows/steps/*_cluster.py
    - playbooks/cluster*.yaml
  cluster-roles: [roles/consul/, roles/hashicorp/, roles/nomad/]
  compose: [fleet/compose/, playbooks/compose.yaml, roles/compose/]
  conditions:
    - fleet/conditions/
    - fleet/health/
    - monitor/cluster_*.py
    - monitor/collector.py
    - monitor/delivery.py
    - monitor/notifier.py
    - monitor/probe.*
    - monitor/sender.py
  control-node:
    - inventory/control_nodes.yaml
    - roles/provisioning_api/
    - roles/pxe_server/
    - roles/skip_self/
  control-node-install: [cli/commands/control_node.py, cli/control_node/, cli/console/, tasks/control_node/]
  experts:
    - cli/commands/expert.py
    - flows/*_model.py
    - flows/bootstrap_agent.py
    - flows/build_llama_cpp.py
    - flows/place_experts.py
    - flows/steps/expert_*.py
    - flows/steps/pool_pauses.py
    - nomad/
    - playbooks/experts.yaml
    - roles/bootstrap_agent/
    - roles/expert/
    - tasks/llama_cpp/
    - tasks/models/
  fencing:
    - clients/restic_fencing.py
    - clients/ssh/fencing.py
    - fleet/active.py
    - monitor/fence.py
  generic-stick:
    - cli/commands/stick.py
    - cli/generic_stick.py
    - cli/public_source.py
    - netboot/seed/
    - netboot/stick.py
  jobs:
    - catalogue/subjects/jobs.py
    - cli/commands/cluster_jobs.py
    - cli/commands/deploy.py
    - fleet/cluster/deployments.py
    - fleet/cluster/job_*.py
    - fleet/cluster/placement_failures.py
    - fleet/operations/drains.py
    - flows/deploy_job.py
    - tasks/nomad/
  laboratory: [cli/laboratory/, lab/]
  local-model: [cli/local_expert/, tasks/llama_cpp/, tasks/local_expert/, tasks/models/]
  move:
    - catalogue/moving.py
    - cli/commands/move.py
    - cli/up/moving.py
    - fleet/move.py
    - flows/move_control_node.py
    - tasks/control_node/arrival.py
    - tasks/move/
  operations:
    - catalogue/confirmation.py
    - catalogue/operation.py
    - catalogue/submission.py
    - fleet/operations/
    - flows/operations.py
    - flows/steps/operation.py
    - flows/steps/perform.py
  machine-operations:
    - catalogue/probes/
    - catalogue/subjects/clock.py
    - catalogue/subjects/commands.py
    - catalogue/subjects/packages.py
    - catalogue/subjects/services.py
    - catalogue/subjects/space.py
    - catalogue/subjects/ssh_keys.py
    - catalogue/subjects/users.py
    - playbooks/administration.yaml
    - playbooks/remove_user.yaml
  maintenance:
    - catalogue/disturbance.py
    - catalogue/guard.py
    - catalogue/leaving.py
    - catalogue/stored_data.py
    - catalogue/subjects/members.py
    - catalogue/subjects/power.py
    - flows/steps/maintenance.py
    - flows/steps/power_off.py
    - flows/steps/rolling.py
    - flows/steps/wake.py
    - monitor/power_manager.py
    - tasks/machines/
  page: [agent_app/ui/, agent_app/web/page*.py]
  page-api:
    - agent_app/web/api/
    - agent_app/web/live*.py
    - agent_app/web/remedies.py
    - agent_app/web/socket.py
  recovery:
    - clients/cluster/backups.py
    - clients/cluster/recovery.py
    - flows/backup_cluster.py
    - flows/recover_cluster.py
    - flows/restore_cluster.py
    - playbooks/cluster_recovery.yaml
  replacement:
    - catalogue/replacing.py
    - fleet/cluster/aftermath.py
    - fleet/cluster/replacement.py
    - flows/replace_machine.py
    - flows/steps/differences.py
    - flows/steps/rebuild_cluster.py
    - flows/steps/reconcile.py
  rooms:
    - agent_app/rooms/
    - agent_app/tools/intercom.py
    - agent_app/tools/rooms.py
    - catalogue/subjects/rooms.py
    - clients/ssh/room_devices.py
    - clients/ssh/sound.py
    - clients/voice/
    - fleet/conditions/rules/rooms.py
    - fleet/room*.py
    - fleet/sound_cards.py
  runs:
    - clients/prefect/
    - fleet/todo.py
    - flows/record_failure.py
    - flows/run_playbook.py
    - flows/runtime/
    - prefect.yaml
    - tasks/ansible/
    - tasks/retry.py
  secrets: [fleet/cluster/job_secrets.py, fleet/known_secrets.py, flows/runtime/masking.py]
  shared-folders: [catalogue/shared_folders.py, fleet/compose/sharing.py, tasks/volumes/shared.py]
  up: [cli/commands/up.py, cli/up/, muster]
  updater:
    - catalogue/subjects/self_update.py
    - cli/commands/self_update.py
    - cli/self_update/
    - fleet/updater/
    - playbooks/self_update.yaml
    - tasks/backup/before_update.py
  volumes:
    - catalogue/subjects/volume*.py
    - catalogue/volume_placing.py
    - cli/commands/volume.py
    - clients/backup_search.py
    - clients/cluster/volume_jobs.py
    - clients/repository_files/
    - clients/volume_backups.py
    - fleet/cluster/volumes.py
    - flows/backup_volume.py
    - flows/place_volume.py
    - roles/backup_target/
    - tasks/volumes/
  voice: [agent_app/voice/, agent_app/web/voice_socket.py]
  votes:
    - clients/cluster/voters.py
    - fleet/cluster/certificate_names.py
    - flows/steps/leave_cluster.py
    - flows/steps/stray_voters.py
    - roles/consul/files/check_replaced.py

# A change to these voids every pass.
pins: [cli/dev/programs.py, constraints.txt]

# What `./muster test full` tests and no entry needs to. A new folder is in neither until you add it.
ci:
  - agent_app/intents/
  - agent_app/lists/
  - agent_app/reminders/
  - agent_app/sandbox/
  - agent_app/schema/
  - agent_app/web/
  - catalogue/subjects/
  - cli/aliases/
  - cli/chat/
  - cli/commands/
  - cli/dev/
  - cli/output/
  - cli/site/
  - cli/voice/
  - clients/ssh/
  - fleet/cluster/
  - fleet/configuration/
  - fleet/editable/
  - fleet/host/
  - fleet/locales/
  - fleet/pki/
  - fleet/registry/
  - flows/aliases/
  - flows/steps/
  - inventory/
  - netboot/bundle/
  - netboot/doctor/
  - netboot/lan/
  # `*` stays within one folder.
  - agent_app/*.py
  - catalogue/*.*
  - cli/*.py
  - clients/*.py
  - fleet/*.py
  - flows/*.py
  - monitor/*.py
  - netboot/*.py
  - tasks/*.*
  - playbooks/*.yaml
  - ansible.cfg

# Each entry is named by its file below tests/, unless `files` lists several that share a laboratory.
# `estimate` is its wall time in minutes, until tests/passes.json has a measured one.
# `alone` entries need all cores: emulated PCs, and real models.
entries:
  e2e/clients/test_home_assistant.py:
    shard: clients
    estimate: 6
    covers: [agent-protocols, voice]
  e2e/clients/test_open_webui.py:
    shard: clients
    estimate: 6
    covers: [agent-protocols]
  e2e/differential/test_plain_compose.py:
    shard: differential
    estimate: 25
    covers: [compose, applications, clients/ssh/tunnel.py, tests/e2e/differential/cases/]
  e2e/kernel/test_real_kernel.py:
    shard: kernel
    estimate: 25
    covers:
      - cluster-roles
      - roles/compose/
      - roles/docker/
      - roles/common/files/muster_data_disk.py
      - catalogue/subjects/disks.py
      - clients/ssh/data_disk.py
      - fleet/data_disk.py
      - tasks/volumes/member/
  e2e/page:
    files:
      - e2e/page/test_*.py
    shard: page
    estimate: 10
    covers: [page, page-api]
  e2e/page/compose/test_applications.py:
    shard: compose
    estimate: 14
    covers:
      - applications
      - compose
      - volumes
      - agent_app/ui/*/application*.js
      - agent_app/ui/components/compose_form.js
  e2e/page/compose/test_closed.py:
    shard: compose
    estimate: 12
    covers:
      - fleet/compose/gate.py
      - fleet/compose/confinement.py
      - roles/compose/files/muster-compose/gate.py
      - agent_app/web/api/application_entrance.py
      - cli/cluster_browser.py
  e2e/page/compose/test_store.py:
    shard: compose
    estimate: 12
    covers:
      - fleet/store/
      - clients/app_store.py
      - cli/commands/app_store.py
      - agent_app/sandbox/store_*.py
      - agent_app/web/api/store.py
      - agent_app/ui/components/store.js
      - fleet/compose/known_images.*
      - roles/compose/files/muster-compose/front.py
      - roles/compose/files/muster-compose/watch.py
  e2e/page/compose/test_runner_update.py:
    shard: compose
    estimate: 16
    covers:
      - roles/compose/
      - clients/cluster/runner_updates.py
      - fleet/cluster/runners.py
      - fleet/compose/bundle.py
      - monitor/runner_watch.py
  e2e/test_add_machine_in_use.py:
    shard: roles
    estimate: 3
    covers: [cli/adopt.py, clients/ssh/owner_login.py, fleet/careful.py, netboot/first_boot/]
  e2e/test_agent_runs_machines.py:
    shard: agent
    estimate: 4
    covers: [agent-actions, agent]
  e2e/test_backup_and_restore.py:
    shard: backups
    estimate: 3
    covers: [backups]
  e2e/test_chaos.py:
    shard: flows
    estimate: 10
    covers: [runs, call-home, up]
  e2e/test_cluster_operations.py:
    shard: operations
    estimate: 18
    covers:
      - cluster
      - cluster-roles
      - maintenance
      - operations
      - fleet/cluster/upgrades.py
      - flows/upgrade_cluster.py
      - flows/steps/upgrade_members.py
  e2e/test_cluster_up.py:
    shard: cluster
    estimate: 25
    alone: true
    covers: [cluster, cluster-roles, experts, jobs, laboratory]
  e2e/test_control_laboratory.py:
    shard: control-node
    estimate: 8
    covers: [control-node, cli/laboratory/control_*.py, lab/control_node*.py]
  e2e/test_daily_operations.py:
    shard: daily
    estimate: 5
    covers: [operations, machine-operations, agent-actions, fleet/schedules.py, flows/run_plan.py]
  e2e/test_application_data.py:
    shard: replace
    estimate: 10
    covers:
      - volumes
      - catalogue/outside_folders.py
      - fleet/compose/outside_folders.py
      - fleet/compose/layers.py
      - roles/compose/files/muster-compose/layers.py
  e2e/test_excluded_folder.py:
    shard: replace
    estimate: 10
    covers: [volumes, fleet/compose/left_out.py, fleet/compose/demand.py]
  e2e/test_fault_drill.py:
    shard: conditions
    estimate: 18
    covers: [conditions, jobs]
  e2e/test_first_pc.py:
    shard: install
    estimate: 30
    covers:
      - cli/console/
      - cli/control_node/page_restore.py
      - fleet/backup/page_restore.py
      - fleet/first_steps.py
      - tasks/control_node/
      - roles/provisioning_api/tasks/console.yml
      - roles/provisioning_api/tasks/restores.yml
  e2e/test_generic_stick_boot.py:
    shard: boot
    estimate: 8
    alone: true
    covers: [generic-stick]
  e2e/test_household.py:
    shard: household
    estimate: 40
    covers:
      - applications
      - backups
      - cluster
      - cluster-roles
      - conditions
      - recovery
      - volumes
      - updater
      - fencing
      - addresses
      - control-node
      - control-node-install
      - move
  e2e/test_household_daily.py:
    shard: household
    estimate: 20
    covers: [applications, application-files, compose, volumes]
  e2e/test_household_deaths.py:
    shard: household
    estimate: 35
    covers:
      - applications
      - backups
      - cluster
      - cluster-roles
      - conditions
      - recovery
      - volumes
      - replacement
      - fencing
      - monitor/watcher*.py
  e2e/test_household_later.py:
    shard: household
    estimate: 35
    covers:
      - applications
      - backups
      - cluster
      - compose
      - conditions
      - replacement
      - secrets
      - shared-folders
      - volumes
      - votes
  e2e/test_household_seeds.py:
    shard: household
    estimate: 35
    covers:
      - applications
      - backups
      - cluster
      - cluster-roles
      - conditions
      - recovery
      - volumes
      - updater
      - fencing
      - addresses
  e2e/test_live_databases.py:
    shard: databases
    estimate: 6
    covers: [tasks/volumes/member/, tasks/volumes/backup.py, clients/repository_files/]
  e2e/test_main_job.py:
    shard: daily
    estimate: 4
    covers: [call-home, up, laboratory, roles/common/, playbook.yaml]
  e2e/test_mission_control_lab.py:
    shard: page
    estimate: 5
    covers:
      - page-api
      - agent_app/runs/
      - flows/runtime/hooks.py
      - monitor/collector.py
      - fleet/conditions/rules/machine.py
  e2e/test_move.py:
    shard: move
    estimate: 12
    covers: [move, control-node-install]
  e2e/test_new_addresses.py:
    shard: addresses
    estimate: 15
    covers: [addresses, cluster, cluster-roles]
  e2e/test_ollama.py:
    shard: ollama
    estimate: 3
    covers: [agent-models]
  e2e/test_pc_boot.py:
    shard: boot
    estimate: 15
    alone: true
    covers: [boot]
  e2e/test_pool.py:
    shard: pool
    estimate: 22
    alone: true
    covers: [experts, agent-models, fleet/cluster/model_*.py, lab/cgroups.py, lab/meminfo.py]
  e2e/test_replace_machine.py:
    shard: replace
    estimate: 18
    covers: [replacement, fencing, volumes, cluster]
  e2e/test_rooms.py:
    shard: models
    estimate: 13
    alone: true
    covers: [rooms, voice]
  e2e/test_self_update.py:
    shard: update
    estimate: 20
    covers: [updater, hatch_build.py, muster, muster_product/, pyproject.toml]
  e2e/test_small_model.py:
    shard: models
    estimate: 10
    alone: true
    covers: [agent-actions, agent-models, local-model]
  e2e/test_vision.py:
    shard: models
    estimate: 10
    alone: true
    covers: [agent_app/tools/vision.py, local-model, experts]
  e2e/test_volumes.py:
    shard: backups
    estimate: 14
    covers: [volumes, backups, jobs, fencing]
  integration/agent_app/conversation/test_agent_turns.py:
    shard: agent
    estimate: 1
    covers: [agent]
  integration/agent_app/test_no_unasked_traffic.py:
    shard: agent
    estimate: 2
    covers: [fleet/telemetry.py, agent_app/routing/reach.py]
  integration/agent_app/web/test_agent_clients.py:
    shard: agent
    estimate: 2
    covers: [agent-protocols]
  integration/agent_app/web/test_firefox.py:
    shard: agent
    estimate: 2
    covers: [page]
  integration/agent_app/web/test_mission_control.py:
    shard: agent
    estimate: 3
    covers: [page, page-api]
  integration/cli/test_completion.py:
    shard: queue
    estimate: 1
    covers: [cli/completion.py]
  integration/cli/test_long_queue.py:
    shard: queue
    estimate: 1
    covers: [cli/dev/*.py]
  integration/cli/test_up.py:
    shard: flows
    estimate: 2
    covers: [up]
  integration/cli/test_updater.py:
    shard: update
    estimate: 2
    covers: [fleet/updater/]
  integration/fleet/test_atomic_files.py:
    shard: api
    estimate: 1
    covers: [fleet/host/atomic_files.py]
  integration/flows:
    files:
      - integration/flows/test_flow*.py
      - integration/flows/test_administration.py
      - integration/flows/test_operations.py
    shard: flows
    estimate: 4
    covers: [runs, operations, machine-operations, call-home]
  integration/flows/test_cluster.py:
    shard: members
    estimate: 7
    covers: [cluster, cluster-roles]
  integration/flows/test_cluster_recovery.py:
    shard: recovery
    estimate: 13
    covers:
      - recovery
      - cluster
      - flows/replace_machine.py
      - flows/steps/leave_cluster.py
      - fleet/cluster/servers.py
  integration/flows/test_retired_votes.py:
    shard: recovery
    estimate: 6
    covers: [votes, flows/recover_cluster.py, flows/replace_machine.py]
  integration/netboot/test_schemathesis.py:
    shard: api
    estimate: 2
    covers: [api]
  integration/roles/test_control_node.py:
    shard: control-node
    estimate: 15
    covers: [control-node, tasks/pip_download.py]
  integration/roles/test_control_node_install.py:
    shard: install
    estimate: 14
    covers: [control-node, control-node-install, hatch_build.py]
  integration/roles/test_control_node_restore.py:
    shard: restore
    estimate: 15
    covers: [backups, recovery]
  integration/roles/test_job_environment.py:
    shard: members
    estimate: 8
    covers: [cluster-roles, roles/docker/, nomad/ingress.nomad.j2]
  integration/roles/test_model_peers.py:
    shard: members
    estimate: 4
    covers: [nomad/, roles/expert/, playbooks/model_peers.yaml]
  integration/roles/test_role_careful.py:
    shard: roles
    estimate: 3
    covers: [fleet/careful.py, roles/docker/, netboot/first_boot/]
  integration/roles/test_role_common.py:
    shard: roles
    estimate: 3
    covers: [roles/common/, playbook.yaml]
  integration/roles/test_role_common_faults.py:
    shard: roles
    estimate: 4
    covers: [roles/common/]
  integration/roles/test_role_drivers.py:
    shard: roles
    estimate: 4
    covers: [roles/common/]
  integration/roles/test_role_health.py:
    shard: roles
    estimate: 4
    covers: [roles/common/, monitor/collector.py, monitor/probe.*]
  integration/roles/test_role_pxe_gateway_machines.py:
    shard: roles
    estimate: 3
    covers: [roles/pxe_server/]
  integration/roles/test_role_remembered.py:
    shard: roles
    estimate: 4
    covers: [roles/common/]
  integration/tasks/test_assets_build.py:
    shard: boot
    estimate: 5
    covers: [tasks/assets/, flows/build_netboot_assets.py]
  integration/tasks/test_dead_disks.py:
    shard: backups
    estimate: 5
    covers:
      - backups
      - fleet/host/disks.py
      - agent_app/ui/views/*backup*.js
      - agent_app/ui/components/first_step_dialogs.js
      - agent_app/ui/components/recovery_kit.js
  integration/tasks/test_split_model_running.py:
    shard: members
    estimate: 2
    covers: [nomad/llamacpp-rpc.nomad.j2, roles/expert/files/pool.py]
  integration/test_properties.py:
    shard: api
    estimate: 3
    covers: [fleet/redaction.py, fleet/remote_text.py, fleet/selection.py, fleet/cron.py]
  metal/test_generic_stick.py:
    estimate: 25
    alone: true
    covers: [generic-stick, tasks/assets/, cli/console/enable.sh, cli/console/muster-setup.service]
  metal/test_install.py:
    estimate: 35
    alone: true
    covers: [boot, tasks/assets/, netboot/first_boot/, roles/common/]
  metal/test_journey.py:
    estimate: 58
    alone: true
    covers: [boot, tasks/assets/, call-home, control-node, cluster-roles, experts, voice]
  metal/test_readme_without_root.py:
    estimate: 60
    alone: true
    covers: [boot, up, netboot/lan/, netboot/stick.py]
  metal/test_refusals.py:
    estimate: 20
    alone: true
    covers: [boot]
  metal/test_secure_network_boot.py:
    estimate: 10
    alone: true
    covers: [boot, tasks/assets/, netboot/lan/]
  metal/test_self_recovery.py:
    estimate: 90
    alone: true
    covers: [roles/common/files/muster_rescue/]
  metal/test_soak.py:
    estimate: 40
    alone: true
    covers: [conditions, maintenance]
  metal/test_stick.py:
    estimate: 45
    alone: true
    covers: [boot, tasks/assets/, cli/commands/stick.py, netboot/lan/, netboot/stick.py]
