---
# What the careful mode leaves as the owner has it. fleet/machines/careful.py has the same list, for the preview.
__common_careful: "{{ muster_careful | default(false) | bool }}"
__common_kept: >-
  {{ ['hostname', 'passwords', 'ssh', 'clock', 'docker', 'updates', 'journal', 'swap', 'dns', 'mdns']
     | reject('in', muster_allowed | default([])) | list if __common_careful else [] }}

# What operations have set is merged with the inventory's variables, and wins.
__common_set: "{{ muster_remembered | default({}) }}"
__common_timezone: "{{ __common_set.common_timezone | default(common_timezone) }}"
__common_services: "{{ common_services | combine(__common_set.common_services | default({}), recursive=true) }}"
__common_users: >-
  {{ common_users | combine(__common_set.common_users | default({}), recursive=true, list_merge='append_rp')
     | dict2items | rejectattr('value', 'false') }}
__common_keys: >-
  {{ (common_authorized_keys + common_owner_keys + __common_set.common_owner_keys | default([])) | unique }}

__common_users_there: "{{ common_passwd.stdout_lines | map('split', ':') | map('first') }}"
__common_sudoers: >-
  {{ __common_users | selectattr('value.sudo', 'defined') | selectattr('value.sudo', 'truthy', true)
     | map(attribute='key') }}

# Debian's time daemons conflict: installing one removes the other.
__common_timesyncd_wanted: >-
  {{ common_time_enabled and 'clock' not in __common_kept
     and 'another time daemon' not in common_clock.stdout_lines | default([])
     and (common_packages + common_extra_packages) | intersect(['chrony', 'ntpsec', 'openntpd']) | length == 0 }}

# Containers have no clock, kernel or swap of their own.
__common_is_container: "{{ 'container' in (ansible_facts.virtualization_tech_guest | default([])) }}"

# Whether sshd reads our settings before all others, without a change of sshd_config.
__common_sshd_is_ours: >-
  {{ common_sshd_first.stdout_lines[0] | default('')
     is match('\s*Include\s+/etc/ssh/sshd_config\.d/(\*|00-muster)\.conf\s*$')
     and common_sshd_first.stdout_lines[1] | default('00-muster.conf') >= '00-muster.conf' }}

# Whether a time server has set the control node's clock.
__common_time_is_right: "{{ '/run/systemd/timesync/synchronized' is exists }}"

# An address in the network from which people log in.
__common_address: "{{ (ansible_facts.default_ipv4 | default({})).address | default('127.0.0.1') }}"

# Unasked, no port is opened to the internet.
__common_mdns_wanted: >-
  {{ not __common_is_container and __common_address is match('(10|127|192[.]168|172[.](1[6-9]|2[0-9]|3[01]))[.]')
     if common_mdns_enabled == 'auto' else common_mdns_enabled | bool }}

__common_zram_wanted: >-
  {{ 'swap' not in __common_kept and not __common_is_container and ansible_facts.memtotal_mb < common_zram_below_mb }}

__common_packages_wanted: >-
  {{ (common_packages + common_extra_packages + ['dbus', 'sudo']) | unique
     + (['systemd-timesyncd'] if __common_timesyncd_wanted else [])
     + (['unattended-upgrades'] if common_upgrades_enabled and 'updates' not in __common_kept else [])
     + (['systemd-zram-generator'] if __common_zram_wanted else []) }}

__common_smart_wanted: "{{ common_health_enabled | bool and not __common_is_container }}"
__common_wake_wanted: "{{ common_wake_on_lan | bool and not __common_is_container }}"

__common_rescue_wanted: "{{ not __common_is_container and not __common_careful }}"
__common_rescue:
  watchdog: "{{ common_watchdog }}"
  panic_reboot: "{{ common_panic_reboot }}"
  fsck_repair: "{{ common_fsck_repair }}"
  e1000e_workaround: "{{ common_e1000e_workaround }}"
  keyboard_login: "{{ common_keyboard_login }}"
  network_failover: "{{ common_network_failover }}"
  kernel_fallback: "{{ common_kernel_fallback }}"

