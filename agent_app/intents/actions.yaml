# What each intent does: the tool, and how slots become its arguments ("{slot}").
# `optional` slots may be missing from a sentence; `defaults` are their values then.
# `implied` slots may be missing, too: the machine spoken of last is meant then, or it is asked.
# An intent without a tool is answered by the agent itself.
# The intents of operations and facts are in fleet/locales/<language>/<subject>.sentences.yaml.
actions:
  machines: {tool: machines}
  machine: {tool: machine, arguments: {machine: "{machine}"}}
  timeline: {tool: timeline, arguments: {machine: "{machine}"}}
  jobs: {tool: jobs, arguments: {machine: "{machine}"}, optional: [machine]}
  todo: {tool: todo}
  experts: {tool: experts}

  dismiss: {tool: dismiss, arguments: {machine: "{machine}"}, optional: [machine]}
  dismiss_all: {tool: dismiss, arguments: {all: true, machine: "{machine}"}, optional: [machine]}
  mute:
    tool: mute
    arguments: {machine: "{machine}", condition: "{program}", until: "{until}"}
    optional: [machine, program, until]
  unmute:
    tool: unmute
    arguments: {machine: "{machine}", condition: "{program}"}
    optional: [machine, program]
  limits: {tool: list_limits}
  set_limit:
    tool: set_limit
    arguments: {reading: "{program}", value: "{number}", machine: "{machine}"}
    optional: [machine]
    selects: true
  set_heat_limit:
    tool: set_limit
    arguments: {reading: temperature, value: "{number}", machine: "{machine}"}
    optional: [machine]
    selects: true
  remove_limit:
    tool: remove_limit
    arguments: {reading: "{program}", machine: "{machine}"}
    optional: [machine]
    selects: true

  back_up_muster: {tool: flow_backup_home}
  check_backup: {tool: flow_check_backup}
  keep_standby: {tool: keep_standby, arguments: {machine: "{machine}"}}
  remove_standby: {tool: remove_standby}
  set_up_backup: {tool: flow_setup_backup, arguments: {machine: "{machine}"}}

  cluster: {tool: cluster}
  build_cluster: {tool: flow_build_cluster}
  recover_cluster: {tool: flow_recover_cluster}
  place_experts: {tool: flow_place_experts}
  serve_model: {tool: flow_serve_model, arguments: {machine: "{machine}", model: "{program}"}}
  stop_model: {tool: flow_stop_model, arguments: {machine: "{machine}"}}
  cluster_jobs: {tool: cluster_jobs}
  cluster_job: {tool: cluster_jobs, arguments: {job: "{program}"}}
  cluster_jobs_on: {tool: cluster_jobs, arguments: {machine: "{machine}"}}
  cluster_logs: {tool: cluster_logs, arguments: {job: "{program}"}}
  cluster_capacity: {tool: cluster_capacity}
  run_application: {tool: application_form, arguments: {name: "{product}"}, optional: [product]}
  deploy_job: {tool: flow_deploy_expert, arguments: {name: "{program}"}}

  provision: {tool: provision, arguments: {machine: "{machine}"}}
  check_playbook:
    tool: ansible
    arguments: {machine: "{machine}", check: true, playbook: "{playbook}", tags: "{tags}"}
    optional: [playbook, tags]
  run_playbook:
    tool: ansible
    arguments: {machine: "{machine}", check: false, playbook: "{playbook}", tags: "{tags}"}
    optional: [playbook, tags]
  check_playbook_everywhere:
    tool: ansible
    arguments: {limit: machines, check: true, playbook: "{playbook}", tags: "{tags}"}
    optional: [playbook, tags]
  run_playbook_everywhere:
    tool: ansible
    arguments: {limit: machines, check: false, playbook: "{playbook}", tags: "{tags}"}
    optional: [playbook, tags]

  list_runs: {tool: list_runs, arguments: {machine: "{machine}"}, optional: [machine]}
  live_runs: {tool: list_runs, arguments: {state: live, machine: "{machine}"}, optional: [machine]}
  running_on: {tool: list_services, arguments: {machine: "{machine}"}, also: [cluster_jobs_on, live_runs]}
  failed_runs: {tool: list_runs, arguments: {state: failed, machine: "{machine}"}, optional: [machine]}
  explain_run:
    tool: explain_run
    arguments: {run: "{run}", machine: "{machine}"}
    optional: [run, machine]
    defaults: {run: last}
  explain_failure:
    tool: explain_run
    arguments: {run: failed, machine: "{machine}"}
    optional: [machine]
  retry_run:
    tool: retry_run
    arguments: {run: "{run}", machine: "{machine}"}
    optional: [run, machine]
    defaults: {run: last}
  retry_failed:
    tool: retry_run
    arguments: {run: failed, machine: "{machine}"}
    optional: [machine]
  cancel_run:
    tool: cancel_run
    arguments: {run: "{run}", machine: "{machine}"}
    optional: [run, machine]
    defaults: {run: last}

  waiting_pcs: {tool: waiting_pcs}
  inspection: {tool: inspection, arguments: {machine: "{machine}"}}
  doctor: {tool: doctor, arguments: {machine: "{machine}"}}
  picture: {tool: vision, arguments: {picture: "{program}"}, optional: [program]}
  picture_text: {tool: vision, arguments: {mode: text}}
  screen: {tool: vision, arguments: {machine: "{machine}"}}
  inspect: {tool: inspect_machine, arguments: {machine: "{machine}"}}
  inspect_new: {tool: inspect_machine, arguments: {machine: (new)}}
  install: {tool: approve_install, arguments: {machine: "{machine}", disk: smallest}}
  install_new: {tool: approve_install, arguments: {machine: (new), disk: smallest}}

  awake: {tool: awake, arguments: {machine: "{machine}"}, optional: [machine]}
  named: {tool: machine, arguments: {machine: "{machine}"}}
  where: {tool: where, arguments: {machine: "{machine}"}}
  shell: {tool: shell, arguments: {machine: "{machine}"}, implied: [machine]}

  schedules: {tool: list_schedules, arguments: {machine: "{machine}"}, optional: [machine]}
  cancel_schedule:
    tool: cancel_schedule
    arguments: {schedule: "{schedule}", machine: "{machine}"}
    optional: [schedule, machine]
  remove: {tool: remove_machine, arguments: {machine: "{machine}"}}
  add_machine: {tool: add_machine, arguments: {name: "{name}"}}
  add_new: {tool: new_pc}

  uptime: {tool: query_fleet, arguments: {machine: "{machine}", attributes: [uptime, load]}}
  disk:
    tool: query_fleet
    arguments: {machine: "{machine}", attributes: [disk_used, disk_free, filesystems]}
    implied: [machine]
  memory_use:
    tool: query_fleet
    arguments: {machine: "{machine}", attributes: [memory, memory_free]}
    implied: [machine]
  system: {tool: query_fleet, arguments: {machine: "{machine}", attributes: [os]}}
  processor: {tool: query_fleet, arguments: {machine: "{machine}", attributes: [cores, cpu]}}

  remember: {tool: remember, arguments: {text: "{text}"}}
  forget: {tool: forget, arguments: {text: "{text}"}}
  recall: {tool: recall, arguments: {text: "{text}"}}

  approvals: {tool: null}
  approve: {tool: null, arguments: {number: "{number}", machine: "{machine}"}, optional: [number, machine]}
  deny: {tool: null, arguments: {number: "{number}", machine: "{machine}"}, optional: [number, machine]}
  # As an answer to the agent's own question, or to a model's.
  "yes": {tool: null}
  "no": {tool: null}
  # The last command again, about this machine; with `instead` and `other`, not about the last one.
  meant: {tool: null, arguments: {machine: "{machine}"}}
  instead: {tool: null, arguments: {machine: "{machine}"}}
  other: {tool: null}
  # The raw output behind the last answer.
  details: {tool: null}
  time: {tool: current_time}
  # Small talk: answered with the `reply` of the language's file.
  hello: {tool: null}
  thanks: {tool: null}
  goodbye: {tool: null}
  who: {tool: null}
  mood: {tool: null}
  later: {tool: null}
  help: {tool: null}
  more: {tool: null}
  language_model: {tool: language_models}
  use_language_model: {tool: use_language_model, arguments: {model: "{program}"}}
