---
# Records which versions this machine can get, for the plan of an upgrade.
- name: Ask the given file
  when: hashicorp_file != ''
  block:
    - name: Verify the given file
      ansible.builtin.import_tasks: digest.yml

    # A copy, because a downloaded file may not be executable.
    - name: Read the given file's version
      ansible.builtin.shell:
        cmd: |
          copy=$(mktemp -p {{ muster_cluster | quote }}) && trap 'rm "$copy"' EXIT
          cp {{ hashicorp_file | quote }} "$copy" && chmod u+x "$copy" && "$copy" version
      delegate_to: localhost
      become: false
      register: hashicorp_version
      changed_when: false
      failed_when: hashicorp_version.rc != 0 or __hashicorp_found == ''

- name: Ask the repository
  when: hashicorp_file == ''
  block:
    - name: Add the repository
      ansible.builtin.import_tasks: repository.yml
      vars:
        __hashicorp_needs_package: true
        __hashicorp_command: upgrade

    # The module `apt` would refresh every source, and accepts a failed one.
    - name: List the repository's versions # noqa: command-instead-of-module
      ansible.builtin.shell:
        cmd: |
          apt-get --quiet --error-on=any --no-list-cleanup -o Dir::Etc::SourceParts=- \
            -o Dir::Etc::SourceList=sources.list.d/hashicorp.sources update >&2 &&
          apt-cache madison {{ hashicorp_program | quote }}
      environment:
        LC_ALL: C.UTF-8
      register: hashicorp_offered
      until: hashicorp_offered is not failed or 'get lock' not in hashicorp_offered.stderr
      retries: 24
      delay: 5
      changed_when: false

- name: Record the versions
  ansible.builtin.copy:
    content: "{{ __hashicorp_offer | to_json }}"
    dest: "{{ muster_cluster }}/{{ muster_machine_id }}/{{ hashicorp_program }}.offer"
    mode: "0600"
  vars:
    __hashicorp_offer:
      is_file: "{{ hashicorp_file != '' }}"
      wanted: "{{ __hashicorp_found if hashicorp_file else (hashicorp_wanted_version | string or none) }}"
      available: "{{ hashicorp_offered.stdout | default('') | regex_findall(__hashicorp_listed) }}"
    __hashicorp_listed: '[|] +([0-9]{1,3}[.][0-9]{1,3}[.][0-9]{1,3})-[0-9]+ [|]'
  delegate_to: localhost
  become: false
  changed_when: false
