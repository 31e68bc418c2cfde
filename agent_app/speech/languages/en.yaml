# Data for recognising and speaking English. `agent_app/speech/language.py` describes the keys.
voice: en_US-ljspeech-medium
prompt: >-
  Which PCs are waiting? Provision {0}. Show the failed runs. Is {1} up to date?
  Run the playbook on {2} in check mode. Install vlc on {0}. Restart {1}. How is the cluster?
homophones: {won: "1", to: "2", too: "2", tree: "3", free: "3", for: "4", fore: "4", ate: "8"}
articles: [the, a, an, this, that, my, which, every, each]
never_corrected: [not, "no", never, dont, don]
misheard:
  engine x: nginx
  h top: htop
  install get: install git
  remove get: remove git
  play book: playbook
  up time: uptime
  disc: disk
  discs: disks
pronunciations:
  nginx: engine x
  htop: H top
  GB: gigabytes
  GiB: gigabytes
  MB: megabytes
  MiB: megabytes
  TB: terabytes
  ≈: is about
  °F: degrees Fahrenheit
  km/h: kilometres per hour
  km: kilometres
  cm: centimetres
  ml: millilitres
  kg: kilograms
  lb: pounds
  e.g.: for example
  TODO.md: the to-do list
link: a link
rest: The rest is in the chat.
rest_by_ear: That was the short version.
unspeakable: I cannot read that aloud. Ask me on the page.
