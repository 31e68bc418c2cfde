---
# What `muster user remove` does. The role `common` never deletes an account.
- name: Remove a user
  hosts: machines
  become: true
  gather_facts: false
  tasks:
    # logind would otherwise keep a user's services running, and start them at boot.
    - name: End the user's sessions and processes
      ansible.builtin.shell:
        cmd: |
          loginctl disable-linger {{ account | quote }}
          loginctl terminate-user {{ account | quote }}
          for attempt in $(seq 50); do
              pgrep --euid {{ account | quote }} > /dev/null || exit 0
              [ "$attempt" -lt 25 ] && signal=TERM || signal=KILL
              pkill --signal $signal --euid {{ account | quote }}
              sleep 0.2
          done
      changed_when: true
      when: end_sessions

    - name: Take sudo from the user
      ansible.builtin.file:
        path: /etc/sudoers.d/60-muster-user-{{ account | replace('.', '%2E') }}
        state: absent

    - name: Remove the account
      ansible.builtin.user:
        name: "{{ account }}"
        state: absent
        remove: "{{ delete_home }}"

    # The next new account may get the same user id.
    - name: Keep the home for root alone
      ansible.builtin.file:
        path: /home/{{ account }}
        owner: root
        group: root
        mode: "0700"
      when: lock_home
