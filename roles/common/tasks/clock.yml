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

- name: Choose the time servers, or return to Debian's
  ansible.builtin.include_tasks: time_servers.yml
  when:
    - common_time_servers | length > 0 or 'servers chosen' in common_clock.stdout_lines
    - __common_timesyncd_wanted
