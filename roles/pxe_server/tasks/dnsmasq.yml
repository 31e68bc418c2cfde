---
# dnsmasq would not start, and the PCs would lose DHCP too. For an application, it gives the port up.
- name: Check that no other DNS server has the port # noqa: risky-shell-pipe
  ansible.builtin.shell:
    cmd: >-
      [ ! -e /run/systemd/system/muster-dnsmasq.service.d/muster-application.conf ] &&
      ss --no-header --listening --numeric --udp --tcp --processes |
      grep --extended-regexp ' ([*]|0.0.0.0|\[::]|{{ pxe_server_address }})(%{{ pxe_server_interface }})?:53 ' |
      grep --invert-match "pid=$(systemctl show --value --property=MainPID muster-dnsmasq.service),"
  register: pxe_server_port
  changed_when: false
  failed_when: false
  check_mode: false
  when: __pxe_server_resolves

- name: Report the other DNS server
  ansible.builtin.fail:
    msg: >-
      {{ inventory_hostname }} already has a DNS server on port 53. To let the PCs use it, set
      pxe_server_dns_servers to [{{ pxe_server_address }}]. Then run the playbook again.
  when: pxe_server_port.stdout | default('') | length > 0

- name: Configure dnsmasq
  ansible.builtin.template:
    src: dnsmasq.conf.j2
    dest: /etc/muster/dnsmasq.conf
    owner: root
    group: root
    mode: "0644"
    validate: /usr/sbin/dnsmasq --test --conf-file=%s
  notify: Restart dnsmasq

- name: Install the script that fills in the present address
  ansible.builtin.copy:
    src: muster-dnsmasq-conf
    dest: /usr/local/sbin/muster-dnsmasq-conf
    owner: root
    group: root
    mode: "0755"

- name: Install the units that follow a new address
  ansible.builtin.template:
    src: "reload.{{ item }}.j2"
    dest: "/etc/systemd/system/muster-reload.{{ item }}"
    owner: root
    group: root
    mode: "0644"
  loop: [service, path]

- name: Install dnsmasq's unit
  ansible.builtin.template:
    src: dnsmasq.service.j2
    dest: /etc/systemd/system/muster-dnsmasq.service
    owner: root
    group: root
    mode: "0644"
  notify: Restart dnsmasq

# dnsmasq never runs as root, so it cannot make the file itself.
- name: Make its log
  ansible.builtin.file:
    path: "{{ pxe_server_dnsmasq_log }}"
    state: touch
    access_time: preserve
    modification_time: preserve
    owner: "{{ pxe_server_dnsmasq_user }}"
    mode: "0640"
  when: pxe_server_dnsmasq_log != '-'

- name: Start dnsmasq, now and at every boot
  ansible.builtin.systemd_service:
    name: muster-dnsmasq.service
    enabled: true
    state: started
    daemon_reload: true

- name: Watch for a new address, now and at every boot
  ansible.builtin.systemd_service:
    name: muster-reload.path
    enabled: true
    state: started
  when: not ansible_check_mode

# An interrupted run loses its handlers, so this compares times.
- name: Check whether muster-dnsmasq is older than its settings
  ansible.builtin.shell:
    cmd: >-
      find /etc/muster/dnsmasq.conf /etc/systemd/system/muster-dnsmasq.service -newermt
      "$(systemctl show --timestamp=us+utc --value --property=ExecMainStartTimestamp muster-dnsmasq.service)"
  register: pxe_server_newer
  changed_when: pxe_server_newer.stdout | length > 0
  failed_when: false
  check_mode: false
  notify: Restart dnsmasq
