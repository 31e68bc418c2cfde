---
# The entries of `./muster test long` and `metal`, and the paths that each covers.
# An entry covers what it is there to test, not everything that it happens to run.
# A path is a file, a folder that ends with /, or a glob. Markdown files are never covered.

# Groups of paths. `covers` takes these names and plain paths.
areas:
  addresses:
    - flows/follow_addresses.py
    - flows/steps/cluster/readdress.py
    - standalone/member/addresses.py
    - tasks/machines/addresses.py
    - tasks/backups/locate.py
    - monitor/address_*.py
    - fleet/machines/address_hints.py
    - fleet/backups/keeper_address.py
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
    - agent_app/approvals/tool.py
    - agent_app/tools/
  agent-models: [agent_app/llm/, agent_app/routing/]
  agent-protocols: [agent_app/voice/rtvi.py, agent_app/web/protocols/, agent_app/web/api/browser_session.py, agent_app/web/api/console.py, agent_app/web/api/prefect_link.py, agent_app/web/api/tickets.py, agent_app/web/auth/, fleet/home/keys.py]
  api: [netboot/access.py, netboot/api/, netboot/metrics.py, netboot/problems.py, netboot/app.py, netboot/serve.py, netboot/services.py, fleet/base/web/]
  applications:
    - catalogue/applications/previews/placing.py
    - catalogue/applications/previews/deploying.py
    - catalogue/applications/previews/first_application.py
    - catalogue/applications/lifecycle.py
    - catalogue/applications/deploy.py
    - cli/commands/deploy.py
    - clients/ssh/compose.py
    - flows/deploy_job.py
    - flows/first_application.py
    - flows/steps/applications/deploy.py
    - monitor/application_watch.py
    - tasks/applications/volumes.py
    - tasks/applications/names.py
  application-files:
    - cli/access.py
    - cli/commands/access.py
    - cli/existing_data.py
    - catalogue/applications/files.py
    - clients/ssh/application_files.py
    - standalone/member/application_files.py
  backups:
    - catalogue/backups/runs.py
    - catalogue/backups/status.py
    - catalogue/backups/kit_restore.py
    - cli/commands/backup.py
    - cli/commands/restore.py
    - clients/restic*.py
    - fleet/applications/pauses.py
    - fleet/backups/
    - fleet/home/backup_wanted.py
    - fleet/home/state/
    - flows/*_backup.py
    - flows/backup_home.py
    - tasks/backups/access.py
    - tasks/backups/before_update.py
    - tasks/backups/convert.py
    - tasks/backups/databases.py
    - tasks/backups/fetch.py
    - tasks/backups/identity.py
    - tasks/backups/kit.py
    - tasks/backups/kit_file.py
    - tasks/backups/local.py
    - tasks/backups/locate.py
    - tasks/backups/moves.py
    - tasks/backups/plan.py
    - tasks/backups/postgresql.py
    - tasks/backups/prune.py
    - tasks/backups/restore.py
    - tasks/backups/save.py
    - tasks/backups/second.py
    - tasks/backups/setup.py
    - tasks/backups/sqlite.py
    - tasks/backups/timer_files.py
    - tasks/backups/waking.py
    - tasks/backups/work.py
    - tasks/backups/writers.py
  boot:
    - fleet/machines/installation/
    - fleet/machines/installation/disk_choice.py
    - fleet/machines/install_plans.py
    - fleet/machines/registry/grant_rules.py
    - fleet/machines/registry/grants.py
    - lab/pc*.py
    - lab/pxe.py
    - lab/qemu.py
    - netboot/boot/
    - netboot/boot_lookups.py
    - netboot/moved_machines.py
    - netboot/seed/
  call-home:
    - flows/handle_call_home.py
    - flows/steps/machines/configure.py
    - netboot/dispatch/
    - netboot/first_boot/
    - netboot/writer.py
    - tasks/inventory.py
    - tasks/machines/ssh.py
  cluster:
    - clients/cluster/
    - fleet/cluster/credentials.py
    - fleet/cluster/servers.py
    - fleet/cluster/status.py
    - fleet/health/cluster_view.py
    - flows/build_cluster.py
    - flows/check_cluster.py
    - flows/steps/cluster/join.py
    - flows/steps/cluster/leave.py
    - flows/steps/cluster/rebuild.py
    - playbooks/cluster*.yaml
  cluster-roles: [roles/consul/, roles/hashicorp/, roles/nomad/]
  compose: [fleet/applications/, fleet/cluster/jobs/application_facts.py, fleet/health/application_overview.py, playbooks/compose.yaml, roles/compose/]
  conditions:
    - fleet/base/finding.py
    - fleet/health/conditions.py
    - fleet/health/current.py
    - fleet/health/rule.py
    - fleet/health/rules/
    - fleet/health/silencing.py
    - fleet/health/alerts.py
    - fleet/health/machine_status.py
    - fleet/health/outbox.py
    - fleet/machines/limits.py
    - fleet/machines/readings/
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
  control-node-install: [cli/commands/control_node.py, cli/control_node/, runtime/console/, standalone/first_boot/, tasks/home/]
  experts:
    - cli/commands/expert.py
    - flows/*_model.py
    - flows/bootstrap_agent.py
    - flows/build_llama_cpp.py
    - flows/place_experts.py
    - flows/steps/models/
    - flows/steps/cluster/pool_pauses.py
    - nomad/
    - playbooks/experts.yaml
    - roles/bootstrap_agent/
    - roles/expert/
    - standalone/member/llama_serve.py
    - tasks/models/llama_cpp/
    - tasks/models/toolchain.py
    - tasks/base/file_download.py
    - tasks/models/
  fencing:
    - clients/restic_fencing.py
    - clients/ssh/fencing.py
    - fleet/home/active.py
    - monitor/fence.py
  generic-stick:
    - cli/commands/stick.py
    - cli/commands/generic_stick.py
    - tasks/home/public_source.py
    - netboot/seed/
    - netboot/stick.py
  jobs:
    - catalogue/cluster/jobs.py
    - cli/commands/cluster_jobs.py
    - cli/commands/deploy.py
    - fleet/cluster/jobs/deployments.py
    - fleet/applications/job_history.py
    - fleet/applications/job_secrets.py
    - fleet/cluster/jobs/details.py
    - fleet/cluster/jobs/names.py
    - fleet/cluster/jobs/placement_failures.py
    - fleet/cluster/drains.py
    - flows/deploy_job.py
    - tasks/cluster/
  laboratory: [runtime/up/laboratory/, lab/]
  local-model: [cli/output/model_trials.py, runtime/local_model/, standalone/member/llama_serve.py, tasks/models/llama_cpp/, tasks/models/toolchain.py, tasks/models/local/, tasks/base/file_download.py, tasks/models/]
  move:
    - catalogue/home/previews/moving.py
    - cli/commands/move.py
    - runtime/up/moving.py
    - fleet/backups/control_node_move.py
    - flows/move_control_node.py
    - tasks/home/control_node/arrival.py
    - tasks/home/move/
  operations:
    - catalogue/confirmation.py
    - catalogue/operation.py
    - catalogue/submission.py
    - fleet/cluster/drains.py
    - fleet/cluster/impact.py
    - fleet/machines/operations/
    - flows/operations.py
    - flows/steps/many_machines.py
    - flows/steps/operations/perform.py
  machine-operations:
    - standalone/member/probes/
    - catalogue/machines/clock.py
    - catalogue/machines/commands.py
    - catalogue/machines/packages.py
    - catalogue/machines/services.py
    - catalogue/machines/space.py
    - catalogue/machines/ssh_keys.py
    - catalogue/machines/users.py
    - playbooks/administration.yaml
    - playbooks/remove_user.yaml
  maintenance:
    - catalogue/disturbance.py
    - catalogue/guard.py
    - catalogue/machines/previews/leaving.py
    - catalogue/machines/previews/stored_data.py
    - catalogue/cluster/members.py
    - catalogue/machines/power.py
    - flows/steps/cluster/maintenance.py
    - flows/steps/operations/power_off.py
    - flows/steps/operations/rolling.py
    - flows/steps/operations/wake.py
    - monitor/power_manager.py
    - tasks/machines/systemd.py
    - tasks/machines/waiting.py
    - tasks/machines/wake.py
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
    - catalogue/cluster/previews/replacing.py
    - fleet/cluster/aftermath.py
    - fleet/backups/replacement.py
    - flows/replace_machine.py
    - flows/steps/applications/differences.py
    - flows/steps/cluster/rebuild.py
    - flows/steps/applications/reconcile.py
  rooms:
    - agent_app/rooms/
    - agent_app/tools/intercom.py
    - agent_app/tools/rooms.py
    - catalogue/rooms/setup.py
    - clients/ssh/room_devices.py
    - clients/ssh/sound.py
    - clients/voice/
    - fleet/health/rules/rooms.py
    - fleet/rooms/overview.py
    - fleet/rooms/records.py
    - fleet/rooms/sound_cards.py
  runs:
    - clients/prefect/
    - fleet/home/todo.py
    - flows/record_failure.py
    - flows/run_playbook.py
    - flows/runtime/
    - prefect.yaml
    - standalone/member/module_server.py
    - tasks/machines/ansible/
    - tasks/base/retry.py
  secrets: [fleet/applications/job_secrets.py, fleet/applications/known_secrets.py, flows/runtime/masking.py]
  shared-folders: [catalogue/applications/previews/shared_folders.py, fleet/applications/sharing.py, tasks/backups/volumes/shared.py]
  up: [cli/commands/up.py, runtime/claim.py, runtime/prefect/, runtime/up/background.py, runtime/up/boot_files.py, runtime/up/control_plane.py, runtime/up/deployed.py, runtime/up/embeddings.py, runtime/up/environment.py, runtime/up/interrupts.py, runtime/up/lan.py, runtime/up/migrate_registry.py, runtime/up/moving.py, runtime/up/phone.py, runtime/up/preflight.py, runtime/up/session.py, runtime/up/standing.py, runtime/up/stop.py, runtime/up/supervisor.py, runtime/up/supervisord.py, runtime/up/updates.py, muster]
  updater:
    - catalogue/home/self_update.py
    - cli/commands/self_update.py
    - cli/self_update/
    - runtime/update_plans.py
    - standalone/updater/
    - playbooks/self_update.yaml
    - tasks/backups/before_update.py
  volumes:
    - catalogue/backups/volume_data.py
    - catalogue/cluster/volumes.py
    - catalogue/backups/previews/volume_placing.py
    - cli/commands/volume.py
    - clients/backup_search.py
    - clients/cluster/volume_jobs.py
    - clients/repository_files/
    - clients/volume_backups.py
    - fleet/cluster/volumes.py
    - flows/backup_volume.py
    - flows/place_volume.py
    - roles/backup_target/
    - standalone/member/volume_backup/
    - tasks/applications/
    - tasks/backups/first_backup.py
    - tasks/backups/restore_volumes.py
    - tasks/backups/save_volumes.py
    - tasks/backups/volumes/
  voice: [agent_app/speech/, agent_app/voice/, agent_app/web/voice_socket.py]
  votes:
    - clients/cluster/voters.py
    - fleet/cluster/certificate_names.py
    - flows/steps/cluster/leave.py
    - flows/steps/cluster/stray_voters.py
    - roles/consul/files/check_replaced.py

# A change to these voids every pass.
pins: [tests/runner/programs.py, constraints.txt]

# What `./muster test full` tests and no entry needs to. A new folder is in neither until you add it.
ci:
  - agent_app/intents/
  - agent_app/lists/
  - agent_app/reminders/
  - agent_app/sandbox/
  - standalone/sandbox/
  - agent_app/schema/
  - agent_app/voice/rtvi.py
  - agent_app/web/
  - catalogue/applications/deploy.py
  - catalogue/applications/files.py
  - catalogue/applications/lifecycle.py
  - catalogue/backups/
  - catalogue/cluster/
  - catalogue/health/
  - catalogue/home/control_node.py
  - catalogue/home/own_host.py
  - catalogue/home/self_update.py
  - catalogue/home/settings.py
  - catalogue/home/takeover.py
  - catalogue/machines/
  - catalogue/models/serving.py
  - catalogue/rooms/
  - cli/aliases/
  - cli/chat/
  - cli/commands/
  - cli/commands/bench.py
  - cli/commands/test.py
  - tests/runner/
  - cli/commands/job_logs.py
  - cli/output/
  - runtime/terminal/
  - cli/site/
  - cli/voice/
  - clients/ssh/
  - standalone/member/application_files.py
  - fleet/applications/adoption.py
  - fleet/applications/basis.py
  - fleet/applications/job_history.py
  - fleet/applications/job_secrets.py
  - fleet/applications/runners.py
  - fleet/backups/replacement.py
  - fleet/cluster/aftermath.py
  - fleet/cluster/approved_keys.py
  - fleet/cluster/certificate_names.py
  - fleet/cluster/clocks.py
  - fleet/cluster/credentials.py
  - fleet/cluster/jobs/deployments.py
  - fleet/cluster/jobs/details.py
  - fleet/cluster/jobs/model_names.py
  - fleet/cluster/jobs/names.py
  - fleet/cluster/jobs/placement_failures.py
  - fleet/cluster/jobs/plan_digest.py
  - fleet/cluster/readdressing.py
  - fleet/cluster/servers.py
  - fleet/cluster/signing_keys.py
  - fleet/cluster/stale_addresses.py
  - fleet/cluster/status.py
  - fleet/cluster/upgrades.py
  - fleet/cluster/volumes.py
  - fleet/health/cluster_view.py
  - fleet/health/failed_repairs.py
  - fleet/models/choices.py
  - fleet/models/fit.py
  - fleet/models/listing.py
  - fleet/models/offer.py
  - fleet/models/pool_pauses.py
  - fleet/models/trials.py
  - fleet/applications/job_files.py
  - fleet/base/loose_names.py
  - fleet/base/values.py
  - fleet/base/web_addresses.py
  - fleet/base/written.py
  - fleet/cluster/jobs/hcl.py
  - fleet/cluster/jobs/includes.py
  - fleet/cluster/jobs/templates.py
  - fleet/cluster/jobs/variables.py
  - fleet/home/ansible_secrets.py
  - fleet/home/configuration/
  - fleet/machines/ansible/inventory_files.py
  - standalone/base/product.py
  - catalogue/home/editable/
  - fleet/home/configuration/editable_store.py
  - fleet/home/editable/
  - fleet/base/checksums.py
  - fleet/base/host/
  - fleet/base/processes/
  - fleet/cluster/inventory.py
  - fleet/home/apt/
  - fleet/home/control_node.py
  - fleet/home/live_runs.py
  - fleet/home/privileges.py
  - fleet/home/sleep.py
  - fleet/machines/ansible/inventory_groups.py
  - fleet/machines/qmp.py
  - fleet/machines/screens.py
  - fleet/machines/ssh_logins.py
  - fleet/machines/ssh_options.py
  - standalone/base/atomic_files.py
  - standalone/base/locks.py
  - standalone/base/polling.py
  - standalone/base/programs.py
  - standalone/base/progress.py
  - fleet/locales/
  - fleet/home/pki/
  - fleet/base/database_errors.py
  - fleet/health/stored/
  - fleet/machines/registry/
  - flows/aliases/
  - flows/first_application.py
  - flows/playbooks/
  - flows/runtime/records.py
  - flows/runtime/standing_schedules.py
  - flows/steps/
  - inventory/
  - netboot/bundle/
  - netboot/api/doctor.py
  - netboot/doctor/
  - netboot/lan/
  # `*` stays within one folder.
  - agent_app/*.py
  - catalogue/actors.py
  - catalogue/applications/previews/
  - catalogue/audit_log.py
  - catalogue/backups/previews/
  - catalogue/cluster/previews/
  - catalogue/command_risk.py
  - catalogue/confirmation.py
  - catalogue/deployments.py
  - catalogue/disturbance.py
  - catalogue/entries.py
  - catalogue/fact.py
  - catalogue/flow_entries.py
  - catalogue/guard.py
  - catalogue/home/previews/
  - catalogue/in_process.py
  - catalogue/inverses.py
  - catalogue/look.py
  - catalogue/machines/previews/
  - catalogue/models/previews/
  - catalogue/operation.py
  - catalogue/outdated.py
  - catalogue/own_state.py
  - catalogue/panel.py
  - catalogue/parameters.py
  - catalogue/plans.py
  - catalogue/reading_commands.yaml
  - catalogue/requests.py
  - catalogue/restores.py
  - catalogue/schemas.py
  - catalogue/site.py
  - catalogue/situation.py
  - catalogue/state.py
  - catalogue/submission.py
  - cli/__main__.py
  - cli/access.py
  - cli/auditing.py
  - cli/cluster_browser.py
  - cli/command.py
  - cli/commands/adopt.py
  - cli/commands/generic_stick.py
  - cli/completion.py
  - cli/encoding.py
  - cli/existing_data.py
  - cli/flow_commands.py
  - cli/grammar.py
  - cli/groups.py
  - cli/main.py
  - cli/operation_run.py
  - cli/options.py
  - cli/own_state.py
  - cli/run_lookup.py
  - cli/top_group.py
  - cli/tree.py
  - cli/unit.py
  - fleet/home/local_keys.py
  - runtime/lab_access.py
  - runtime/opening.py
  - runtime/packages.py
  - runtime/terminal/flow_run.py
  - tasks/home/public_source.py
  - clients/agent_tls.py
  - clients/app_store.py
  - clients/backup_search.py
  - clients/conda_forge.py
  - clients/dhcp_probe.py
  - clients/errors.py
  - clients/http.py
  - clients/http_check.py
  - clients/hub_gguf.py
  - clients/lego.py
  - clients/mdns.py
  - clients/model_hub.py
  - clients/muster_api.py
  - clients/restic.py
  - clients/restic_errors.py
  - clients/restic_fencing.py
  - clients/restic_keys.py
  - clients/restic_program.py
  - clients/status.py
  - clients/volume_backups.py
  - standalone/member/mdns_names.py
  - fleet/applications/known_secrets.py
  - fleet/backups/control_node_move.py
  - fleet/backups/standing_schedules.py
  - fleet/base/cron.py
  - fleet/base/error_details.py
  - fleet/base/file_names.py
  - fleet/base/messages.py
  - fleet/base/names.py
  - fleet/base/plain_text.py
  - fleet/base/schedules.py
  - fleet/base/sizes.py
  - fleet/base/telemetry.py
  - fleet/health/first_steps.py
  - fleet/home/active.py
  - fleet/home/audit.py
  - fleet/home/audit_spool.py
  - fleet/home/settings.py
  - fleet/home/console_link.py
  - fleet/home/flow_names.py
  - fleet/home/keys.py
  - fleet/home/lan.py
  - fleet/home/own_names.py
  - fleet/home/todo.py
  - fleet/machines/address_hints.py
  - fleet/machines/ansible/run_effects.py
  - fleet/machines/careful.py
  - fleet/machines/data_disk.py
  - fleet/machines/event_tone.py
  - fleet/machines/firmware_setup.py
  - fleet/machines/groups.py
  - fleet/machines/hardware.py
  - fleet/machines/install_plans.py
  - fleet/machines/installation/disk_choice.py
  - fleet/machines/owner_keys.py
  - fleet/machines/public_keys.py
  - fleet/machines/records.py
  - fleet/machines/selection.py
  - fleet/machines/states.py
  - fleet/models/embedder_store.py
  - fleet/models/graphics.py
  - fleet/models/local_expert.py
  - fleet/models/sizes.py
  - fleet/rooms/
  - standalone/base/errors.py
  - standalone/base/failure_output.py
  - standalone/base/redaction.py
  - standalone/base/remote_text.py
  - flows/add_model.py
  - flows/backup_cluster.py
  - flows/backup_home.py
  - flows/backup_volume.py
  - flows/bootstrap_agent.py
  - flows/build_cluster.py
  - flows/build_llama_cpp.py
  - flows/build_netboot_assets.py
  - flows/check_backup.py
  - flows/check_cluster.py
  - flows/deploy_job.py
  - flows/follow_addresses.py
  - flows/handle_call_home.py
  - flows/move_control_node.py
  - flows/operations.py
  - flows/place_experts.py
  - flows/place_volume.py
  - flows/provision_machine.py
  - flows/record_failure.py
  - flows/recover_cluster.py
  - flows/replace_machine.py
  - flows/restore_cluster.py
  - flows/run_plan.py
  - flows/run_playbook.py
  - flows/serve_model.py
  - flows/setup_backup.py
  - flows/stop_model.py
  - flows/upgrade_cluster.py
  - monitor/
  - standalone/member/control_node_watcher.py
  - netboot/app.py
  - netboot/backup_index.py
  - netboot/serve.py
  - netboot/services.py
  - netboot/stick.py
  - netboot/writer.py
  - tasks/ansible_results.py
  - tasks/base/
  - tasks/inventory.py
  - tasks/machines/provisioning.py
  - tasks/machines/ssh.py
  - tasks/models.yaml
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
      - catalogue/machines/disks.py
      - clients/ssh/data_disk.py
      - fleet/machines/data_disk.py
      - standalone/member/volume_backup/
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
      - fleet/applications/gate.py
      - fleet/applications/compose/confinement.py
      - roles/compose/files/muster-compose/gate.py
      - agent_app/web/api/application_entrance.py
      - cli/cluster_browser.py
  e2e/page/compose/test_store.py:
    shard: compose
    estimate: 12
    covers:
      - fleet/applications/compose/origin.py
      - fleet/applications/store/
      - clients/app_store.py
      - cli/commands/app_store.py
      - agent_app/sandbox/store_*.py
      - agent_app/web/api/store.py
      - agent_app/ui/components/store.js
      - fleet/applications/compose/known_images.py
      - fleet/applications/compose/known_images.yaml
      - roles/compose/files/muster-compose/front.py
      - roles/compose/files/muster-compose/watch.py
  e2e/page/compose/test_runner_update.py:
    shard: compose
    estimate: 16
    covers:
      - roles/compose/
      - clients/cluster/runner_updates.py
      - fleet/applications/runners.py
      - fleet/applications/bundle.py
      - monitor/runner_watch.py
  e2e/machines/test_add_machine_in_use.py:
    shard: roles
    estimate: 3
    covers: [cli/commands/adopt.py, clients/ssh/owner_login.py, fleet/machines/careful.py, netboot/first_boot/]
  e2e/test_agent_runs_machines.py:
    shard: agent
    estimate: 4
    covers: [agent-actions, agent]
  e2e/backups/test_backup_and_restore.py:
    shard: backups
    estimate: 3
    covers: [backups]
  e2e/health/test_chaos.py:
    shard: flows
    estimate: 10
    covers: [runs, call-home, up]
  e2e/cluster/test_cluster_operations.py:
    shard: operations
    estimate: 18
    covers:
      - cluster
      - cluster-roles
      - maintenance
      - operations
      - fleet/cluster/upgrades.py
      - flows/upgrade_cluster.py
      - flows/steps/cluster/upgrade_members.py
  e2e/cluster/test_cluster_up.py:
    shard: cluster
    estimate: 25
    alone: true
    covers: [cluster, cluster-roles, experts, jobs, laboratory]
  e2e/home/test_control_laboratory.py:
    shard: control-node
    estimate: 8
    covers: [control-node, runtime/up/laboratory/control_agent.py, runtime/up/laboratory/control_node.py, lab/control_node*.py]
  e2e/machines/test_daily_operations.py:
    shard: daily
    estimate: 5
    covers: [operations, machine-operations, agent-actions, fleet/base/schedules.py, flows/run_plan.py]
  e2e/applications/test_application_data.py:
    shard: replace
    estimate: 10
    covers:
      - volumes
      - catalogue/applications/previews/outside_folders.py
      - fleet/applications/outside_folders.py
      - fleet/applications/layers.py
      - roles/compose/files/muster-compose/layers.py
  e2e/applications/test_excluded_folder.py:
    shard: replace
    estimate: 10
    covers: [volumes, fleet/applications/compose/left_out.py, fleet/applications/demand.py]
  e2e/health/test_fault_drill.py:
    shard: conditions
    estimate: 18
    covers: [conditions, jobs]
  e2e/household/test_first_pc.py:
    shard: install
    estimate: 30
    covers:
      - runtime/console/
      - standalone/first_boot/
      - cli/control_node/page_restore.py
      - fleet/backups/page_restore.py
      - fleet/health/first_steps.py
      - tasks/home/
      - roles/provisioning_api/tasks/console.yml
      - roles/provisioning_api/tasks/restores.yml
  e2e/machines/test_generic_stick_boot.py:
    shard: boot
    estimate: 8
    alone: true
    covers: [generic-stick]
  e2e/household/test_household.py:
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
  e2e/household/test_household_daily.py:
    shard: household
    estimate: 20
    covers: [applications, application-files, compose, volumes]
  e2e/household/test_household_deaths.py:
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
      - monitor/watcher.py
      - standalone/member/control_node_watcher.py
  e2e/household/test_household_later.py:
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
  e2e/household/test_household_seeds.py:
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
  e2e/backups/test_live_databases.py:
    shard: databases
    estimate: 6
    covers: [standalone/member/volume_backup/, tasks/backups/save_volumes.py, clients/repository_files/]
  e2e/cluster/test_main_job.py:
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
      - fleet/health/rules/machine.py
  e2e/home/test_move.py:
    shard: move
    estimate: 12
    covers: [move, control-node-install]
  e2e/machines/test_new_addresses.py:
    shard: addresses
    estimate: 15
    covers: [addresses, cluster, cluster-roles]
  e2e/models/test_ollama.py:
    shard: ollama
    estimate: 3
    covers: [agent-models]
  e2e/machines/test_pc_boot.py:
    shard: boot
    estimate: 15
    alone: true
    covers: [boot]
  e2e/models/test_pool.py:
    shard: pool
    estimate: 22
    alone: true
    covers: [experts, agent-models, fleet/cluster/jobs/model_names.py, fleet/models/choices.py, fleet/models/fit.py, fleet/models/listing.py, fleet/models/offer.py, fleet/models/trials.py, lab/cgroups.py, lab/meminfo.py]
  e2e/cluster/test_replace_machine.py:
    shard: replace
    estimate: 18
    covers: [replacement, fencing, volumes, cluster]
  e2e/rooms/test_rooms.py:
    shard: models
    estimate: 13
    alone: true
    covers: [rooms, voice]
  e2e/home/test_self_update.py:
    shard: update
    estimate: 20
    covers: [updater, hatch_build.py, muster, muster_product/, pyproject.toml]
  e2e/models/test_small_model.py:
    shard: models
    estimate: 10
    alone: true
    covers: [agent-actions, agent-models, local-model]
  e2e/models/test_vision.py:
    shard: models
    estimate: 10
    alone: true
    covers: [agent_app/tools/vision.py, local-model, experts]
  e2e/backups/test_volumes.py:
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
    covers: [fleet/base/telemetry.py, agent_app/routing/reach.py]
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
  integration/runner/test_long_queue.py:
    shard: queue
    estimate: 1
    covers: [cli/commands/bench.py, cli/commands/test.py, tests/runner/]
  integration/runtime/test_up.py:
    shard: flows
    estimate: 2
    covers: [up]
  integration/standalone/test_updater.py:
    shard: update
    estimate: 2
    covers: [standalone/updater/]
  integration/base/test_atomic_files.py:
    shard: api
    estimate: 1
    covers: [standalone/base/atomic_files.py]
  integration/flows:
    files:
      - integration/machines/test_flow*.py
      - integration/machines/test_administration.py
      - integration/machines/test_operations.py
    shard: flows
    estimate: 4
    covers: [runs, operations, machine-operations, call-home]
  integration/cluster/test_cluster.py:
    shard: members
    estimate: 7
    covers: [cluster, cluster-roles]
  integration/cluster/test_cluster_recovery.py:
    shard: recovery
    estimate: 13
    covers:
      - recovery
      - cluster
      - flows/replace_machine.py
      - flows/steps/cluster/leave.py
      - fleet/cluster/servers.py
  integration/cluster/test_retired_votes.py:
    shard: recovery
    estimate: 6
    covers: [votes, flows/recover_cluster.py, flows/replace_machine.py]
  integration/netboot/test_schemathesis.py:
    shard: api
    estimate: 2
    covers: [api]
  integration/home/test_control_node.py:
    shard: control-node
    estimate: 15
    covers: [control-node, tasks/base/pip_download.py]
  integration/home/test_control_node_install.py:
    shard: install
    estimate: 14
    covers: [control-node, control-node-install, hatch_build.py]
  integration/home/test_control_node_restore.py:
    shard: restore
    estimate: 15
    covers: [backups, recovery]
  integration/cluster/test_job_environment.py:
    shard: members
    estimate: 8
    covers: [cluster-roles, roles/docker/, nomad/ingress.nomad.j2]
  integration/models/test_model_peers.py:
    shard: members
    estimate: 4
    covers: [nomad/, roles/expert/, playbooks/model_peers.yaml]
  integration/machines/test_role_careful.py:
    shard: roles
    estimate: 3
    covers: [fleet/machines/careful.py, roles/docker/, netboot/first_boot/]
  integration/machines/test_role_common.py:
    shard: roles
    estimate: 3
    covers: [roles/common/, playbook.yaml]
  integration/machines/test_role_common_faults.py:
    shard: roles
    estimate: 4
    covers: [roles/common/]
  integration/machines/test_role_drivers.py:
    shard: roles
    estimate: 4
    covers: [roles/common/]
  integration/health/test_role_health.py:
    shard: roles
    estimate: 4
    covers: [roles/common/, monitor/collector.py, monitor/probe.*]
  integration/machines/test_role_pxe_gateway_machines.py:
    shard: roles
    estimate: 3
    covers: [roles/pxe_server/]
  integration/machines/test_role_remembered.py:
    shard: roles
    estimate: 4
    covers: [roles/common/]
  integration/machines/test_assets_build.py:
    shard: boot
    estimate: 5
    covers: [tasks/machines/assets/, flows/build_netboot_assets.py]
  integration/backups/test_dead_disks.py:
    shard: backups
    estimate: 5
    covers:
      - backups
      - fleet/base/host/disks.py
      - agent_app/ui/views/*backup*.js
      - agent_app/ui/components/first_step_dialogs.js
      - agent_app/ui/components/recovery_kit.js
  integration/models/test_split_model_running.py:
    shard: members
    estimate: 2
    covers: [nomad/llamacpp-rpc.nomad.j2, roles/expert/files/pool.py]
  integration/test_properties.py:
    shard: api
    estimate: 3
    covers: [standalone/base/redaction.py, standalone/base/remote_text.py, fleet/machines/selection.py, fleet/base/cron.py]
  metal/test_generic_stick.py:
    estimate: 25
    alone: true
    covers: [generic-stick, tasks/machines/assets/, standalone/first_boot/enable.sh, standalone/first_boot/muster-setup.service]
  metal/test_install.py:
    estimate: 35
    alone: true
    covers: [boot, tasks/machines/assets/, netboot/first_boot/, roles/common/]
  metal/test_journey.py:
    estimate: 58
    alone: true
    covers: [boot, tasks/machines/assets/, call-home, control-node, cluster-roles, experts, voice]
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
    covers: [boot, tasks/machines/assets/, netboot/lan/]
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
    covers: [boot, tasks/machines/assets/, cli/commands/stick.py, netboot/lan/, netboot/stick.py]
