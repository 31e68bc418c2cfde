---
# The short list for models and MCP clients. Arguments and descriptions come from the gate's tools.
# An entry without `actions` is the gate's tool of that name. `use_tool` reaches all that are not here.
# `application` names the argument that is offered as `application`.
# In the outline for small models, such a tool has this `about`, and the arguments in `outline` or else its required ones.
fleet_status:
  about: How the machines and the cluster are.
  actions: {overview: machines, machine: machine, problems: todo, awake: awake, cluster: cluster}
query_fleet:
  about: Look up a list of attributes, such as temperature, load, memory, disk_free, updates, uptime or os.
  outline: attributes, machine?
troubleshoot: {}
machine_details:
  about: Look inside machines.
  actions: {processes: list_processes, journal: read_journal, file: read_file, ports: list_ports, reach: check_reach}
applications:
  about: Look at applications, also called jobs.
  application: job
  actions: {status: cluster_jobs, logs: cluster_logs, read: read_application, capacity: cluster_capacity}
draft_application:
  about: Write or change the Compose file of an application.
manage_application:
  about: Change an application (job).
  application: name
  actions:
    deploy: flow_deploy_expert
    start: start_job
    stop: flow_stop_expert
    restart: flow_restart_job
    update: update_job
    open_to_household: publish_job
    scale: flow_scale_expert
    roll_back: flow_roll_back_expert
    remove: remove_job
backups:
  about: Whether the data is safe.
  actions: {newest: newest_backup, create: flow_backup_home, check: flow_check_backup}
browse_backups:
  about: List backups, and the files in them.
prepare_restore:
  about: Get lost files or data back from a backup.
read_history:
  about: What changed, when and by whom.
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
  actions: {remember: remember, recall: recall, amend: amend_memory, forget: forget}
reminders:
  about: Timers and reminders.
  actions:
    timer: set_timer
    remind: set_reminder
    list: list_reminders
    agenda: agenda
    change: change_reminder
    pause: pause_timer
    resume: resume_timer
    skip: skip_reminder
    cancel: cancel_reminder
lists:
  about: Lists such as the shopping list.
  actions:
    add: add_to_list
    read: read_list
    find: find_on_list
    tick_off: tick_off
    replace: replace_on_list
    remove: remove_from_list
undo_household:
  about: Undo the last change to a list, timer, reminder or memory.
ssh:
  about: Run a command on a machine.
run_plan: {}
search_manual: {}
task_status: {}
calculate: {}
convert_units:
  about: Convert a quantity.
current_time:
  about: The time and date, here or elsewhere.
  outline: place?
count_days:
  about: Count the days between two dates.
  outline: start?, end?
add_to_date:
  about: A date, and its weekday.
  outline: start?, amount?
read_attachment:
  about: Summarise an attached file, or answer a question about it.
  outline: question?, name?
code_runner:
  about: Run Python in a sandbox.
