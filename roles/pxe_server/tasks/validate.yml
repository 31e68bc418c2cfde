---
- name: Check the variables
  ansible.builtin.assert:
    that:
      - pxe_server_mode in ['dhcp', 'proxy']
      - pxe_server_interface is match('[A-Za-z0-9._-]{1,15}\Z')
      - pxe_server_url is match('http://[A-Za-z0-9.:\[\]-]+\Z')
      - pxe_server_archives.keys() | reject('match', '[a-z0-9-]+\Z') | length == 0
      - pxe_server_archives.values() | reject('match', 'https?://[A-Za-z0-9._~:/\[\]-]+[^/]\Z') | length == 0
      - pxe_server_full_ipxe_macs | reject('match', '([0-9A-Fa-f]{2}:){5}[0-9A-Fa-f]{2}\Z') | length == 0
    fail_msg: >-
      {{ inventory_hostname }}: pxe_server_mode is "dhcp" or "proxy"; pxe_server_url begins with
      http:// and has no path; pxe_server_archives maps plain names to URLs without a slash at the
      end; MACs are written aa:bb:cc:dd:ee:ff.
    quiet: true

- name: Check the variables of the gateway
  ansible.builtin.assert:
    that:
      - "[pxe_server_forwarding, pxe_server_dns, pxe_server_ntp] | reject('boolean') | length == 0"
      - pxe_server_trusted_interfaces | reject('match', '[A-Za-z0-9._-]{1,15}[*]?\Z') | length == 0
    fail_msg: >-
      {{ inventory_hostname }}: pxe_server_forwarding, pxe_server_dns and pxe_server_ntp are true or false,
      without quotes; pxe_server_trusted_interfaces is a list of names of network cards.
    quiet: true

- name: Check the range of addresses
  ansible.builtin.assert:
    that:
      - pxe_server_range_start is match('[0-9.]+\Z')
      - pxe_server_range_end is match('[0-9.]+\Z')
    fail_msg: >-
      {{ inventory_hostname }}: with pxe_server_mode "dhcp", set pxe_server_range_start and
      pxe_server_range_end to the first and the last address for PCs.
    quiet: true
  when: pxe_server_mode == 'dhcp'
