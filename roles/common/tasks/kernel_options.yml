---
- name: Look for GRUB's settings
  ansible.builtin.stat:
    path: /etc/default/grub.d
  register: common_grub

# The installer writes the same file: fleet/machines/installation/kernel_options.py.
- name: Write the kernel options
  ansible.builtin.copy:
    content: |
      GRUB_CMDLINE_LINUX="$GRUB_CMDLINE_LINUX {{ __common_set.common_kernel_options | join(' ') }}"
    dest: /etc/default/grub.d/muster-options.cfg
    owner: root
    group: root
    mode: "0644"
  when: common_grub.stat.exists
  notify: Update GRUB
