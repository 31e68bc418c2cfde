---
# The short list for models and MCP clients. Arguments and descriptions come from the gate's tools.
# An entry without `actions` is the gate's tool of that name. `use_tool` reaches all that are not here.
# `application` names the argument that is offered as `application`.
# `examples` are model-written. They help to select the tools for which the classifier has few sentences.
fleet_status:
  about: How the machines and the cluster are.
  actions: {overview: machines, machine: machine, problems: todo, awake: awake, cluster: cluster}
query_fleet: {}
troubleshoot: {}
machine_details:
  about: Look inside machines.
  actions: {processes: list_processes, journal: read_journal, file: read_file, ports: list_ports, reach: check_reach}
applications:
  about: Look at applications, also called jobs.
  application: job
  actions: {status: cluster_jobs, logs: cluster_logs, read: read_application, capacity: cluster_capacity}
draft_application:
  examples: [I want to self-host a photo gallery, run Nextcloud with Docker, change an environment variable of the app,
             give the container another port, fix the compose file, setz einen Medienserver auf, ändere die Konfiguration der Anwendung]
manage_application:
  about: Change an application (job).
  application: name
  actions:
    deploy: flow_deploy_expert
    start: start_job
    stop: flow_stop_expert
    restart: flow_restart_job
    update: update_job
    scale: flow_scale_expert
    roll_back: flow_roll_back_expert
    remove: remove_job
backups:
  about: Whether the data is safe.
  actions: {newest: newest_backup, create: flow_backup_home, check: flow_check_backup}
browse_backups:
  examples: [which older copies exist, is report.odt in an earlier backup, zeig die Dateien in der Sicherung, welche alten Stände gibt es]
prepare_restore:
  examples: [I lost a document, recover yesterday's version, my photos are gone, stell den Ordner wieder her,
             ich habe aus Versehen eine Datei gelöscht]
read_history:
  examples: [what changed this week, who did that, summarise the last days, was ist gestern passiert, wer hat etwas geändert]
runs:
  about: Started and scheduled changes.
  actions:
    list: list_runs
    explain: explain_run
    retry: retry_run
    cancel: cancel_run
    schedules: list_schedules
    cancel_schedule: cancel_schedule
packages:
  about: Programs and system updates.
  actions:
    installed: package_installed
    pending: list_updates
    install: install_package
    remove: remove_package
    update: update_machine
services:
  about: Systemd services.
  actions:
    list: list_services
    restart: restart_service
    start: start_service
    stop: stop_service
    enable: enable_service
    disable: disable_service
power:
  about: Switch machines.
  actions: {wake: wake_machine, shut_down: power_off, reboot: restart_machine}
disks:
  about: Disks and their space.
  actions: {usage: disk_space, drives: list_drives, clean_up: free_disk_space}
users:
  about: People's accounts.
  actions: {list: list_accounts, logged_in: list_logins, add: add_user, remove: remove_user}
alerts:
  about: Warnings and notifications.
  actions: {limits: list_limits, set_limit: set_limit, mute: mute, unmute: unmute}
new_pcs:
  about: Add computers to the fleet.
  actions: {how: new_pc, waiting: waiting_pcs, boot_problem: doctor, install: approve_install}
memory:
  about: What the owner has told you.
  actions: {remember: remember, recall: recall, forget: forget}
  examples: [keep in mind that the key is in the drawer, what did I tell you, where is the ladder, merk dir das, vergiss die Notiz]
ssh: {}
run_plan: {}
search_manual: {}
task_status: {}
calculate: {}
