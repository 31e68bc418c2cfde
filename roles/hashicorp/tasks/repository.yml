---
# A power cut can leave an empty file, which would never be fetched again.
- name: Delete a truncated signing key
  ansible.builtin.command:
    argv: [find, /etc/apt/keyrings, -name, hashicorp.asc, -size, -100c, -print, -delete]
  register: hashicorp_key
  changed_when: hashicorp_key.stdout | length > 0

- name: Trust the repository
  block:
    - name: Fetch the key that signs HashiCorp's repository
      ansible.builtin.get_url:
        url: "{{ hashicorp_repository }}/gpg"
        dest: /etc/apt/keyrings/hashicorp.asc
        owner: root
        group: root
        mode: "0644"
        # The laboratory's proxy may have to download both packages before it answers.
        timeout: "{{ 900 if ansible_facts.ansible_local.packages.hashicorp is defined else 60 }}"
      register: hashicorp_download
      # A member that has its package must be repairable without the Internet.
      failed_when: hashicorp_download is failed and __hashicorp_needs_package
  rescue:
    - name: Report the unreachable repository
      ansible.builtin.fail:
        msg: >-
          {{ inventory_hostname }} cannot reach {{ hashicorp_repository }}:
          {{ hashicorp_download.response | default(hashicorp_download.msg) }}.
          Check its network, or set hashicorp_repository to a mirror, or consul_file and nomad_file to local
          binaries (docs/cluster.md). Then run: muster cluster create

- name: Add the repository
  ansible.builtin.copy:
    content: |
      Types: deb
      URIs: {{ hashicorp_repository }}
      Suites: {{ ansible_facts.distribution_release }}
      Components: main
      Signed-By: /etc/apt/keyrings/hashicorp.asc
    dest: /etc/apt/sources.list.d/hashicorp.sources
    owner: root
    group: root
    mode: "0644"
