---
# A PC that could not reach Debian's own archives during its installation has only Muster's frozen mirror,
# and one that was installed from a disc may have nothing. Neither would ever get security updates.
# The look for the message bus is here, because a step of its own costs more than the look.
- name: Find out where apt gets packages from, and use Debian's own archives if it should # noqa: risky-shell-pipe
  ansible.builtin.shell:
    cmd: |
      [ -S /run/dbus/system_bus_socket ] || echo "no message bus"
      from=$(apt-get indextargets --format '$(URI) $(SIGNED_BY)' 'Created-By: Packages') || exit 0
      echo "$from"
      echo "$from" | grep --quiet --invert-match --extended-regexp '^$|^cdrom:|/muster-archive[.]' && exit
      {{ 'exit 0' if ansible_check_mode or __common_careful else 'cd /etc/apt' }}
      for found in debian.sources /usr/share/doc/apt/examples/debian.sources; do
          [ ! -s $found ] || break
      done
      [ -s $found ] && [ ! -s sources.list.d/debian.sources ] || exit 0
      # A lease from before the control node answered DNS has no name server. SIGUSR1 renews it.
      resolves() { grep --quiet --no-messages --perl-regexp '^nameserver (?!169[.]254[.])' /etc/resolv.conf; }
      for file in /run/dhcpcd/*pid; do
          resolves || ! start-stop-daemon --stop --quiet --signal USR1 --name dhcpcd --pidfile "$file" ||
              for _ in $(seq 10); do resolves || sleep 1; done
      done
      apt-get update --error-on=any --option=Dir::Etc::SourceList="$(realpath $found)" \
          --option=Dir::Etc::SourceParts=- --option=APT::Get::List-Cleanup=0 \
          --option=Acquire::Retries=0 --option=Acquire::http::Timeout=15 >&2 || exit 0
      install --mode=0644 $found .debian.sources
      sync .debian.sources
      rm -f sources.list.d/muster.sources
      mv .debian.sources sources.list.d/debian.sources
      rm -f debian.sources
      echo "sources changed"
  register: common_sources
  changed_when: "'sources changed' in common_sources.stdout_lines"
  check_mode: false
