---
# What this machine does for a network of its own. An owner's own router and servers win.
__pxe_server_forwards: >-
  {{ pxe_server_mode == 'dhcp' and pxe_server_forwarding and pxe_server_router == pxe_server_address }}
__pxe_server_resolves: "{{ pxe_server_mode == 'dhcp' and pxe_server_dns and not pxe_server_dns_servers }}"
__pxe_server_tells_time: "{{ pxe_server_mode == 'dhcp' and pxe_server_ntp and not pxe_server_ntp_servers }}"

# A command that prints dnsmasq's settings for the present address, and the copy that dnsmasq runs with.
__pxe_server_present_conf: >-
  /usr/local/sbin/muster-dnsmasq-conf /etc/muster/dnsmasq.conf {{ pxe_server_interface }} {{ pxe_server_address }}
__pxe_server_running_conf: /run/muster-dnsmasq/dnsmasq.conf

__pxe_server_services:
  - name: gateway
    wanted: "{{ __pxe_server_forwards }}"
    files: [/usr/local/sbin/muster-gateway, /etc/muster/gateway.nft]
  - name: ntp
    wanted: "{{ __pxe_server_tells_time }}"
    files: [/usr/local/sbin/muster-ntp]
