---
- name: Verify the given file
  ansible.builtin.import_tasks: digest.yml

# An ELF file names its architecture in the bytes 18 and 19. A script has none.
- name: Check that it is for this machine's architecture
  ansible.builtin.assert:
    that: __hashicorp_head[:4] != ['7f', '45', '4c', '46'] or __hashicorp_head[18] in __hashicorp_runs
    fail_msg: >-
      {{ hashicorp_file }} is not a program for {{ inventory_hostname }} ({{ __hashicorp_architecture }}).
      Set {{ hashicorp_program }}_file and {{ hashicorp_program }}_file_sha256 for this machine to a build for it.
    quiet: true
  vars:
    __hashicorp_head: >-
      {{ lookup('ansible.builtin.pipe', 'od -An -v -tx1 -N20 ' ~ hashicorp_given.stat.path | quote).split() }}
    __hashicorp_architecture: "{{ ansible_facts.architecture | default('unknown') }}"
    __hashicorp_runs: >-
      {{ {'x86_64': ['3e', '03'], 'i386': ['03'], 'aarch64': ['b7', '28'], 'armv6l': ['28'], 'armv7l': ['28'],
          'ppc64le': ['15'], 'riscv64': ['f3']}.get(__hashicorp_architecture, []) }}

# A refused file must not replace the binary that works.
- name: Upload the given file
  ansible.builtin.copy:
    src: "{{ hashicorp_file }}"
    dest: "{{ __hashicorp_path }}"
    owner: root
    group: root
    mode: "0755"

- name: Check its version
  ansible.builtin.import_tasks: version.yml

- name: Check the step
  ansible.builtin.import_tasks: step.yml

- name: Put it on the PATH
  ansible.builtin.file:
    src: "{{ __hashicorp_path }}"
    dest: /usr/local/bin/{{ hashicorp_program }}
    state: hard
    force: true
    mode: "0755"
  when: not ansible_check_mode
