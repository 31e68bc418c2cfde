---
# Playbooks list the role docker before this one. Imported here, its handler would inherit this role's `when`.
- name: See what the machine lacks
  ansible.builtin.shell:
    cmd: |
      docker compose version >/dev/null 2>&1 ||
        echo docker-compose{{ '-v2' * (ansible_facts.distribution == 'Ubuntu') }}
      [ -e /usr/sbin/nginx ] || echo nginx
  register: compose_lacking
  changed_when: false
  check_mode: false

- name: Install Compose, nginx and the mDNS library
  ansible.builtin.import_role:
    name: common
    tasks_from: install.yml
  vars:
    common_install: "{{ compose_lacking.stdout_lines + ['python3-zeroconf'] }}"

- name: Provide /etc/timezone, which many Compose files mount
  ansible.builtin.import_role:
    name: common
    tasks_from: timezone_file.yml

- name: Remove Debian's default site, which would keep port 80 from applications
  ansible.builtin.shell:
    cmd: rm /etc/nginx/sites-enabled/default && systemctl restart nginx.service
    removes: /etc/nginx/sites-enabled/default
  when: "'nginx' in compose_lacking.stdout_lines"

- name: Let nginx serve the applications that run
  ansible.builtin.copy:
    content: "include /run/muster-compose/*.conf;\n"
    dest: /etc/nginx/conf.d/muster-compose.conf
    owner: root
    group: root
    mode: "0644"

- name: Announce their names
  ansible.builtin.import_role:
    name: nomad
    tasks_from: names.yml

- name: Make the runner's folder
  ansible.builtin.file:
    path: /usr/local/lib/muster-compose
    state: directory
    owner: root
    group: root
    mode: "0755"

# After the rest: Muster takes this file as proof that the role has run.
- name: Install the program that runs an application
  ansible.builtin.copy:
    content: "{{ lookup('ansible.builtin.pipe', __compose_pack | map('quote') | join(' ')) }}\n"
    dest: /usr/local/lib/muster-compose/__main__.py
    owner: root
    group: root
    mode: "0644"
  diff: false
  vars:
    __compose_product: "{{ lookup('ansible.builtin.env', 'MUSTER_PRODUCT') | default(role_path ~ '/../..', true) }}"
    __compose_pack: ["{{ ansible_playbook_python }}", -I, "{{ __compose_product }}/fleet/applications/bundle.py"]

- name: Remove the modules of earlier runners
  ansible.builtin.command:
    cmd: find /usr/local/lib/muster-compose -name *.py ! -name __main__.py -print -delete
  register: compose_removed
  changed_when: compose_removed.stdout | length > 0
