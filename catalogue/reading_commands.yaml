# Commands that only look: the tool `ssh` runs them without asking. Each is a whole argument list,
# split at blanks; {placeholder} stands for one argument of the form below. Anything that is not
# exactly one of these asks first. Nothing here may write, follow without end, open a pager, or
# show a file or contact a host of the caller's choice.
placeholders:
  unit: "[A-Za-z0-9][A-Za-z0-9@_.:-]{0,99}"
  package: "[a-z0-9][a-z0-9.+-]{0,99}"
  count: "[1-9][0-9]{0,3}"
  interface: "[A-Za-z0-9][A-Za-z0-9_.-]{0,14}"
  disk: "/dev/(sd[a-z]|nvme[0-9]n[0-9]|vd[a-z])"
  since: "(today|yesterday|-[1-9][0-9]{0,2}(min|h|d)|[0-9]{4}-[0-9]{2}-[0-9]{2})"
  priority: "(emerg|alert|crit|err|warning|notice|info)"
  # Any folder, as for the fact `disk_space`.
  folder: "/[A-Za-z0-9_./-]{0,200}"
  du_options: "-[hsx]{1,3}"
  ls_options: "-[1ahl]{1,4}"
  safe_folder: "/((srv|opt|mnt|media|boot|var|var/(lib|log|cache))/?)?"
  safe_file: "/etc/(os-release|hostname|hosts|debian_version|fstab|resolv[.]conf)|\
    /proc/(loadavg|meminfo|cpuinfo|uptime|mdstat|mounts|version|cmdline|swaps|vmstat|net/dev)|\
    /proc/sys/kernel/hostname|/proc/pressure/(cpu|memory|io)|/etc/ansible/facts[.]d/muster[.]fact"
commands:
  # the machine
  - uptime
  - hostname
  - hostnamectl status
  - uname -a
  - uname -r
  - date
  - timedatectl status
  - id
  - who
  - last -n {count}
  - lscpu
  - lsmem
  - lspci
  - lsusb
  - lsmod
  - sensors
  - nproc
  - cat {safe_file}
  # memory, processes
  - free
  - free -m
  - free -h
  - vmstat
  - vmstat 1 3
  - ps -eo pid,ppid,user,stat,pcpu,pmem,etime,comm
  - ps -eo pid,user,pcpu,pmem,comm --sort=-pcpu
  - ps -eo pid,user,pcpu,pmem,comm --sort=-pmem
  - pgrep -l {unit}
  # disks
  - df
  - df -h
  - df -i
  - du {du_options} {folder}
  - du {du_options} -d {count} {folder}
  - du {du_options} --max-depth=1 {folder}
  - ls {safe_folder}
  - ls {ls_options} {safe_folder}
  - lsblk
  - lsblk -f
  - findmnt
  - swapon --show
  - smartctl -H {disk}
  - smartctl -a {disk}
  # network
  - ip -br addr
  - ip -br link
  - ip addr
  - ip link
  - ip route
  - ip neigh
  - ip -s link show {interface}
  - ss -tuln
  - ss -tulpn
  - ss -s
  - resolvectl status
  # services and logs
  - systemctl is-system-running
  - systemctl --failed --no-pager
  - systemctl list-units --failed --no-pager
  - systemctl list-timers --no-pager
  - systemctl status {unit}
  - systemctl status {unit} --no-pager
  - systemctl is-active {unit}
  - systemctl is-enabled {unit}
  # Not all that it shows, nor `systemctl cat`: units have secrets in their environment.
  - systemctl show {unit} --no-pager --property=Id,LoadState,ActiveState,SubState,Result,ExecMainStatus,NRestarts,MemoryCurrent
  - journalctl -n {count} --no-pager
  - journalctl -b -n {count} --no-pager
  - journalctl -k -n {count} --no-pager
  - journalctl -p {priority} -n {count} --no-pager
  - journalctl -p {priority} -b -n {count} --no-pager
  - journalctl -u {unit} -n {count} --no-pager
  - journalctl -u {unit} --since {since} -n {count} --no-pager
  - journalctl --disk-usage
  - dmesg
  - dmesg -T
  - dmesg --level err,warn
  # packages and the cluster's programs
  - dpkg -l
  - dpkg -l {package}
  - dpkg -s {package}
  - apt list --upgradable
  - apt-cache policy {package}
  - docker ps
  - docker ps -a
  - docker images
  - docker volume ls
  - docker system df
  - nomad node status
  - nomad job status
  - nomad status
  - consul members
