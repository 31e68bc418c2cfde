---
# Where the former sections of each page are now, for links in stored conversations and bookmarks.
# Any other unknown section opens the top of its page.
addresses:
  how-muster-finds-a-machine: names#how-muster-finds-a-machine
  what-follows-an-address: names#what-follows-an-address
  backups-and-recovery-kits: backup-rules#repositories
administration:
  what-survives-a-reinstallation: operation-rules#what-survives-a-reinstallation
application-lifecycle:
  what-muster-changes-in-the-file: compose#what-muster-changes-in-the-file
applications:
  the-summary: compose#the-summary
  variables-and-secrets: compose#variables-and-secrets
  files-beside-it: compose#files-beside-it
  root-on-the-machine: compose#root-on-the-machine
  refusals: compose#refusals
architecture:
  why-muster-has-its-own-prefect-client: architecture#why-there-is-a-fork-server
backup:
  on-the-page: backup-rules#on-the-page
  what-is-saved: backup-rules#what-is-saved
  jobs-data: volume-backups
  when-muster-warns-you: conditions#backups
  conversations-and-memories: backup-rules#conversations-and-memories
cluster:
  machines-that-stay-out: cluster-rules#machines-that-stay-out
  servers: cluster-rules#servers
  every-hour: cluster-rules#every-hour
  language-models: experts
  where-the-programs-come-from: cluster-rules#where-the-programs-come-from
  versions: cluster-rules#versions
  security: cluster-rules#security
conditions:
  mute-and-dismiss: health#mute-and-dismiss
configure:
  by-hand-and-in-a-run: site-folder#by-hand-and-in-a-run
  add-a-package: configure#add-a-package-or-set-a-variable
  set-a-variable: configure#add-a-package-or-set-a-variable
  make-a-group: administration#groups
  if-you-edited-the-clone-itself: site-folder
control-node:
  the-agent-and-its-model-as-nomad-jobs: control-node-internals#the-agent-and-its-model-as-nomad-jobs
  the-sandbox: control-node-internals#the-sandbox
  try-it-without-hardware: laboratory#other-laboratories
first-machine:
  the-careful-mode: enrolment#the-careful-mode
  3-keep-your-own-way-in: first-machine#keep-your-own-way-in
first-pc:
  the-stick: installation#the-stick
  updates-of-an-installed-pc: installation#updates-of-an-installed-pc
  what-if-: installation#special-cases
health:
  readings: monitoring#readings
  disks: monitoring#disks
  the-cluster: monitoring#the-cluster
  collection: monitoring#collection
  api: monitoring#api
https:
  the-two-cas: certificates#the-two-cas
job-environment:
  host-volumes: volumes#host-volumes
  disk-space: administration#disk-space
  an-address-that-survives-a-move: jobs#an-address-that-survives-a-move
jobs:
  secret-variables: job-files#secret-variables
  when-a-job-fails: job-files#when-a-job-fails
laptop:
  a-control-node-does-not-suspend: control-node-internals#the-installation
mission-control:
  views: page#views
  changes: approvals
  first-steps: page#first-steps
  links-to-runs: page#links-to-runs
  add-a-pc: first-pc
  approve-new-pcs: first-pc#3-approve-one-disk
  when-something-is-down: page#when-something-is-down
  change-the-page: page-developing#change-the-page
move:
  what-moves: control-node-internals#what-moves
  if-it-is-interrupted: control-node-internals#an-interrupted-move
names:
  jobs-names: job-environment#the-ingress
network:
  the-control-node-as-gateway: network-boot#the-control-node-as-gateway
  ports: network-boot#ports
  a-laptop-on-your-home-network: network-boot#ports
  secure-boot: network-boot#secure-boot
operations:
  several-steps: operation-rules#several-steps
  undo: operation-rules#undo
  the-guard: guard
power:
  rolling-updates-and-reboots: operation-rules#rolling-updates-and-reboots
trust:
  what-is-not: trust#what-is-not-verified
update:
  the-source: updater#the-source
  if-you-come-from-an-older-release: changelog
volume-backups:
  the-pause: volumes#the-pause
  conditions: conditions#backups
  how-volumes-are-stored: volumes#how-volumes-are-stored
