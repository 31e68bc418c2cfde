---
argument_specs:
  main:
    short_description: Configure what every machine has
    description:
      - Name, packages, time, security updates, keys, SSH, swap, journal and facts of a machine.
    options:
      common_hostname:
        description: Name of the machine, a lower-case RFC 1123 label.
        type: str
        default: "{{ inventory_hostname }}"
      common_domain:
        description: Appended to the name in /etc/hosts; empty for none.
        type: str
        default: ""
      common_packages:
        description: Packages of every machine.
        type: list
        elements: str
        default: [ca-certificates, curl, dbus, sudo]
      common_extra_packages:
        description: Packages of your own, beside common_packages.
        type: list
        elements: str
        default: []
      common_install:
        description: What install.yml installs; other roles include that file with their own packages.
        type: list
        elements: str
        default: "{{ __common_packages_wanted }}"
      common_apt_cache_valid_time:
        description: Age in seconds from which package lists are fetched again.
        type: int
        default: 86400
      common_apt_lock_timeout:
        description: Seconds to wait for another program to release the package database.
        type: int
        default: 10
      common_timezone:
        description: Name of the time zone; empty leaves it as it is.
        type: str
        default: ""
      common_users:
        description: Accounts of people by name, each with optional ssh_keys and sudo.
        type: dict
        default: {}
      common_services:
        description: States of systemd units by name, each with optional enabled and running.
        type: dict
        default: {}
      common_owner_keys:
        description: Public keys beside common_authorized_keys.
        type: list
        elements: str
        default: []
      common_time_enabled:
        description: Whether systemd-timesyncd keeps the time.
        type: bool
        default: true
      common_time_servers:
        description: NTP servers instead of Debian's own pool.
        type: list
        elements: str
        default: []
      common_upgrades_enabled:
        description: Whether Debian's security updates are installed unattended.
        type: bool
        default: true
      common_upgrades_reboot:
        description: Whether Muster reboots the machine when an update asks for it.
        type: bool
        default: false
      common_upgrades_reboot_time:
        description: Time of such a reboot, in the site's time zone.
        type: str
        default: "04:00"
      common_health_enabled:
        description: Whether the machine serves health readings to Muster.
        type: bool
        default: true
      common_wake_on_lan:
        description: Whether Wake-on-LAN is armed at every boot.
        type: bool
        default: true
      common_mdns_enabled:
        description: Whether Avahi answers Muster's search for the machine; true, false or auto.
        type: raw
        default: auto
      common_drivers_enabled:
        description: Install microcode and the graphics cards' firmware or driver on PCs that Muster installed.
        type: bool
        default: true
      common_watchdog:
        description: Reset the PC when it has been frozen for two minutes.
        type: bool
        default: true
      common_panic_reboot:
        description: Reboot 30 seconds after a kernel panic or oops.
        type: bool
        default: true
      common_fsck_repair:
        description: Let fsck repair every error at boot without asking.
        type: bool
        default: true
      common_e1000e_workaround:
        description: Switch off segmentation offload on e1000e cards, and reset one that hangs.
        type: bool
        default: true
      common_keyboard_login:
        description: Open a root shell without a password in recovery and emergency mode.
        type: bool
        default: true
      common_network_failover:
        description: Let an unused network card take over from one that is gone or has no link.
        type: bool
        default: true
      common_kernel_fallback:
        description: Boot a new kernel once, and keep it only if it reaches the network.
        type: bool
        default: true
      common_nvidia_enabled:
        description: With those, install NVIDIA's proprietary driver for a card that it supports.
        type: bool
        default: true
      common_authorized_keys:
        description: Public keys of the operators, one OpenSSH line each.
        type: list
        elements: str
        default: []
      common_authorized_keys_exclusive:
        description: Whether other keys are removed from both files.
        type: bool
        default: false
      common_admin_user:
        description: User for people, with sudo, the operators' keys and no password; not root.
        type: str
        default: muster
      common_admin_shell:
        description: Login shell of the admin user.
        type: path
        default: /bin/bash
      common_root_password_locked:
        description: Whether root's password is locked.
        type: bool
        default: true
      common_ssh_permit_root_login:
        description: Whether root may log in over SSH by key, or not at all.
        type: str
        choices: [prohibit-password, "no"]
        default: prohibit-password
      common_zram_below_mb:
        description: Memory in MiB below which a machine gets compressed swap; 0 for never.
        type: int
        default: 8192
      common_zram_percent:
        description: Size of the compressed swap in percent of RAM.
        type: int
        default: 50
      common_journald_system_max_use:
        description: Disk that the journal may take, as journald.conf writes it.
        type: str
        default: 200M
      common_journald_runtime_max_use:
        description: RAM that the journal may take, as journald.conf writes it.
        type: str
        default: 64M
      common_journald_max_retention:
        description: Age at which journal entries go, as journald.conf writes it.
        type: str
        default: 1month
      muster_machine_id:
        description: Identifier of the machine in the registry; comes from the inventory.
        type: str
  facts:
    short_description: Record a role as applied
    description:
      - Writes /etc/ansible/facts.d/muster.fact again with one more role in its list.
    options:
      common_facts_role:
        description: The role that has been applied.
        type: str
        default: common
