---
# The invented fleet that the dialogues refer to. Sizes are in GB, and `*_used` in percent.
# The addresses are reserved for documentation, and nothing contacts them.
machines:
  - {name: lab-1, group: classroom, vendor: Dell, product: OptiPlex 7010, address: 192.0.2.11, is_server: true,
     cores: 4, memory: 8, memory_used: 35, disk: 250, ssd: true, disk_used: 41, celsius: 44, load: 0.2, days_up: 3,
     packages: [curl, git, htop, vlc, cups], services: {cups: active}, users: [anna], busiest: Xorg}
  - {name: lab-2, group: classroom, vendor: Lenovo, product: ThinkCentre M72e, address: 192.0.2.12,
     cores: 2, memory: 4, memory_used: 93, disk: 120, ssd: true, disk_used: 63, celsius: 52, load: 3.1, days_up: 12,
     updates: [curl, firefox-esr, libc6, openssl, tzdata], packages: [curl, firefox-esr, cups],
     services: {cups: failed}, users: [anna, ben], logins: [ben], busiest: firefox-esr}
  - {name: lab-3, group: classroom, vendor: Lenovo, product: ThinkCentre M93p, address: 192.0.2.13,
     cores: 4, memory: 8, memory_used: 48, disk: 500, disk_used: 28, celsius: 88, load: 0.9, days_up: 1,
     updates: [git, openssl], needs_reboot: true, packages: [git, vlc, cups], services: {cups: active},
     users: [anna], busiest: vlc}
  - {name: node-4, group: office, vendor: HP, product: EliteDesk 800, address: 192.0.2.14, is_server: true,
     cores: 8, memory: 32, memory_used: 22, disk: 1000, ssd: true, disk_used: 17, celsius: 39, load: 0.4, days_up: 27,
     gpu: "10de:1c82", packages: [curl, git, nginx, docker.io], services: {nginx: active, docker: active},
     users: [carla], logins: [carla], busiest: dockerd}
  - {name: node-5, group: office, vendor: Acer, product: Veriton X2631, address: 192.0.2.15, is_online: false,
     cores: 2, memory: 6, disk: 320}
  - {name: nas, group: storage, vendor: Fujitsu, product: Esprimo P720, address: 192.0.2.16, is_server: true,
     cores: 4, memory: 16, memory_used: 57, disk: 4000, disk_used: 94, celsius: 46, load: 0.6, days_up: 140,
     packages: [curl, rsync, samba], services: {smbd: active}, busiest: smbd, largest: /srv/media}
jobs:
  web: [lab-1, node-4]
  wiki: [nas]
