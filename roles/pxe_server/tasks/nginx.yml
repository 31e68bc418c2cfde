---
# In a file of its own, so that upgrades of Debian's package never ask about a changed file.
- name: Configure nginx
  ansible.builtin.template:
    src: nginx.conf.j2
    dest: /etc/muster/nginx.conf
    owner: root
    group: root
    mode: "0644"
    validate: /usr/sbin/nginx -t -c %s
  notify: Reload nginx

# A reload reads the file that nginx was started with, and a restart would interrupt the applications.
# The mount leaves Debian's file as it is. It ends at the next boot, when the unit below takes effect.
- name: Give the configuration to an nginx that serves applications already
  ansible.builtin.shell:
    cmd: |
      set -e
      ls /run/muster-compose/*.conf >/dev/null 2>&1 || exit 0
      master=$(tr -d '\0' <"/proc/$(cat {{ pxe_server_nginx_pid }})/cmdline") || exit 0
      case $master in
        */etc/muster/nginx.conf*) exit 0 ;;
        nginx:*) ;;
        *) exit 0 ;;
      esac
      if ! [ /run/muster-nginx.conf -ef /etc/nginx/nginx.conf ]; then
        echo 'include /etc/muster/nginx.conf;' >/run/muster-nginx.conf
        mount --bind /run/muster-nginx.conf /etc/nginx/nginx.conf
        echo mounted
      fi
      echo adopted
  register: pxe_server_adopted
  changed_when: "'mounted' in pxe_server_adopted.stdout"
  when: not ansible_check_mode
  notify: Reload nginx

- name: Make the folder for additions to nginx's unit
  ansible.builtin.file:
    path: /etc/systemd/system/nginx.service.d
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Harden nginx and give it its configuration
  ansible.builtin.template:
    src: nginx-unit.conf.j2
    dest: /etc/systemd/system/nginx.service.d/muster.conf
    owner: root
    group: root
    mode: "0644"
  notify: "{{ 'Reload nginx' if pxe_server_adopted.stdout | default('') else 'Restart nginx' }}"

- name: Start nginx, now and at every boot
  ansible.builtin.systemd_service:
    name: nginx.service
    enabled: true
    state: started
    daemon_reload: true

# An interrupted run loses its handlers, so this compares times.
- name: Check whether nginx has read its settings
  ansible.builtin.shell:
    cmd: >-
      find /etc/muster/nginx.conf -newermt
      "$(systemctl show --timestamp=us+utc --value --property=StateChangeTimestamp nginx.service)"
  register: pxe_server_newer
  changed_when: pxe_server_newer.stdout | length > 0
  failed_when: false
  check_mode: false
  notify: Reload nginx

- name: Check whether nginx is older than its unit
  ansible.builtin.shell:
    cmd: >-
      find /etc/systemd/system/nginx.service.d/muster.conf -newermt
      "$(systemctl show --timestamp=us+utc --value --property=ExecMainStartTimestamp nginx.service)"
  register: pxe_server_newer
  changed_when: pxe_server_newer.stdout | length > 0
  failed_when: false
  check_mode: false
  when: pxe_server_adopted.stdout | default('') | length == 0
  notify: Restart nginx

# Now, not at the end: nginx still runs with Debian's settings. If the tasks for dnsmasq failed, it would
# keep them, and the next run would find nothing changed.
- name: Restart nginx if its settings have changed
  ansible.builtin.meta: flush_handlers
