---
# Works on a machine for a while and leaves a line there at each step.
- name: Work on the machines for a while
  hosts: machines
  become: true
  gather_facts: true
  roles:
    - role: ticking
