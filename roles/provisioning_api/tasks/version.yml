---
- name: Find out where this Muster came from
  ansible.builtin.command:
    argv: ["{{ ansible_playbook_python }}", -B, -E, -S, -m, standalone.updater.source]
    chdir: "{{ provisioning_api_source }}"
  delegate_to: localhost
  become: false
  changed_when: false
  check_mode: false
  register: provisioning_api_origin

- name: Read which Muster the control node has
  ansible.builtin.command:
    argv: [cat, "{{ provisioning_api_checkout }}/source.json"]
  changed_when: false
  failed_when: false
  check_mode: false
  register: provisioning_api_present

# The older code could not open the migrated data.
- name: Refuse to replace a newer Muster
  ansible.builtin.assert:
    that:
      - >-
        ours.by_update or not theirs.by_update | default(false)
        or ours.number >= theirs.number or ours.commit == theirs.commit
    fail_msg: >-
      {{ inventory_hostname }} has updated itself, and is newer than {{ provisioning_api_source }}. Update that
      copy first, with `git pull` or `pipx upgrade muster`. To go back instead: sudo muster self rollback
    quiet: true
  vars:
    ours: "{{ provisioning_api_origin.stdout | from_json }}"
    theirs: "{{ provisioning_api_present.stdout | default('{}', true) | from_json }}"
