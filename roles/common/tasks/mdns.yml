---
- name: Answer mDNS queries for this machine's host keys
  block:
    - name: Install Avahi
      ansible.builtin.import_tasks: install.yml
      vars:
        common_install: [avahi-daemon]

    - name: Publish hashes of the host keys
      ansible.builtin.template:
        src: avahi.service.j2
        dest: /etc/avahi/services/muster.service
        owner: root
        group: root
        mode: "0644"
      notify: Reload Avahi

    - name: Make the folder for Avahi's unit settings
      ansible.builtin.file:
        path: /etc/systemd/system/avahi-daemon.service.d
        state: directory
        owner: root
        group: root
        mode: "0755"

    # In a slow boot, systemd can lose its connection to D-Bus, and then times out Avahi's start.
    # Eight timeouts of 90 s fit the interval, so a start that never works ends as a failed unit.
    - name: Restart Avahi after a failure
      ansible.builtin.copy:
        content: |
          # Written by Muster's role common.
          [Unit]
          StartLimitIntervalSec=15min
          StartLimitBurst=8

          [Service]
          Restart=on-failure
        dest: /etc/systemd/system/avahi-daemon.service.d/muster.conf
        owner: root
        group: root
        mode: "0644"
      notify: Reload systemd's units
  rescue:
    - name: Fail on a locked package database, which a retry overcomes
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.stderr | default(ansible_failed_result.msg, true) }}"
      when: ansible_failed_result | string is search('get lock|frontend lock|to lock apt')

    # A mirror that was frozen by an older Muster lacks it, and the machine works without.
    - name: Warn that a new address may not be found
      ansible.builtin.debug:
        msg: >-
          {{ common_hostname }} could not set up avahi-daemon, so Muster may not find it at a new address.
          If its only source of packages is Muster's frozen mirror, run `muster assets build`.
          Then run the playbook again.
