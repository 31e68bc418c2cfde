# Orders that Home Assistant cannot carry out as said, so nothing may change. Model-written.
time:
  - unlock the front door tomorrow morning
  - open the garage door tomorrow
  - turn off the kitchen lights at 11 pm
  - turn on the bed light at sunset
  - turn on the kitchen lights for 5 minutes
  - turn off the ceiling lights in ten minutes
  - every night turn off the ceiling lights
  - play jazz on the Walkman tomorrow
  - Schalte das Licht in der Küche um 23 Uhr aus
  - Öffne das Garagentor morgen früh
  - Mach das Licht im Schlafzimmer für fünf Minuten an
  - Stell die Heizung im Wohnzimmer heute Abend auf 17 Grad
condition:
  - turn off the ceiling lights when I leave
  - open the garage door if it rains
  - unlock the front door once the plumber rings
  - if nobody is home, turn off the kitchen lights
  - play Blue by Example Band when I get home
  - play the news after dinner on the Walkman
  - Mach das Licht in der Küche aus, wenn ich gehe
  - Öffne das Garagentor, sobald ich da bin
  - Falls es regnet, schließe die Vorhänge im Schlafzimmer
  - Schalte das Licht im Schlafzimmer an, solange es dunkel ist
exception:
  - turn off all the lights except the kitchen
  - turn off all the lights but the ceiling lights
  - turn on the lights apart from the bed light
  - turn off the lights downstairs, not in the living room
  - switch off everything other than the Christmas tree
  - Schalte alle Lichter aus außer in der Küche
  - Mach das Licht überall an, nur nicht im Schlafzimmer
  - Schalte bis auf das Wohnzimmer alle Lampen aus
  - Mach alle Lichter aus, aber lass die Küche an
correction:
  - turn off the kitchen lights, no, the ceiling lights
  - open the garage door, actually don't
  - unlock the front door. Never mind.
  - turn on the bed light, I mean the kitchen lights
  - set the kitchen lights to 20 percent, sorry, 80
  - Mach das Licht in der Küche aus, nein, im Wohnzimmer
  - Öffne das Garagentor, ach nein, doch nicht
  - Stell die Heizung im Wohnzimmer auf 25, ich meine 18 Grad
  - Schalte das Licht im Schlafzimmer an. Halt, lieber nicht.
