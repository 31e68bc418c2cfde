---
- name: Check whether a ready-made llama.cpp fits the CPU
  ansible.builtin.command:
    argv: [grep, --quiet, --word-regexp, avx2, /proc/cpuinfo]
  register: provisioning_api_avx2
  changed_when: false
  failed_when: false
  check_mode: false

- name: Install the packages
  ansible.builtin.import_role:
    name: common
    tasks_from: install.yml
  vars:
    common_install: >-
      {{ __provisioning_api_packages
         + (__provisioning_api_x86_packages if ansible_facts.architecture == 'x86_64' else [])
         + (['lego'] if __provisioning_api_effective.domain | default('') else [])
         + (__provisioning_api_sandbox_packages if __provisioning_api_has_agent | bool else [])
         + (__provisioning_api_expert_packages if __provisioning_api_has_expert | bool else [])
         + (__provisioning_api_build_packages if __provisioning_api_has_expert | bool
            and provisioning_api_compiler | bool and provisioning_api_avx2.rc != 0 else []) }}
