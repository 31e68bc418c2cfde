---
# The agent may not create namespaces, as a unit or as a Nomad job. Its sandbox needs them.
- name: Create the sandbox's user
  ansible.builtin.user:
    name: muster-sandbox
    system: true
    comment: Muster's sandbox
    home: /nonexistent
    create_home: false
    shell: /usr/sbin/nologin
    password_lock: true
  when: __provisioning_api_has_agent | bool

- name: Install the sandbox's units
  ansible.builtin.template:
    src: "sandbox.{{ item | splitext | last | trim('.') }}.j2"
    dest: "/etc/systemd/system/{{ item }}"
    owner: root
    group: root
    mode: "0644"
  loop: "{{ __provisioning_api_sandbox_units }}"
  when: __provisioning_api_has_agent | bool
  register: provisioning_api_sandbox

- name: Listen on the sandbox's socket, now and at every boot
  ansible.builtin.systemd_service:
    name: muster-sandbox.socket
    enabled: true
    state: "{{ 'restarted' if provisioning_api_sandbox is changed else 'started' }}"
    daemon_reload: true
  when:
    - __provisioning_api_has_agent | bool
    - not ansible_check_mode

- name: Remove the sandbox if the agent is switched off
  when: not __provisioning_api_has_agent | bool
  block:
    - name: Close the sandbox's socket
      ansible.builtin.command:
        argv: [systemctl, disable, --now, muster-sandbox.socket]
        removes: /etc/systemd/system/muster-sandbox.socket

    - name: Remove the sandbox's units
      ansible.builtin.file:
        path: "/etc/systemd/system/{{ item }}"
        state: absent
      loop: "{{ __provisioning_api_sandbox_units }}"
      notify: Read systemd's units again
