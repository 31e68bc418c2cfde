---
# Every release's installation has left the key.
- name: Find out whether Muster installed this PC
  ansible.builtin.shell:
    cmd: >-
      [ -e /usr/share/keyrings/muster-archive.asc ] && [ -e /boot/grub/grub.cfg ] && [ ! -e /run/systemd/container ]
  register: common_installed
  changed_when: false
  failed_when: false
  check_mode: false

- name: Set up the recovery from faults
  when: common_installed.rc == 0
  block:
    - name: Copy the programs for the recovery from faults
      ansible.builtin.copy:
        src: "{{ item }}"
        dest: /usr/local/lib/muster/muster_rescue/
        owner: root
        group: root
        mode: "0644"
        directory_mode: "0755"
      loop: "{{ query('ansible.builtin.fileglob', 'muster_rescue/*') | sort }}"
      loop_control:
        label: "{{ item | basename }}"
      register: common_rescue_programs

    - name: Switch the watchdog, the repairs and the fallbacks
      ansible.builtin.command:
        argv: >-
          {{ ['/usr/bin/python3', '-B', '-m', 'muster_rescue.configure'] + (['--check'] if ansible_check_mode else [])
             + __common_rescue | dict2items | selectattr('value', 'truthy', true) | map(attribute='key') | list }}
        chdir: /usr/local/lib/muster
      register: common_rescue
      changed_when: common_rescue.stdout != ''
      check_mode: false
      when: not (ansible_check_mode and common_rescue_programs is changed)
