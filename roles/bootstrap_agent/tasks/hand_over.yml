---
# Both agents take the same lock, so there is never more than one. The waiting process is still `flock`.
- name: See which agent waits
  ansible.builtin.shell: &waits
    cmd: cat /proc/$(systemctl show --property=MainPID --value muster-agent.service)/comm
  register: bootstrap_agent_unit
  changed_when: false
  check_mode: false

- name: Restart systemd's agent as the job's standby
  ansible.builtin.systemd_service:
    name: muster-agent.service
    state: restarted
  when: bootstrap_agent_unit.stdout != 'flock'

- name: Wait until an agent answers
  ansible.builtin.uri:
    url: "http://127.0.0.1:{{ bootstrap_agent_port }}/healthz"
    use_proxy: false
  register: bootstrap_agent_answer
  until: bootstrap_agent_answer.status == 200
  retries: 120
  delay: 1
  changed_when: false
  when: not ansible_check_mode

- name: Check that it is the job's
  ansible.builtin.shell: *waits
  register: bootstrap_agent_unit
  changed_when: false
  failed_when: bootstrap_agent_unit.stdout != 'flock'
  when: not ansible_check_mode