# A machine that cannot get these packages is still configured.
__common_optional_packages: >-
  {{ (['curl', 'prometheus-node-exporter', 'prometheus-node-exporter-collectors']
      if common_health_enabled | bool else [])
     + (['smartmontools'] if __common_smart_wanted else [])
     + (['ethtool'] if __common_wake_wanted or (__common_rescue_wanted and common_e1000e_workaround | bool) else []) }}

__common_optional_missing: >-
  {{ __common_optional_packages
     | difference(common_health_found.stdout | regex_findall('^.i (\S+)$', multiline=True)) }}

__common_health_files:
  - path: /etc/systemd/system/muster-health.socket
    wanted: "{{ common_health_enabled | bool }}"
  - path: /etc/systemd/system/muster-health.service
    wanted: "{{ common_health_enabled | bool }}"
  - path: /etc/apt/apt.conf.d/60muster-health
    wanted: "{{ common_health_enabled | bool }}"
  - path: /usr/local/sbin/muster-disks
    source: muster_disks.py
    mode: "0755"
    wanted: "{{ __common_smart_wanted }}"
  - path: /etc/systemd/system/muster-disks.service
    wanted: "{{ __common_smart_wanted }}"
  - path: /etc/systemd/system/muster-disks.timer
    wanted: "{{ __common_smart_wanted }}"
  - path: /etc/systemd/system/muster-wake-on-lan.service
    wanted: "{{ __common_wake_wanted }}"

__common_health_units:
  - name: muster-health.socket
    wanted: "{{ common_health_enabled | bool }}"
  - name: muster-disks.timer
    wanted: "{{ __common_smart_wanted }}"
  - name: muster-wake-on-lan.service
    wanted: "{{ __common_wake_wanted }}"

__common_packages_missing: >-
  {{ common_install
     | difference(common_packages_there.stdout | regex_findall('^.i (\S+)$', multiline=True)) }}

__common_find_packages: |
  import apt, sys
  cache = apt.Cache()
  [cache[name] for name in sys.argv[1:]]

# In check mode: packages that a real run would install first, so their services are not there yet.
__common_packages_pending: "{{ ansible_check_mode and __common_packages_missing | length > 0 }}"

# One OpenSSH public key on one line, with options before it or a comment after it.
__common_key_pattern: '([^\s#][^\n]*[ \t])?(sk-)?(ssh|ecdsa)-[a-z0-9@.-]+ [A-Za-z0-9+/]+={0,2}( [^\n]*)?\Z'

# The middle word of the public key that stands beside the private key of Ansible; empty without one.
__common_own_key: >-
  {{ (lookup('ansible.builtin.file', ansible_ssh_private_key_file ~ '.pub', errors='ignore')
      | default('', true)).split()[1:2] | join }}

__common_recorded: >-
  {{ ansible_local.muster if (ansible_local | default({})).muster is defined
     and ansible_local.muster is mapping else {} }}

# A control node that configures itself adds its own key, and leaves those of its owner's computer alone.
__common_operators: "operators of Muster{{ ' on this computer' if muster_here is defined else '' }}"
__common_keys_exclusive: "{{ common_authorized_keys_exclusive and muster_here is not defined }}"

# The accounts that the operators' keys open. On Proxmox, root's keys are those of its whole cluster.
__common_key_holders: >-
  {{ [{'user': common_admin_user, 'home': '/home/' ~ common_admin_user}]
     + ([] if __common_careful else [{'user': 'root', 'home': '/root'}]) }}

# The highest level that the loader supports, such as x86-64-v3; empty on other architectures.
__common_cpu_level: >-
  {{ (common_loader.stdout | default('') | regex_findall('^\s*(x86-64-v[0-9]) \(supported', multiline=True)
      | sort | last | default('x86-64', true)) if ansible_facts.architecture == 'x86_64' else '' }}
