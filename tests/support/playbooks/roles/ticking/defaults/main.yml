---
# How many steps to take, at most 100. Each lasts half a second on the machine, and Ansible's own time.
ticking_steps: "{{ lookup('ansible.builtin.file', ticking_steps_file) }}"
# The file on the control node that says so.
ticking_steps_file: "{{ lookup('ansible.builtin.env', 'MUSTER_HOME') }}/ticks"
# The file on the machine that each step adds two lines to.
ticking_file: /var/log/muster-ticks
