---
# The owner's settings may hold a proxy's password, so they stay out of the log and the diff.
- name: Read its settings
  ansible.builtin.shell:
    cmd: |
      [ -e {{ __docker_file }} ] || exit 0
      stat --dereference --format %a {{ __docker_file }} && cat {{ __docker_file }}
  register: docker_file
  changed_when: false
  check_mode: false
  no_log: true

# Without `hosts` it listens on its local socket alone, which only root can use.
- name: Add Muster's settings
  ansible.builtin.copy:
    content: "{{ __docker_settings | to_nice_json }}\n"
    dest: "{{ __docker_file }}"
    follow: true
    owner: root
    group: root
    mode: "0{{ docker_file.stdout_lines[0] | default('644') }}"
  diff: "{{ ansible_diff_mode and __docker_before | length == 0 }}"
  when: __docker_settings != __docker_before
  notify: Restart docker
