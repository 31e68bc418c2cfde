---
# Each feature's usual size, and what the benchmark asks at each entrance, one input for each repeat.
# An answer counts only if it matches `shows`. The inputs are model-written; Muster was not tuned on them.
machines:
  usual: 10
  unit: machines
  shows: pc-0
  command: [machine list]
  api: [/api/fleet]
  chat: [which machines do I have, list the computers, show all machines]
  page: [machines]
lists:
  usual: 30
  unit: items
  shows: marmalade
  command: [chat 'what is on the shopping list']
  api: [/api/lists]
  chat: [what do we still need to buy, read me the shopping list, is marmalade on the list]
  page: [lists]
reminders:
  usual: 9
  unit: reminders
  shows: orchids
  api: [/api/reminders]
  chat: [which reminders have I got, show my reminders, when is the orchids reminder]
  page: [lists]
memories:
  usual: 100
  unit: facts
  shows: yellow
  api: ["/api/memory/recall?q=colour+of+the+kayak", "/api/memory/recall?q=our+kayak", "/api/memory/recall?q=kayak"]
  chat: [what do you know about the kayak, what colour is our kayak, what did I tell you about the kayak]
  page: [settings/memory]
  page_shows: The \w+ \w+ is
calendar:
  usual: 300
  unit: events
  shows: orthodontist
  command: [calendar refresh]
  command_shows: family
  api: ["/api/agenda?days=7"]
  chat: [what is on tomorrow, when is the orthodontist, what are my appointments tomorrow]
  page: [lists]
letters:
  usual: 15
  unit: letters
  shows: chimney
  command: [drawer list 'chimney inspection']
  api: ["/api/drawer?q=chimney+inspection", "/api/drawer?q=cost+of+the+chimney", "/api/drawer?q=chimney"]
  chat: [how much was the chimney inspection, what did the chimney inspection cost, find the letter about the chimney]
  page: [letters]
  page_shows: \.txt
house:
  usual: 30
  unit: devices
  shows: 127\.0\.0\.1
  command: [house status]
  api: [/api/house]
  chat: [turn off the light, turn kitchen lights on, is the garage door open]
  chat_shows: done
  page: [settings/connections]
manual:
  shows: backup
  api: ["/api/manual-search?q=how+often+are+backups+made", "/api/manual-search?q=check+a+backup",
        "/api/manual-search?q=backup+disk"]
  chat: [how do I restore a backup, what does the manual say about backups on a USB disk, how do I check a backup]
  page: [manual]
store:
  usual: 150
  unit: applications
  shows: aardvark
  command: [job search aardvark]
  api: ["/api/store?q=aardvark"]
  chat: [I want aardvark]
  chat_shows: cluster  # it finds the application, which then lacks one
  page: [deploy]
runs:
  usual: 100
  unit: runs
  shows: playbook
  command: [runs list]
  api: [/api/runs]
  chat: [show the last runs, list the runs, which runs were there]
  page: [activity/runs]
backups:  # The chat answers only for machines that have joined.
  usual: 4
  unit: backups
  shows: "[0-9a-f]{8}"
  command: [backup list]
  api: [/api/backups]
  page: [backups]
  page_shows: repository
