---
- name: Check the variables
  ansible.builtin.import_tasks: validate.yml
  tags: [always]

- name: Install packages
  ansible.builtin.import_tasks: packages.yml
  tags: [packages]

- name: Configure nginx
  ansible.builtin.import_tasks: nginx.yml
  tags: [nginx]

# Before dnsmasq, which announces them.
- name: Configure forwarding and the NTP server
  ansible.builtin.import_tasks: gateway.yml
  tags: [gateway]

- name: Configure dnsmasq
  ansible.builtin.import_tasks: dnsmasq.yml
  tags: [dnsmasq]

- name: Record the variables
  ansible.builtin.import_role:
    name: common
    tasks_from: record_variables.yml
  vars:
    common_record: {role: pxe_server}
  tags: [nginx, gateway, dnsmasq]

- name: Restart what has changed
  ansible.builtin.meta: flush_handlers

# Here, because a playbook that its owner has edited has no place for another role.
- name: Let the control node be one of its own machines
  ansible.builtin.include_role:
    name: bootstrap_agent
    apply: {tags: [bootstrap_agent]}
  tags: [bootstrap_agent]
