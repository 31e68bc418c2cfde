---
- name: Install the announcer of the services' names
  ansible.builtin.copy:
    src: "{{ item.src }}"
    dest: "{{ item.dest }}"
    owner: root
    group: root
    mode: "0644"
    directory_mode: "0755"
  loop:
    - { src: "{{ __nomad_product }}/standalone/member/mdns_names.py", dest: /usr/local/lib/muster-job-names/ }
    - { src: job_names.py, dest: /usr/local/lib/muster-job-names/ }
    - { src: muster-job-names.service, dest: /etc/systemd/system/ }
  register: nomad_announcer
  vars:
    __nomad_product: "{{ lookup('ansible.builtin.env', 'MUSTER_PRODUCT') | default(role_path ~ '/../..', true) }}"

- name: Run the announcer whenever Consul runs
  ansible.builtin.systemd_service:
    name: muster-job-names.service
    enabled: true
    state: "{{ 'restarted' if nomad_announcer is changed else 'started' }}"
    daemon_reload: "{{ nomad_announcer is changed }}"
  when: not ansible_check_mode
