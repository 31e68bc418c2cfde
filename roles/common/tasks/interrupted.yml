---
# After a power cut during an installation, apt refuses all work until `dpkg --configure -a` has run.
# A power cut can also leave package lists that are cut off, which apt keeps until the mirror's change.
# install.yml imports this file first.
- name: Find installed and interrupted packages, and delete package lists that are not whole # noqa: risky-shell-pipe
  ansible.builtin.shell:
    cmd: |
      format='${db:Status-Abbrev}${Package}\n${db:Status-Abbrev}${Package}:${Architecture}\n'
      dpkg-query --show --showformat "$format" {{ common_install | map('quote') | join(' ') }}
      { find /var/lib/dpkg/updates -name '[0-9]*'; dpkg --audit; } | sed 's/^/interrupted: /'
      cd /var/lib/apt/lists || exit 0
      for release in *Release; do
          folder=${release%Release}
          awk '$3 ~ "/Packages$" { gsub("/", "_", $3); print $2, $3 }' "$release" | sort -u |
              while read -r size name; do
                  list=${folder%In}$name
                  [ -e "$list" ] && [ "$size" -gt 0 ] || continue
                  [ "$(stat --format %s "$list") $(head --bytes 8 "$list")" = "$size Package:" ] && continue
                  {{ 'true' if ansible_check_mode else 'rm' }} "$list" && echo "not whole: $list" >&2
              done
      done
  register: common_packages_there
  changed_when: "'not whole: ' in common_packages_there.stderr"
  check_mode: false

- name: Finish the interrupted installation
  ansible.builtin.include_tasks: install_repair.yml
  when: "'interrupted: ' in common_packages_there.stdout"
