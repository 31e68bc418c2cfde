---
# Without any key, forbidding passwords would lock everybody out.
- name: Check that somebody can log in with a key
  ansible.builtin.include_tasks: ssh_access.yml
  when: common_authorized_keys | length == 0

# On Debian, what stands first is the Include of sshd_config.d. Then sshd_config is left alone: a power
# cut soon after a change can empty a file, and without this one nobody could log in.
- name: Look what sshd reads first
  ansible.builtin.command:
    argv:
      - sh
      - -c
      - >-
        awk '!/^[ \t]*(#|$)/ {print; exit}' /etc/ssh/sshd_config;
        LC_ALL=C ls /etc/ssh/sshd_config.d 2> /dev/null | head -n 1
  register: common_sshd_first
  changed_when: false
  check_mode: false

- name: Let sshd read the settings in sshd_config.d first
  ansible.builtin.lineinfile:
    path: /etc/ssh/sshd_config
    regexp: '^\s*Include\s+/etc/ssh/sshd_config\.d/\*\.conf'
    line: Include /etc/ssh/sshd_config.d/*.conf
    insertbefore: BOF
    validate: /usr/sbin/sshd -t -f %s
  when: not __common_sshd_is_ours
  notify: Reload sshd

- name: Apply sshd's settings
  block:
    - name: Forbid passwords
      ansible.builtin.template:
        src: sshd.conf.j2
        dest: /etc/ssh/sshd_config.d/00-muster.conf
        owner: root
        group: root
        mode: "0644"
        validate: /usr/sbin/sshd -t -f %s
      notify: Reload sshd

    # sshd uses the first value that it reads, and the Include above may come after other lines.
    - name: Put these settings before all others
      ansible.builtin.lineinfile:
        path: /etc/ssh/sshd_config
        line: Include /etc/ssh/sshd_config.d/00-muster.conf
        insertbefore: BOF
        validate: /usr/sbin/sshd -t -f %s
      when: not __common_sshd_is_ours
      notify: Reload sshd

    # Each file may be right and all together wrong, as with AuthenticationMethods that want a password.
    # The files must be on the disk before they matter, the keys above included.
    # A Match block wins over everything above. Its owner may want it, so it stays.
    - name: Check that sshd accepts all settings, and look for what still allows passwords # noqa: risky-shell-pipe
      ansible.builtin.shell:
        cmd: |
          /usr/sbin/sshd -t && sync --file-system /etc/ssh /root /home || exit
          /usr/sbin/sshd -T -C {{ ('user=root,host=' ~ common_hostname ~ ',addr=' ~ __common_address) | quote }} |
              grep --extended-regexp '^(password|kbdinteractive)authentication yes$'
          find /etc/ssh/sshd_config /etc/ssh/sshd_config.d '(' -name '*.conf' -o -name sshd_config ')' -exec awk '
              FNR == 1 {inside = 0}
              tolower($1) == "match" {inside = 1}
              inside && tolower($0) ~ /^[ \t]*(password|kbdinteractive|challengeresponse)authentication[ \t="]+yes/ {
                  print FILENAME
              }' {} +
          true
      register: common_sshd_test
      changed_when: false
  rescue:
    # sshd still runs with its old settings, but would not start after a reboot.
    - name: Take these settings back
      ansible.builtin.file:
        path: /etc/ssh/sshd_config.d/00-muster.conf
        state: absent

    - name: Explain why passwords stay allowed
      ansible.builtin.fail:
        msg: >-
          {{ common_hostname }}: sshd does not accept its settings without passwords:
          {{ common_sshd_test.stderr | default(ansible_failed_result.msg, true) }}. Correct
          /etc/ssh/sshd_config there, then run again.

# Now, not at the end: if a later task failed, passwords would stay allowed, and the next run would
# find nothing changed.
- name: Reload sshd if its settings have changed
  ansible.builtin.meta: flush_handlers

- name: Warn that sshd still accepts passwords
  ansible.builtin.debug:
    msg: >-
      {{ common_hostname }} still accepts passwords over SSH: a Match block in
      {{ common_sshd_test.stdout_lines | select('match', '/') | unique | join(' and ') or '/etc/ssh' }} allows
      them. Remove it unless you need it.
  when: common_sshd_test.stdout | default('') != ''
