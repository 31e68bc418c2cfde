---
- name: Look for the time zone, and for Debian 12's file with its name
  ansible.builtin.stat:
    path: "{{ item }}"
    get_checksum: false
    get_mime: false
    get_attributes: false
    follow: true
  loop: ["/usr/share/zoneinfo/{{ __common_timezone }}", /etc/timezone]
  register: common_zone_files

- name: Warn that the time zone is unknown
  ansible.builtin.debug:
    msg: "{{ inventory_hostname }} has no time zone {{ __common_timezone }}. Correct it, or install tzdata."
  when: not common_zone_files.results[0].stat.isreg | default(false)

- name: Set the time zone
  when: common_zone_files.results[0].stat.isreg | default(false)
  block:
    - name: Link the time zone
      ansible.builtin.file:
        src: /usr/share/zoneinfo/{{ __common_timezone }}
        dest: /etc/localtime
        state: link
        force: true
        follow: false
      notify: Restart cron

    - name: Write the time zone's name
      ansible.builtin.copy:
        content: "{{ __common_timezone }}\n"
        dest: /etc/timezone
        mode: "0644"
      when: common_zone_files.results[1].stat.exists
