---
# What this machine does for a network of its own. An owner's own router and servers win.
__pxe_server_forwards: >-
  {{ pxe_server_mode == 'dhcp' and pxe_server_forwarding and pxe_server_router == pxe_server_address }}
__pxe_server_resolves: "{{ pxe_server_mode == 'dhcp' and pxe_server_dns and not pxe_server_dns_servers }}"
__pxe_server_tells_time: "{{ pxe_server_mode == 'dhcp' and pxe_server_ntp and not pxe_server_ntp_servers }}"

__pxe_server_services:
  - name: gateway
    wanted: "{{ __pxe_server_forwards }}"
    files: [/usr/local/sbin/muster-gateway, /etc/muster/gateway.nft]
  - name: ntp
    wanted: "{{ __pxe_server_tells_time }}"
    files: [/usr/local/sbin/muster-ntp]
