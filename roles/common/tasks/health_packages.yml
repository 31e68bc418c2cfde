---
# Debian's unit would listen on port 9100 for everybody. An exporter that the owner installed keeps running.
- name: Keep the node exporter from opening a port
  ansible.builtin.file:
    src: /dev/null
    dest: /etc/systemd/system/prometheus-node-exporter.service
    state: link
    follow: false
  when:
    - "'prometheus-node-exporter' in __common_optional_missing"
    - "'prometheus-node-exporter.service' not in common_health_found.stdout_lines"

# The collector only needs smartctl. The daemon fails on machines without a disk that has SMART.
- name: Keep smartd from starting
  ansible.builtin.file:
    src: /dev/null
    dest: /etc/systemd/system/smartmontools.service
    state: link
    follow: false
  when:
    - "'smartmontools' in __common_optional_missing"
    - "'smartmontools.service' not in common_health_found.stdout_lines"

- name: Install the packages for health readings and Wake-on-LAN
  block:
    - name: Install the missing ones
      ansible.builtin.import_tasks: install.yml
      vars:
        common_install: "{{ __common_optional_packages }}"
  rescue:
    - name: Fail on a locked package database, which a retry overcomes
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.stderr | default(ansible_failed_result.msg, true) }}"
      when: ansible_failed_result | string is search('get lock|frontend lock|to lock apt')

    # A mirror that was frozen by an older Muster lacks them, and the machine works without.
    - name: Warn that there will be no readings
      ansible.builtin.debug:
        msg: >-
          {{ common_hostname }} could not install {{ __common_optional_missing | join(', ') }}, so health readings
          or Wake-on-LAN are missing. If its only source of packages is Muster's frozen mirror, run
          `muster assets build`. Then run the playbook again.
      register: common_optional_warning
