---
# The parts of the role `common` that operations apply at once. Choose one with --tags.
- name: Apply what is set for the machines
  hosts: machines
  become: true
  gather_facts: false
  tasks:
    - name: Set the time zone
      ansible.builtin.import_role:
        name: common
        tasks_from: timezone.yml
      when: __common_timezone | length > 0
      tags: [timezone]

    - name: Add the users
      ansible.builtin.import_role:
        name: common
        tasks_from: accounts.yml
      when: __common_users | length > 0
      tags: [accounts]

    - name: Check the operators' keys
      ansible.builtin.import_role:
        name: common
        tasks_from: validate.yml
      tags: [keys]

    - name: Authorize the operators
      ansible.builtin.import_role:
        name: common
        tasks_from: users.yml
      tags: [keys]
