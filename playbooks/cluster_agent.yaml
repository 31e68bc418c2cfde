---
# What `muster cluster agent` runs on the control node once its agent is a job of the cluster.
- name: Let the cluster's agent take over from systemd's
  hosts: machines
  become: true
  tasks:
    - name: Hand over
      ansible.builtin.include_role:
        name: bootstrap_agent
        tasks_from: hand_over.yml
      vars:
        bootstrap_agent_port: "{{ muster_here.agent_port }}"
