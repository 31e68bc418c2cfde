---
# Variables of control nodes that follow from others. The updater's play reads only this file.
control_nodes:
  vars:
    pxe_server_hosts_dir: "{{ provisioning_api_home | default('/var/lib/muster') }}/pxe/hosts"
    pxe_server_reload_file: "{{ provisioning_api_home | default('/var/lib/muster') }}/run/reload"
    # Unless the owner has named a certificate of their own.
    pxe_server_page_tls_dir: >-
      {{ pxe_server_tls_certificate | dirname
         if pxe_server_tls_certificate | default('')
            == provisioning_api_home | default('/var/lib/muster') ~ '/ca/server.crt'
         else '' }}
    __muster_owner_settings: >-
      {{ provisioning_api_moved_settings | default({}) | combine(provisioning_api_settings | default({})) }}
    pxe_server_page_domain: "{{ __muster_owner_settings.domain | default('', true) | trim | trim('.') }}"
    # The agent behind the role pxe_server's nginx, unless provisioning_api runs without it.
    pxe_server_agent: >-
      {{ '127.0.0.1:' ~ __muster_owner_settings.agent_port | default(provisioning_api_agent_port | default(8000))
         if __muster_owner_settings.agent | default(provisioning_api_agent | default(true)) | bool
         else '' }}
