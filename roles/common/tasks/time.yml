---
# In a container the unit is enabled but never runs (ConditionVirtualization=!container).
- name: Start the time synchronisation, now and at every boot
  ansible.builtin.systemd_service:
    name: systemd-timesyncd.service
    enabled: true
    state: "{{ omit if __common_is_container else 'started' }}"
  when:
    - __common_timesyncd_wanted and not __common_packages_pending
    - __common_services | select('match', 'systemd-timesyncd') | length == 0

- name: Explain why the time is not synchronised
  ansible.builtin.debug:
    msg: A container uses its host's clock, so systemd-timesyncd is enabled but does not run.
  when: __common_timesyncd_wanted and __common_is_container
