---
# A mark of this very process of Ansible: its flow run, and chance.
- name: Choose a mark
  ansible.builtin.set_fact:
    ticking_mark: "{{ lookup('ansible.builtin.env', 'MUSTER_MARK_FLOW_RUN') }}/\
      {{ lookup('ansible.builtin.password', '/dev/null', length=8, chars=['ascii_lowercase']) }}"

- name: Take a step
  ansible.builtin.command:
    argv:
      - sh
      - -c
      - echo "$1 begins" >>"$2" && sleep 0.5 && echo "$1 ends" >>"$2"
      - step
      - "{{ ticking_mark }}"
      - "{{ ticking_file }}"
  # Looked at before each step: who waits for no more of them says so.
  when: item < ticking_steps | int
  loop: "{{ range(100) | list }}"
  changed_when: true

- name: Write the facts by which a machine is verified
  ansible.builtin.include_role:
    name: common
    tasks_from: facts.yml
  vars:
    common_facts_role: ticking
