---
# Before packages are installed: apt refuses package lists that seem to come from the future.
- name: Compare the clock with our own, and look for time servers # noqa: risky-shell-pipe
  ansible.builtin.shell:
    cmd: |
      echo $(({{ now().timestamp() | int }} - $(date +%s)))
      [ ! -e /run/systemd/timesync/synchronized ] || echo synchronised
      [ ! -e /etc/systemd/timesyncd.conf.d/50-muster.conf ] || echo "servers chosen"
      dpkg-query --show --showformat '${db:Status-Abbrev}${Package} ${Provides}\n' |
          grep '^.i .* time-daemon' | grep --quiet --invert-match ' systemd-timesyncd ' || exit 0
      echo "another time daemon"
      [ "$(timedatectl show --value --property=NTPSynchronized)" != yes ] || echo synchronised
  register: common_clock
  changed_when: false
  check_mode: false

# A dead battery lets a clock fall behind. Back it is set only if our own is known to be right.
- name: Set a clock that is wrong by more than a minute
  ansible.builtin.command:
    argv: [date, --set, "@{{ now().timestamp() | int }}"]
  changed_when: true
  when:
    - not __common_is_container and 'clock' not in __common_kept
    - "'synchronised' not in common_clock.stdout_lines"
    - common_clock.stdout_lines[0] | int > 60 or
      (common_clock.stdout_lines[0] | int < -60 and __common_time_is_right)

- name: Make the folder for timesyncd's settings
  ansible.builtin.file:
    path: /etc/systemd/timesyncd.conf.d
    state: directory
    owner: root
    group: root
    mode: "0755"
  when: common_time_servers | length > 0 and __common_timesyncd_wanted

- name: Choose the time servers
  ansible.builtin.template:
    src: timesyncd.conf.j2
    dest: /etc/systemd/timesyncd.conf.d/50-muster.conf
    owner: root
    group: root
    mode: "0644"
  when: common_time_servers | length > 0 and __common_timesyncd_wanted
  notify: Restart timesyncd

- name: Return to Debian's time servers
  ansible.builtin.file:
    path: /etc/systemd/timesyncd.conf.d/50-muster.conf
    state: absent
  when:
    - "'servers chosen' in common_clock.stdout_lines"
    - common_time_servers | length == 0 and __common_timesyncd_wanted
  notify: Restart timesyncd
