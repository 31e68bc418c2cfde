---
- name: Install what prima.cpp and distributed-llama need
  ansible.builtin.import_role:
    name: common
    tasks_from: install.yml
  vars:
    common_install: [curl, fio, libgomp1, libzmq5, nftables, python3, stunnel4]

- name: Write the firewall rule and its unit
  ansible.builtin.copy:
    src: "{{ item.src }}"
    dest: "{{ item.dest }}"
    owner: root
    group: root
    mode: "0644"
  loop:
    - {src: peers.nft, dest: /etc/muster-peers.nft}
    - {src: muster-peers.service, dest: /etc/systemd/system/muster-peers.service}
  register: expert_firewall

- name: Apply the rule, now and at every boot
  ansible.builtin.systemd_service:
    name: muster-peers.service
    state: "{{ 'restarted' if expert_firewall is changed else 'started' }}"
    enabled: true
    daemon_reload: true
  when: not ansible_check_mode

# The lookup writes the file if no model was placed yet.
- name: Make sure that the key exists
  ansible.builtin.assert:
    that: lookup('ansible.builtin.password', expert_key, length=43, chars=['ascii_letters', 'digits']) | length > 0
    quiet: true

- name: Install the key and the secret
  ansible.builtin.import_tasks: keys.yml
  vars:
    __expert_shares: true

# Last, because the jobs start only where it exists.
- name: Copy the launcher
  ansible.builtin.copy:
    src: peer.py
    dest: /srv/muster/experts/peer.py
    owner: root
    group: root
    mode: "0644"
