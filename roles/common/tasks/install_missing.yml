---
- name: Install what is missing
  environment:
    LC_ALL: C.UTF-8
    # On Ubuntu, needrestart would restart the owner's services after an installation.
    NEEDRESTART_SUSPEND: "{{ '1' if __common_careful else '' }}"
  block:
    - name: Update the package lists if they are old or lack a package # noqa: risky-shell-pipe
      ansible.builtin.shell:
        cmd: |
          lists=/var/lib/apt/lists
          has_all() {
              lacks=$(apt-get --simulate install {{ __common_packages_missing | map('quote') | join(' ') }} 2>&1)
          }
          new=$(find $lists -maxdepth 0 -newermt '-{{ common_apt_cache_valid_time }} seconds')
          [ -z "$(find /etc/apt/sources.list.d -type f -newer $lists)" ] || new=
          [ -n "$new" ] && [ -n "$(find $lists -name '*_Packages*')" ] && has_all && exit
          said=$(apt-get update 2>&1) && touch $lists
          said=$(echo "$said" | grep '^[EW]:') || exit 0
          has_all && exit
          echo "Failed to update apt cache: $said" >&2
          echo "$lacks" | grep '^E:' >&2
          exit 1
      register: common_lists
      until: common_lists is not failed or 'get lock' not in common_lists.stderr
      retries: "{{ (common_apt_lock_timeout / 5) | int }}"
      delay: 5
      changed_when: false

    # Ansible needs python3-apt. It installs it by itself, but not in check mode.
    - name: Look whether check mode can find out what would be installed
      ansible.builtin.command:
        argv: "{{ ['/usr/bin/python3', '-c', __common_find_packages] + __common_packages_missing }}"
      register: common_found
      changed_when: false
      failed_when: false
      check_mode: false
      when: ansible_check_mode

    - name: Install the packages
      ansible.builtin.apt:
        name: "{{ common_install }}"
        state: present
        install_recommends: false
        fail_on_autoremove: "{{ __common_careful }}"
        lock_timeout: "{{ common_apt_lock_timeout }}"
      when: not ansible_check_mode or common_found.rc == 0

    - name: Report what would be installed, if check mode cannot find out
      ansible.builtin.debug:
        msg: "A real run installs {{ __common_packages_missing | join(', ') }}."
      changed_when: true
      when: ansible_check_mode and common_found.rc != 0
