---
# With the command that an operator would run, whose token is good for one enrolment.
- name: Let it call home to itself
  ansible.builtin.shell:
    executable: /bin/bash
    cmd: |
      set -euo pipefail
      muster machine {{ 'token' if __bootstrap_agent_known else 'add' }} {{ bootstrap_agent_name | quote }} --json \
        | python3 -c 'import json, sys; print(json.load(sys.stdin)["command"])' | sh
  no_log: true
  changed_when: true

- name: Wait until it has configured itself
  ansible.builtin.command:
    argv: [/usr/local/bin/muster, machine, show, "{{ bootstrap_agent_name }}", --json]
  register: bootstrap_agent_machine
  until: (bootstrap_agent_machine.stdout | from_json).state in ['ready', 'failed']
  retries: "{{ (bootstrap_agent_patience / 15) | round(0, 'ceil') | int }}"
  # Each look costs seconds of processor time, which the configuration needs.
  delay: 15
  changed_when: false
  failed_when: false
  when: not ansible_check_mode

# Everything else works without it.
- name: Report why enrolment failed
  ansible.builtin.debug:
    msg: >-
      {{ bootstrap_agent_name }} has not configured itself, so it cannot join a cluster yet.
      Its own TODO.md says how to go on: sudo muster todo list
  when:
    - not ansible_check_mode
    - (bootstrap_agent_machine.stdout | from_json).state != 'ready'
