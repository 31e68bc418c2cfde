---
- name: Copy the script that ends tasks
  ansible.builtin.copy:
    src: nomad-stop-tasks
    dest: /usr/local/sbin/nomad-stop-tasks
    owner: root
    group: root
    mode: "0755"

- name: Write the unit that runs it at shutdown
  ansible.builtin.template:
    src: nomad-tasks.service.j2
    dest: /etc/systemd/system/nomad-tasks.service
    owner: root
    group: root
    mode: "0644"
  register: nomad_tasks_unit

- name: Enable that unit
  ansible.builtin.systemd_service:
    name: nomad-tasks.service
    enabled: true
    state: started
    daemon_reload: "{{ nomad_tasks_unit is changed }}"
  when: not ansible_check_mode
