---
# The name of the machine: /etc/hostname and the entry for 127.0.1.1 in /etc/hosts.
common_hostname: "{{ inventory_hostname }}"
# Appended to the name in /etc/hosts, such as "lan"; empty for none.
common_domain: ""

# Packages of every machine. Those that a feature of this role needs are added by the role.
common_packages:
  - ca-certificates
  - curl
  - dbus
  - sudo
# Packages of your own, beside those: set it for all machines, a group or a single machine.
common_extra_packages: []
# What install.yml installs; other roles include that file with their own packages.
common_install: "{{ __common_packages_wanted }}"
# Package lists older than this many seconds are fetched again before something is installed.
common_apt_cache_valid_time: 86400
# Seconds to wait for another program to release the package database. Short on purpose: a lock is
# reported, and who runs the playbook decides when to try again.
common_apt_lock_timeout: 10

# A name of the tz database, such as Europe/Berlin; empty leaves the time zone as it is.
common_timezone: ""

# Time from the network by systemd-timesyncd, unless another time daemon, such as chrony, is installed.
common_time_enabled: true
# NTP servers for systemd-timesyncd, instead of Debian's own pool.
common_time_servers: []

# Install Debian's security updates without being asked. The package lists are refreshed daily either way.
common_upgrades_enabled: true
# Let Muster reboot the machine when an update asks for it: one machine after the other, from
# common_upgrades_reboot_time on, in the site's time zone.
common_upgrades_reboot: false
common_upgrades_reboot_time: "04:00"

# Serve health readings to Muster, with Debian's node exporter on a Unix socket.
common_health_enabled: true
# Arm Wake-on-LAN on all network cards at every boot.
common_wake_on_lan: true
# Install Avahi, so that Muster finds the machine at a new address. auto: unless it is a container, or has a
# public address. false removes nothing.
common_mdns_enabled: auto

# On PCs that Muster installed: add the component non-free-firmware, and install the CPU's microcode, Intel's
# sound firmware and the graphics cards' firmware or driver. false removes nothing.
common_drivers_enabled: true
# With those, install NVIDIA's proprietary driver for a card that it supports, from contrib and non-free.
common_nvidia_enabled: true

# Recovery from faults, on PCs that Muster installed: docs/guides/power.md
# Reset the PC when it has been frozen for two minutes.
common_watchdog: true
# Reboot 30 seconds after a kernel panic or oops.
common_panic_reboot: true
# Let fsck repair every error at boot without asking.
common_fsck_repair: true
# Switch off segmentation offload on e1000e cards, and reset one that hangs.
common_e1000e_workaround: true
# Open a root shell without a password in recovery and emergency mode.
common_keyboard_login: true
# Let an unused network card take over from one that is gone or has no link.
common_network_failover: true
# Boot a new kernel once, and keep it only if it reaches the network.
common_kernel_fallback: true

# Public keys of the operators, one OpenSSH line each, for the admin user and for root.
common_authorized_keys: []
# More of them; `muster ssh-key add` adds to this list.
common_owner_keys: []
# true: these keys are the only ones in both files. false: other keys in the files are left alone.
common_authorized_keys_exclusive: false

# The user for people, with sudo and the operators' keys and without a password.
common_admin_user: muster
common_admin_shell: /bin/bash
# Lock root's password; root's keys go on working.
common_root_password_locked: true

# Accounts of people, such as {anna: {ssh_keys: [ssh-ed25519 AAAA…], sudo: true}}. Both keys are optional.
# The role never deletes an account; it skips one that is false here.
common_users: {}

# States of systemd units, such as {nginx: {enabled: true, running: true}}. Both keys are optional.
common_services: {}

# Who may log in as root over SSH: "prohibit-password" (by key alone) or "no".
# With "no" the inventory must connect as the admin user.
common_ssh_permit_root_login: prohibit-password

# Compressed swap in RAM for machines with less memory than this, in MiB; 0 for never.
common_zram_below_mb: 8192
# Size of the compressed swap as a share of RAM, in percent.
common_zram_percent: 50

# What the journal may take on disk and in RAM, and how long it keeps entries.
common_journald_system_max_use: 200M
common_journald_runtime_max_use: 64M
common_journald_max_retention: 1month

# The role that facts.yml records as applied; other roles include that file with their own name.
common_facts_role: common
