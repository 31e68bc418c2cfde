---
# Where the former sections of each page are now, for links in stored conversations and bookmarks.
# Any other unknown section opens the top of its page.
addresses:
  how-muster-finds-a-machine: names#how-muster-finds-a-machine
  what-follows-an-address: names#what-follows-an-address
  backups-and-recovery-kits: backup-rules#repositories
administration:
  what-survives-a-reinstallation: operation-rules#what-survives-a-reinstallation
agent-api:
  reach-the-agent-from-elsewhere: connect-apps#reach-the-agent-from-elsewhere
  open-webui: connect-apps#open-webui
  home-assistants-voice-satellites: connect-apps#home-assistants-voice-satellites
agent-developing:
  how-a-turn-goes: agent-design#how-a-turn-goes
  long-and-looping-answers: model-servers#slow-and-hung-servers
  how-a-sentence-is-understood: agent-design#how-a-sentence-is-understood
  the-voice-socket: agent-api#the-voice-socket
  the-tools: policy#the-tools
  how-an-expert-is-chosen: model-servers#how-an-expert-is-chosen
  how-memory-works: agent-design#how-memory-works
  add-an-expert-or-a-domain: agent-developing#add-a-domain
agent:
  the-page: agent#talk-to-the-agent
  what-you-can-say: chat#what-you-can-say
  a-conversation: chat#a-conversation
application-lifecycle:
  what-muster-changes-in-the-file: compose#what-muster-changes-in-the-file
applications:
  the-summary: compose#the-summary
  variables-and-secrets: compose#variables-and-secrets
  files-beside-it: compose#files-beside-it
  root-on-the-machine: compose#root-on-the-machine
  refusals: compose#refusals
approvals:
  what-happens-to-a-call: policy#what-happens-to-a-call
  how-a-change-is-confirmed: policy#how-a-change-is-confirmed
  the-audit-log: policy#the-audit-log
  how-an-approval-works: policy#how-an-approval-works
architecture:
  why-muster-has-its-own-prefect-client: architecture#why-there-is-a-fork-server
backup:
  on-the-page: backup-rules#on-the-page
  what-is-saved: backup-rules#what-is-saved
  jobs-data: volume-backups
  when-muster-warns-you: conditions#backups
  conversations-and-memories: backup-rules#conversations-and-memories
benchmarks:
  a-small-model: benchmarks#language-models
  a-strong-models-loop: benchmarks#language-models
  the-build-for-a-core-2: benchmarks#language-models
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
experts:
  servers-of-your-own: model-servers#servers-of-your-own
  what-the-agent-asks-of-a-model: model-servers#what-the-agent-asks-of-a-model
  a-small-model: model-servers#a-small-model
  slow-and-hung-servers: model-servers#slow-and-hung-servers
  graphics-cards: models#graphics-cards
  the-model-on-this-computer: models#the-model-on-this-computer
  mirrors-tokens-and-offline-use: models#mirrors-tokens-and-offline-use
  the-engine: models#the-engine
  which-model-for-which-pc: models#which-model-for-which-pc
  a-core-2: models#the-engine
  the-models: models#the-models
  another-model-for-memory: models#the-embedding-model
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
split-models:
  programs-that-you-build: split-model-jobs#programs-that-you-build
  primacpp: split-model-jobs#primacpp
  distributed-llama: split-model-jobs#distributed-llama
strong-model:
  when-it-is-asked: model-servers#a-strong-model
  what-it-may-do: model-servers#a-strong-model
tested:
  debian-13s-kernel: tested#run-by-the-tests
trust:
  what-is-not: trust#what-is-not-verified
update:
  the-source: updater#the-source
  if-you-come-from-an-older-release: changelog
voice:
  approving-by-voice: policy#approving-by-voice
  on-a-phone: voice#on-the-page
  other-engines-and-clients: voice#in-a-terminal
volume-backups:
  the-pause: volumes#the-pause
  conditions: conditions#backups
  how-volumes-are-stored: volumes#how-volumes-are-stored
