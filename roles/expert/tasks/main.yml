---
# The plan goes by what the machine once reported. A 64-bit kernel may also run a 32-bit system.
- name: Check that llama.cpp is for this machine's architecture
  ansible.builtin.assert:
    that: __expert_place.architecture == ansible_facts.architecture and ansible_facts.userspace_bits == '64'
    fail_msg: >-
      The plan has llama.cpp for 64-bit {{ __expert_place.architecture | default('') }}, but {{ inventory_hostname }}
      has a {{ ansible_facts.userspace_bits }}-bit system on {{ ansible_facts.architecture }}. If that is 64-bit, reboot
      it, so that it reports its hardware; otherwise drain it. Then run: muster model place
    quiet: true
  when: __expert_place.architecture is defined

- name: Install what llama.cpp needs
  ansible.builtin.import_role:
    name: common
    tasks_from: install.yml
  vars:
    common_install: "{{ ['libgomp1', 'python3-minimal'] + (['luajit', 'stunnel4'] if __expert_place.shares else []) }}"

- name: Make the folder for models
  ansible.builtin.file:
    path: /srv/muster/experts/models
    state: directory
    owner: root
    group: root
    mode: "0755"

# Copying would ask for each of its files in turn.
- name: Check whether llama.cpp is fully installed
  ansible.builtin.command:
    cmd: sha256sum --check --status
    chdir: /srv/muster/experts
    stdin: "{{ lookup('ansible.builtin.pipe', __expert_sums) }}"
  vars:
    __expert_sums: >-
      cd {{ item | dirname | quote }} && find {{ item | basename | quote }} -type f -exec sha256sum {} +
  loop: "{{ __expert_place.engines }}"
  register: expert_engines
  changed_when: false
  failed_when: false
  check_mode: false

- name: Copy llama.cpp
  ansible.builtin.copy:
    src: "{{ item.item }}/"
    dest: /srv/muster/experts/{{ item.item | basename }}/
    owner: root
    group: root
    mode: preserve
  loop: "{{ expert_engines.results }}"
  loop_control:
    label: "{{ item.item | basename }}"
  when: item.rc | default(1) != 0

- name: Copy the launcher for the prebuilt llama.cpp
  ansible.builtin.copy:
    src: "{{ expert_plan.starter }}"
    dest: /srv/muster/experts/llama_serve.py
    owner: root
    group: root
    mode: "0644"

- name: Copy the launcher for split models
  ansible.builtin.copy:
    src: pool.py
    dest: /srv/muster/experts/pool.py
    owner: root
    group: root
    mode: "0644"
  when: __expert_place.shares

# A running part locks its folder, and systemd-tmpfiles skips locked folders.
- name: Delete the cache of a split model a week after its last use
  ansible.builtin.copy:
    content: "e /srv/muster/pool - - - 7d\n"
    dest: /etc/tmpfiles.d/muster-pool.conf
    owner: root
    group: root
    mode: "0644"
  when: __expert_place.shares

- name: Let models use the graphics card
  ansible.builtin.include_tasks: graphics.yml
  when: __expert_place.graphics | default(false)

- name: Install the key and the secret
  ansible.builtin.import_tasks: keys.yml
  vars:
    __expert_shares: "{{ __expert_place.shares }}"

- name: List the installed models
  ansible.builtin.find:
    paths: /srv/muster/experts/models
    patterns: "*.gguf"
  register: expert_models

# Each may be a third of the disk.
- name: Delete unused models
  ansible.builtin.file:
    path: "{{ item.path }}"
    state: absent
  loop: "{{ expert_models.files }}"
  loop_control:
    label: "{{ item.path | basename }}"
  when: expert_plan.served is defined and item.path | basename | splitext | first not in __expert_kept

- name: Copy the models
  ansible.builtin.copy:
    src: "{{ item.path }}"
    dest: /srv/muster/experts/models/{{ item.sha256 }}.gguf
    owner: root
    group: root
    mode: "0644"
  loop: "{{ __expert_place.models }}"
  loop_control:
    label: "{{ item.path | basename }}"

# Last, so that it never names something that is not there.
- name: Record which llama.cpp is used
  ansible.builtin.copy:
    content: |
      {% if __expert_place.graphics | default(false) and expert_graphics %}
      if bash -c ': < /dev/tcp/127.0.0.1/{{ __expert_graphics_port }}'; then
          set -- "$@" --rpc 127.0.0.1:{{ __expert_graphics_port }} --fit on
          unset LLAMA_ARG_BATCH
      fi
      {% endif %}
      exec {{ __expert_place.command }} "$@"
    dest: /srv/muster/experts/serve
    owner: root
    group: root
    mode: "0755"
  when: __expert_place.command | length > 0
