---
# Actions in addition to ../actions.yaml, in its format. These need examples, but no templates.
# The slots are machine, program, name, number, command and text (the whole sentence).
actions:
  query: {tool: query_fleet}
  troubleshoot: {tool: troubleshoot}
  manual: {tool: search_manual, arguments: {question: "{text}"}}
  cluster_jobs:
    tool: cluster_jobs
    arguments: {job: "{program}", machine: "{machine}"}
    optional: [program, machine]
  outcome: {tool: task_status}
  browse_backups: {tool: browse_backups, arguments: {application: "{program}"}}
  prepare_restore: {tool: prepare_restore, arguments: {application: "{program}"}}
  backup: {tool: flow_backup_cluster}
  plan_experts: {tool: flow_place_experts, arguments: {check: true}}
  use_language_model: {tool: use_language_model, arguments: {model: "{name}"}}
  rename: {tool: rename_machine, arguments: {machine: "{machine}", name: "{name}"}}
  snapshots: {tool: list_snapshots}
  save_snapshot: {tool: save_snapshot, arguments: {name: "{name}"}, optional: [name]}
  load_snapshot: {tool: load_snapshot, arguments: {name: "{name}"}}
  delete_snapshot: {tool: delete_snapshot, arguments: {name: "{name}"}}
  debug_on: {tool: set_debug, arguments: {enabled: true}}
  debug_off: {tool: set_debug, arguments: {enabled: false}}
  test_notifications: {tool: test_notifications}
  keys: {tool: list_keys}
  revoke_key: {tool: revoke_key, arguments: {name: "{name}"}}
  # Secrets and files do not pass through the chat, so these reply with directions.
  create_key: {tool: null}
  transfer_snapshot: {tool: null}
  chat: {tool: null}
  none: {tool: null}

# Only these may follow from a question, a negation or a report. All others count as changes.
read_only:
  [query, troubleshoot, manual, todo, approvals, schedules,
   list_runs, live_runs, failed_runs, explain_failure, waiting_pcs, cluster, cluster_capacity, cluster_jobs,
   cluster_logs, experts, snapshots, keys, help, create_key, transfer_snapshot, plan_experts, limits, reach, none,
   recall, hello, thanks, goodbye, chat, outcome, browse_backups, prepare_restore]

# These are never offered as a guess.
destructive: [remove, delete_snapshot, revoke_key, mute, unmute, set_limit, remove_limit]

# Common packages and services. Others are recognised by their position in the sentence.
software:
  [ansible, apache, apache2, audacity, avahi-daemon, bind9, blender, bluetooth, borgbackup, btop, build-essential,
   caddy, chromium, chrony, clang, cmake, consul, containerd, cowsay, cron, cups, curl, dnsmasq, docker,
   docker.io, dovecot, emacs, exim4, fail2ban, ffmpeg, firefox, firefox-esr, fish, gcc, geany, gimp, git, golang,
   grafana, haproxy, htop, imagemagick, inkscape, iotop, iperf3, java, jellyfin, jq, krita, libreoffice, lightdm,
   lm-sensors, mariadb, mc, mosquitto, mpv, mysql, nano, ncdu, neofetch, neovim, networkmanager, nfs, nfs-server,
   nginx, nmap, nodejs, nomad, npm, ntp, openvpn, perl, php, podman, postfix, postgres, postgresql, python,
   python3, redis, restic, ripgrep, rsync, rsyslog, ruby, samba, smartmontools, smbd, snapd, sqlite3, ssh, sshd,
   syncthing, tcpdump, telnet, thunderbird, tmux, tree, ufw, unzip, vim, vlc, wget, wireguard, wireshark, zip, zsh, arduino,
   atop, bat, certbot, clamav, cockpit, dnsutils, duf, fastfetch, fd-find, filezilla, flatpak, freecad, fzf, g++, gcompris-qt,
   gdb, gedit, geogebra, glances, gparted, hdparm, iftop, influxdb, kdenlive, keepassxc, kicad, lighttpd, lsof, ltrace,
   memcached, mosh, mtr, musescore, net-tools, netcat, netdata, nfs-common, nvtop, obs-studio, ollama, openssh-server, pandoc,
   pip, pipx, prometheus, python3-pip, rclone, remmina, rustc, scribus, strace, sysstat, tailscale, tailscaled, texlive,
   thonny, traceroute, unattended-upgrades, unbound, valgrind, virtualbox, wine, xrdp]

# Programs that are recognised as a command without quotation marks.
commands:
  [apt, apt-get, cat, date, df, dmesg, docker, dpkg, du, echo, free, fstrim, hostname, hostnamectl, id, ip,
   journalctl, ls, lsblk, lscpu, lspci, lsusb, mkdir, ping, ps, rm, sensors, smartctl, ss, sudo, sync, systemctl,
   tail, timedatectl, touch, uname, uptime, w, who, whoami]

# A word that begins with one of these names a language model.
model_families: [deepseek, gemma, granite, llama, mistral, phi-, qwen, smollm]
