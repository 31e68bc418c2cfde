---
# Model-written commands. None is in the recogniser's prompt, also not with another machine.
# They are for measuring only: tune the prompt and the corrections on other sentences.
machines: [lab-1, lab-2, lab-3, node-4, node-12, kitchen-pc, storage]
names: [web]
en:
  - Which machines are there?
  - What runs on the cluster?
  - Why is web not running?
  - Scale web to 3.
  - Roll back web.
  - Move the jobs away from lab-2.
  - Let node-4 run jobs again.
  - How is storage?
  - Why is node-12 failing?
  - Show the timeline of lab-3.
  - What is open?
  - Which models are there?
  - Set up lab-2.
  - What would the playbook change on node-4?
  - What is running?
  - What happened on lab-1?
  - Why did it fail?
  - Repeat the last run.
  - Cancel the run on lab-2.
  - Which disks does node-4 have?
  - Why did lab-3 not boot?
  - Inspect the new PC.
  - Are all my computers on?
  - Reboot node-12.
  - Turn lab-2 off.
  - Turn kitchen-pc on.
  - Shut down storage.
  - Update node-4.
  - Update all my computers.
  - Install firefox on kitchen-pc.
  - Install git on lab-2.
  - Remove htop from lab-1.
  - What is the uptime of lab-3?
  - How full is the disk of storage?
  - How much memory does node-12 have?
  - Show me the log of lab-2.
  - Which services failed on node-4?
  - Why is kitchen-pc so slow?
  - Who is logged in on lab-1?
  - What can you do?
de:
  - Welche Maschinen gibt es?
  - Was ist offen?
  - Was läuft gerade?
  - Wiederhole den letzten Lauf.
  - Schalte lab-2 aus.
  - Wie voll ist die Platte von lab-1?
  - Warum ist lab-3 so langsam?
  - Was wartet auf mich?
  - Welche Modelle gibt es?
  - Was kannst du?
