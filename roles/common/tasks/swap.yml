---
- name: Set up compressed swap, or remove it
  ansible.builtin.include_tasks: "swap_{{ 'on' if __common_zram_wanted else 'off' }}.yml"
  when: not __common_is_container

- name: Explain why there is no compressed swap
  ansible.builtin.debug:
    msg: >-
      {{ 'A container swaps with its host.' if __common_is_container
         else ansible_facts.memtotal_mb ~ ' MiB of RAM need no compressed swap.' }}
  when: not __common_zram_wanted
