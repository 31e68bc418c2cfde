---
# The file on the control node in whose presence the role fails.
fragile_cause: "{{ lookup('ansible.builtin.env', 'MUSTER_HOME') }}/cause"
