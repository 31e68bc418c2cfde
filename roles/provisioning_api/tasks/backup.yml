---
# Muster finds the folder by this link, and creates its local repository there.
- name: Link the folder
  ansible.builtin.file:
    src: "{{ provisioning_api_backup_dir }}"
    dest: /usr/local/lib/muster/backups
    state: link
    follow: false
  when: not ansible_check_mode

- name: Look for the nightly timer of Muster 0.7.0
  ansible.builtin.stat:
    path: /etc/systemd/system/muster-backup.timer
  register: provisioning_api_nightly

# The files that it wrote stay, and `muster backup restore` opens them.
- name: Remove the nightly timer
  when: provisioning_api_nightly.stat.exists
  block:
    # A rollback restores the timer's files, but starts only muster.target. It leaves this folder alone.
    - name: Make a folder for additions to muster.target
      ansible.builtin.file:
        path: /usr/local/lib/systemd/system/muster.target.d
        state: directory
        owner: root
        group: root
        mode: "0755"

    - name: Have a rollback start the timer again
      ansible.builtin.copy:
        content: |
          # Made by Muster's role provisioning_api, for a rollback to 0.7.0.
          [Unit]
          Wants=muster-backup.timer
        dest: /usr/local/lib/systemd/system/muster.target.d/nightly-backup.conf
        owner: root
        group: root
        mode: "0644"

    - name: Stop the timer
      ansible.builtin.systemd_service:
        name: muster-backup.timer
        enabled: false
        state: stopped

    - name: Forget its last failure
      ansible.builtin.command:
        argv: [systemctl, reset-failed, muster-backup.service*]
      changed_when: false

    - name: Delete its script and units
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop:
        - /usr/local/lib/muster/backup
        - /etc/systemd/system/muster-backup.service
        - /etc/systemd/system/muster-backup.timer
      notify: Read systemd's units again
