---
- name: Set up forwarding
  when: __pxe_server_forwards
  block:
    - name: Install the script that switches forwarding on
      ansible.builtin.copy:
        src: muster-gateway
        dest: /usr/local/sbin/muster-gateway
        owner: root
        group: root
        mode: "0755"

    - name: Write the rules for forwarding
      ansible.builtin.template:
        src: gateway.nft.j2
        dest: /etc/muster/gateway.nft
        owner: root
        group: root
        mode: "0644"
        validate: /usr/sbin/nft --check --file %s

- name: Install the NTP server
  ansible.builtin.copy:
    src: muster_ntp.py
    dest: /usr/local/sbin/muster-ntp
    owner: root
    group: root
    mode: "0755"
  when: __pxe_server_tells_time

- name: Start or remove forwarding and the NTP server
  ansible.builtin.include_tasks:
    file: "{{ 'service_on.yml' if pxe_server_service.wanted else 'service_off.yml' }}"
    apply:
      tags: [gateway]
  vars:
    __pxe_server_unit: "muster-{{ pxe_server_service.name }}.service"
    __pxe_server_files: "{{ pxe_server_service.files + ['/etc/systemd/system/' ~ __pxe_server_unit] }}"
  loop: "{{ __pxe_server_services }}"
  loop_control:
    loop_var: pxe_server_service
    label: "{{ pxe_server_service.name }}"
