---
- name: Record the variables
  ansible.builtin.import_role:
    name: common
    tasks_from: record_variables.yml
  vars:
    common_record:
      role: provisioning_api
      always: [provisioning_api_user, provisioning_api_installer_site]
      never: [provisioning_api_source]

- name: Install the updater's units
  ansible.builtin.template:
    src: "{{ item | replace('@', '') }}.j2"
    dest: "/etc/systemd/system/muster-{{ item }}"
    owner: root
    group: root
    mode: "0644"
  loop: [update.service, update-request.socket, update-request@.service]

- name: Take the page's requests, and continue an interrupted update at boot
  ansible.builtin.systemd_service:
    name: "muster-{{ item }}"
    enabled: true
    state: "{{ 'started' if item.endswith('.socket') else omit }}"
    daemon_reload: true
  loop: [update.service, update-request.socket]
  when: not ansible_check_mode
