---
- name: Finish the interrupted installation
  environment:
    DEBIAN_FRONTEND: noninteractive
    LC_ALL: C.UTF-8
  block:
    # apt repairs packages that lack a dependency or must be unpacked again.
    - name: Configure the packages that were only unpacked
      ansible.builtin.command:
        argv: [dpkg, --force-confdef, --force-confold, --configure, --pending]
      register: common_dpkg
      changed_when: "'lock' not in common_dpkg.stderr"
      failed_when: false

    # The package lists may be older than the packages on the mirror, so update them if needed.
    - name: Repair what is still broken
      ansible.builtin.command:
        argv:
          - sh
          - -c
          - "$0 $@ install || { apt-get update; $0 $@ install; }"
          - apt-get
          - --yes
          - --fix-broken
          - --no-remove
          - --option=DPkg::Lock::Timeout={{ common_apt_lock_timeout }}
          - --option=DPkg::Options::=--force-confdef
          - --option=DPkg::Options::=--force-confold
      changed_when: true
      # A lock means that another program is still installing, so nothing was interrupted.
      when: "'lock' not in common_dpkg.stderr"
