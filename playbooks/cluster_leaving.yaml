---
# What retiring a member runs on it, after its jobs have moved away. Its jobs' files stay.
- name: Take machines out of the cluster
  hosts: machines
  become: true
  tasks:
    - name: Say goodbye, and stay away
      ansible.builtin.include_role:
        name: hashicorp
        tasks_from: retire.yml
      vars:
        hashicorp_program: "{{ item }}"
      loop: "{{ ['nomad', 'consul'] if cluster_nomad | default(true) | bool else ['consul'] }}"

    - name: Stop resolving the names of services
      ansible.builtin.include_role:
        name: consul
        tasks_from: dns_off.yml
