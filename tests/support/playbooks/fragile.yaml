---
# Fails as long as a file called `cause` lies in Muster's home, and configures the machine then.
- name: Configure the machines unless something stands in the way
  hosts: machines
  become: true
  gather_facts: true
  roles:
    - role: fragile
    - role: ticking
