---
- name: Copy the key
  ansible.builtin.copy:
    src: "{{ expert_key }}"
    dest: /srv/muster/experts/key
    owner: nobody
    group: nogroup
    mode: "0400"
  diff: false

# Machines that serve a model together speak to each other through stunnel, which needs a secret of both.
- name: Derive the secret of machines that work together
  ansible.builtin.copy:
    content: "experts:{{ lookup('ansible.builtin.file', expert_key) | hash('sha256') }}\n"
    dest: /srv/muster/experts/secret
    owner: nobody
    group: nogroup
    mode: "0400"
  diff: false
  no_log: true
  when: __expert_shares
