---
# A control node works without the model, so a failure is only reported.
- name: Install the embedding model
  ansible.builtin.command:
    argv: [/usr/local/bin/muster, memory, embeddings]
  environment: "{{ provisioning_api_pip_environment }}"
  register: provisioning_api_model
  changed_when: provisioning_api_model.rc == 0 and 'is there already' not in provisioning_api_model.stderr
  failed_when: false

- name: Show how other hosts get the model
  ansible.builtin.debug:
    msg: >-
      On other hosts: ./muster memory embeddings --from
      {{ provisioning_api_boot_url }}/embeddings/{{ provisioning_api_model.stderr | regex_search('[0-9a-f]{64}') }}
  when: not ansible_check_mode and provisioning_api_model.rc == 0

- name: Explain why there is no model
  ansible.builtin.debug:
    msg: >-
      The embedding model could not be installed. Everything else works. Correct the cause, then run the
      playbook again with --tags embeddings.
      {{ provisioning_api_model.stderr | default(provisioning_api_model.msg, true) }}
  when: not ansible_check_mode and provisioning_api_model.rc != 0
