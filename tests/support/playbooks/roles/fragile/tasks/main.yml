---
- name: See that nothing stands in the way
  ansible.builtin.assert:
    that: not (fragile_cause is exists)
    fail_msg: the cause is still there
    success_msg: the cause is gone
