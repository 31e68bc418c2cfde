---
- name: Read the installed package's version
  ansible.builtin.command:
    argv: [dpkg-query, --show, --showformat, "${db:Status-Status} ${Version}", "{{ hashicorp_program }}"]
  register: hashicorp_package
  changed_when: false
  check_mode: false
  failed_when: false

- name: Check the step
  ansible.builtin.import_tasks: step.yml

- name: Add the repository
  ansible.builtin.import_tasks: repository.yml

- name: Pin the version in apt
  ansible.builtin.template: &pin
    src: preferences.j2
    dest: /etc/apt/preferences.d/muster-{{ hashicorp_program }}
    owner: root
    group: root
    mode: "0644"
  vars:
    __hashicorp_pin: "{{ __hashicorp_target }}"

- name: Install HashiCorp's package
  ansible.builtin.import_role:
    name: common
    tasks_from: install.yml
  vars:
    common_install: ["{{ hashicorp_program }}"]

- name: Change to the requested version
  ansible.builtin.apt:
    name: "{{ hashicorp_program }}={{ __hashicorp_target }}-*"
    update_cache: true
    allow_downgrade: true
    install_recommends: false
  when: __hashicorp_installed not in ['', __hashicorp_target]

- name: Check its version
  ansible.builtin.import_tasks: version.yml

- name: Pin the version that a new cluster got
  ansible.builtin.template: *pin
  vars:
    __hashicorp_pin: "{{ __hashicorp_found }}"
  when: __hashicorp_installed == ''
