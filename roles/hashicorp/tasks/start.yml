---
# An interrupted run restarted nothing. Compare mtime: ctime changes whenever Nomad links a file into a chroot.
- name: See whether its settings or its binary changed since it started
  ansible.builtin.shell:
    cmd: |
      began=$(systemctl show --property=ExecMainStartTimestamp --value --timestamp=us+utc {{ __hashicorp_unit }})
      [ -z "$began" ] || find /etc/systemd/system/{{ __hashicorp_unit }} /etc/{{ hashicorp_program }}.d/muster \
        -type f ! -name joining.json -newermt "$began"
      pid=$(systemctl show --property=MainPID --value {{ __hashicorp_unit }})
      find "/proc/$pid/exe" -lname '* (deleted)'
      systemctl --quiet is-active {{ __hashicorp_unit }} && systemctl --quiet is-enabled {{ __hashicorp_unit }}
  register: hashicorp_newer
  failed_when: false
  changed_when: false
  check_mode: false
  vars:
    __hashicorp_unit: "{{ hashicorp_program | quote }}.service"

- name: Start it, now and at every boot
  ansible.builtin.systemd_service:
    name: "{{ hashicorp_program }}.service"
    enabled: true
    state: "{{ 'restarted' if hashicorp_newer.stdout else 'started' }}"
    daemon_reload: true
  when: not ansible_check_mode and (hashicorp_newer.rc != 0 or hashicorp_newer.stdout != '')

- name: See that it works
  when: not ansible_check_mode
  block:
    - name: Wait until it answers
      ansible.builtin.uri:
        url: &leader http://127.0.0.1:{{ hashicorp_port }}/v1/status/leader
        status_code: &answers [200, 500]
      register: hashicorp_leader
      until: hashicorp_leader.status in [200, 500]
      retries: 30
      delay: 1
      changed_when: false

    # A new cluster has no leader until its last server has come.
    - name: Wait until it has a leader
      ansible.builtin.uri:
        url: *leader
        status_code: *answers
        return_content: true
      register: hashicorp_leader
      until: hashicorp_leader.status == 200 and hashicorp_leader.json | length > 0
      retries: "{{ hashicorp_patience }}"
      delay: 1
      changed_when: false
      when: hashicorp_is_formed and not hashicorp_leader.json | default('')

  rescue:
    - name: Ask its log for the reason
      ansible.builtin.command:
        argv: [journalctl, --unit, "{{ hashicorp_program }}", --lines, "200", --output, cat, --no-pager]
      register: hashicorp_log
      changed_when: false

    - name: Say why it does not work
      ansible.builtin.fail:
        msg: >-
          {{ hashicorp_program | capitalize }} on {{ inventory_hostname }}
          {{ 'finds no leader' if hashicorp_leader.status in [200, 500] else 'does not start' }}.
          {{ (hashicorp_log.stdout_lines | select('search', '(?i)error|fail|^==> |^[ \t]*[*] ')
              | reject('search', '^(Failed to start )?[a-z]+[.]service|^==> (Starting|Loaded|Log data|WARNING)')
              | list)[-3:] | unique | map('truncate', 300) | join(' ') or 'Its log gives no reason.' }}
