---
__docker_file: /etc/docker/daemon.json
__docker_is_kept: "{{ muster_careful | default(false) | bool and 'docker' not in muster_allowed | default([]) }}"
# Ansible's name for Raspberry Pi OS and Proxmox is Debian too.
__docker_has_cli_package: >-
  {{ ansible_facts.distribution == 'Debian' and ansible_facts.distribution_major_version != '12'
     or ansible_facts.distribution == 'Linux Mint Debian Edition' and ansible_facts.distribution_major_version != '6' }}

__docker_before: "{{ (docker_file.stdout_lines[1:] | join('\n') | trim or '{}') | from_json }}"
__docker_logs:
  log-driver: local
  log-opts: {max-file: "{{ docker_log_files | string }}", max-size: "{{ docker_log_size }}"}
# Docker's own pools include 172.26.0.0/16, where Nomad's bridge is, and the home networks in 192.168.0.0/16.
__docker_pools: [{base: 172.17.0.0/16, size: 16}, {base: 172.18.0.0/15, size: 24}, {base: 172.30.0.0/15, size: 24}]
# With live-restore, containers keep running while Docker is updated. Another log driver has other options.
__docker_settings: >-
  {{ {'live-restore': true, 'default-address-pools': __docker_pools}
     | combine(__docker_before, __docker_logs if __docker_before.get('log-driver', 'local') == 'local' else {},
               recursive=true) }}
