---
- name: Resolve the names of services if the machine can
  block:
    - name: Install the resolver
      ansible.builtin.import_role:
        name: common
        tasks_from: install.yml
      vars:
        common_install: [dnsmasq-base, iproute2, iptables]

    - name: Copy the resolver's script
      ansible.builtin.copy:
        src: muster-dns
        dest: /usr/local/sbin/muster-dns
        owner: root
        group: root
        mode: "0755"
      register: consul_dns_script

    - name: Write the resolver's units
      ansible.builtin.template:
        src: "{{ item }}.j2"
        dest: /etc/systemd/system/{{ item }}
        owner: root
        group: root
        mode: "0644"
      loop: [muster-dns.service, muster-dns-first.service, muster-dns-first.path]
      register: consul_dns_units

    - name: Start the resolver, now and at every boot
      ansible.builtin.systemd_service:
        name: muster-dns.service
        enabled: true
        state: "{{ 'restarted' if consul_dns_script is changed or consul_dns_units is changed else 'started' }}"
        daemon_reload: "{{ consul_dns_units is changed }}"
      when: not ansible_check_mode

  rescue:
    # A machine without a mirror, or with a DNS server of its own, must still be able to join.
    - name: Warn that names of services do not resolve
      ansible.builtin.debug:
        msg: >-
          {{ inventory_hostname }} cannot resolve NAME.service.consul. "{{ ansible_failed_task.name }}" failed:
          {{ ansible_failed_result.stderr | default(ansible_failed_result.msg, true) | default('') | truncate(300) }}
          Fix that or set consul_dns to false, then run: muster cluster create
