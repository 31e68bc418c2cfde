---
# This compares times instead of relying on handlers, which an interrupted run loses. A process needs a
# restart if its unit, the settings, the site or the checkout are newer than it.
- name: Find processes that are older than their code or settings
  ansible.builtin.shell:
    cmd: |
      common="{{ __provisioning_api_config }} {{ provisioning_api_checkout }}/.checkout.tar"
      common="$common {{ __provisioning_api_own_site }}"
      for unit in {{ __provisioning_api_wanted_units | map(attribute='name') | join(' ') }}; do
        file=/etc/systemd/system/muster-$unit.service
        began=$(systemctl show --timestamp=us+utc --value --property=ExecMainStartTimestamp "muster-$unit.service")
        [ -z "$began" ] ||
          [ -z "$(find $common "$file" "/etc/muster/$unit.env" -newermt "$began" 2>/dev/null)" ] ||
          echo "muster-$unit.service"
      done
  register: provisioning_api_older
  changed_when: false
  check_mode: false

- name: Read systemd's units again
  ansible.builtin.systemd_service:
    daemon_reload: true
  when: not ansible_check_mode

# All in one command, so that systemd respects the units' order.
- name: Restart only those # noqa: command-instead-of-module
  ansible.builtin.command:
    argv: "{{ ['systemctl', 'restart'] + provisioning_api_older.stdout_lines }}"
  changed_when: true
  when:
    - provisioning_api_older.stdout_lines | length > 0
    - not ansible_check_mode
