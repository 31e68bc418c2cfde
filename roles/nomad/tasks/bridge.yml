---
- name: Install the CNI plugins if the machine can get them
  block:
    - name: Install the CNI plugins
      ansible.builtin.import_role:
        name: common
        tasks_from: install.yml
      vars:
        common_install: [containernetworking-plugins, iptables]
  rescue:
    # A machine without a mirror must still be able to join.
    - name: Warn that bridge networks are missing
      ansible.builtin.debug:
        msg: >-
          {{ inventory_hostname }} could not install containernetworking-plugins, so jobs with a bridge network
          cannot run on it. Check apt's sources, then run: muster cluster create
      register: nomad_cni_warning

# Without br_netfilter, a task cannot reach the mapped port of another task on the same machine.
- name: Let iptables see bridged traffic
  when: "'container' not in ansible_facts.virtualization_tech_guest | default([])"
  block:
    - name: Write the kernel's settings for bridges
      ansible.builtin.copy:
        content: "{{ item.lines | join('\n') }}\n"
        dest: /etc/{{ item.folder }}/muster-nomad.conf
        owner: root
        group: root
        mode: "0644"
      loop:
        - {folder: modules-load.d, lines: [bridge, br_netfilter]}
        - {folder: sysctl.d, lines: [net.bridge.bridge-nf-call-iptables = 1]}
      loop_control:
        label: "{{ item.folder }}"
      notify: Apply the kernel's settings for bridges
