---
# What the hourly check does for members of the cluster whose clocks are wrong.
- name: Correct clocks
  hosts: machines
  become: true
  gather_subset: [virtual]
  tasks:
    - name: Set a clock that no time server sets
      ansible.builtin.include_role:
        name: common
        tasks_from: clock.yml
