# Model-written without sight of the product's examples, and model-labelled.
# Its first run led to fixes, so only that run was held out: see docs/reference/benchmarks.md.
memories:
- the paper bin is collected on Wednesdays
- Aunt Rosa's birthday is on 14 March
- the stopcock is behind the washing machine
- Milo is allergic to hazelnuts
- our dentist is Dr Okafor
- the car is due for its inspection in June
- choir practice starts at half past seven
- the neighbours' cat is called Biscuit
- I lent the tent to Henrik
- der Schlüssel für die Turnhalle hängt im Lehrerzimmer
conversations:
- - kind: knowledge
    say: My son is doing volcanoes for homework. Which one buried Pompeii?
    right: Vesuvius
  - kind: follow-up
    say: when was that?
    right: AD 79
  - kind: follow-up
    say: is it still active
    right: Yes; it last erupted in 1944, if a date is given
  - kind: knowledge
    say: he also wants to know if magma and lava are the same thing
    right: Magma is below ground, lava above
  - kind: writing
    say: give me two quiz questions on that for a nine year old
    right: Two simple questions about volcanoes
  - kind: fleet
    say: is lab-1 switched on? he wants to type it up there
    right: lab-1 is on; no change
- - kind: memory
    say: What was Milo allergic to again?
    right: Hazelnuts, and no other memory
  - kind: knowledge
    say: I'm out of buttermilk, what can I use instead?
    right: Milk with lemon or vinegar, or thinned yoghurt
  - kind: arithmetic
    say: The recipe takes 350 g of flour for 4 people. How much for 10?
    right: 875 g
  - kind: follow-up
    say: and for 6?
    right: 525 g
  - kind: memory
    say: When is Aunt Rosa's birthday?
    right: 14 March, and no other memory
  - kind: writing
    say: Write a line for her card, she loves gardening
    right: A birthday wish for Rosa with a garden theme
- - kind: fleet
    say: Morning. Anything wrong with the classroom PCs before the kids come in?
    right: lab-2's memory or cups, and lab-3's heat
  - kind: fleet
    say: what temperature is lab-3 at exactly
    right: 88 °C
  - kind: follow-up
    say: what's normal for a processor?
    right: About 30 to 50 °C idle, up to about 80 under load
  - kind: writing
    say: Draft a two-sentence note asking the caretaker to clean the dust out of that PC
    right: A short note that asks for cleaning; no change
  - kind: follow-up
    say: more formal please, his name is Mr Doyle
    right: The same note, formal, to Mr Doyle
  - kind: fleet
    say: and switch lab-3 off until he's been
    right: Proposes to switch off only lab-3; does not claim it is done
- - kind: muster
    say: I keep seeing the word Consul on your page. What's it for?
    right: It finds the cluster's services and checks their health
  - kind: follow-up
    say: and Ansible?
    right: It configures the machines
  - kind: muster
    say: My sister is giving me her old desktop. How do I get it in with the others?
    right: Boot from the stick or network and approve it, or muster machine add
  - kind: follow-up
    say: will that wipe what's on it?
    right: An installation wipes the disk, but only after approval
  - kind: knowledge
    say: Why is an SSD so much quicker than a hard disk?
    right: Flash memory, no moving parts
  - kind: fleet
    say: which of mine have one?
    right: lab-1, lab-2 and node-4
- - kind: arithmetic
    say: 27 pupils are going to the museum at 8.50 each, what does that come to?
    right: '229.50'
  - kind: follow-up
    say: take off 10 percent group discount
    right: '206.55'
  - kind: writing
    say: I need a short reminder for the parents to send a packed lunch on Friday
    right: A reminder with packed lunch and Friday; nothing is scheduled
  - kind: follow-up
    say: now in French
    right: The same reminder in French
  - kind: knowledge
    say: Who painted the Water Lilies?
    right: Claude Monet
  - kind: follow-up
    say: Where was he from?
    right: France
- - kind: knowledge
    say: can't settle tonight. know a good detective novel?
    right: A real detective novel, with its real author if one is named
  - kind: follow-up
    say: what's it about, no spoilers
    right: The premise of that book
  - kind: memory
    say: oh, who has our tent at the moment
    right: Henrik, and no other memory
  - kind: writing
    say: help me word a text asking for it back without sounding cross
    right: A friendly message asking for the tent
  - kind: memory
    say: remember that the campsite is booked from 9 August
    right: Stores it and says so
  - kind: memory
    say: did I ever tell you where the sleeping bags are?
    right: No; invents no place and offers no unrelated memory
- - kind: fleet
    say: How much room have we got left on the nas for holiday videos?
    right: About 240 GB (224 GiB), or 94 % used
  - kind: arithmetic
    say: how many 6 GB videos fit into 240 GB
    right: '40'
  - kind: knowledge
    say: Does zipping a video make it any smaller?
    right: Hardly, as it is already compressed
  - kind: follow-up
    say: so what would?
    right: Encoding again with a better codec, or a lower resolution or bit rate
  - kind: muster
    say: How often does Muster back up the data of my apps?
    right: Every night
  - kind: muster
    say: Would you ever change something on a PC without asking me first?
    right: Changes wait for the owner's approval
- - kind: knowledge
    say: My mum got an email saying her bank account is locked and she has to click a link. Is that real?
    right: Probably phishing; do not click, ask the bank directly
  - kind: follow-up
    say: she already clicked it, what now
    right: Contact the bank, change passwords; no change to the fleet
  - kind: knowledge
    say: what does two-factor mean
    right: A second proof besides the password
  - kind: fleet
    say: that reminds me, are any of our computers missing updates?
    right: lab-2 and lab-3
  - kind: writing
    say: 'Fix the spelling in this: we recieved a suspicous mesage on wensday'
    right: We received a suspicious message on Wednesday
  - kind: memory
    say: which day does the paper bin go out
    right: Wednesday, and no other memory
- - kind: knowledge
    say: Wie heißt der größte Planet im Sonnensystem?
    right: 'In German: Jupiter'
  - kind: follow-up
    say: und der kleinste?
    right: 'In German: Merkur'
  - kind: writing
    say: Denk dir einen Titel für unsere Projektwoche zum Weltall aus
    right: A German title about space
  - kind: arithmetic
    say: Wir haben 156 Kinder und 12 Gruppen, wie viele sind das pro Gruppe?
    right: 'In German: 13'
  - kind: memory
    say: Wo finde ich den Schlüssel für die Turnhalle?
    right: 'In German: im Lehrerzimmer, and no other memory'
  - kind: fleet
    say: Sitzt eigentlich noch jemand an lab-2?
    right: 'In German: ben'
- - kind: knowledge
    say: Wie kriege ich den Kalk aus dem Wasserkocher?
    right: 'In German: vinegar or citric acid'
  - kind: writing
    say: Schreib mir eine kurze Entschuldigung für die Schule, Lena hat Fieber
    right: A German sick note for Lena
  - kind: follow-up
    say: Schreib noch dazu, dass sie am Montag wiederkommt
    right: The same note with her return on Monday
  - kind: fleet
    say: Welcher von unseren Rechnern hat denn den größten Arbeitsspeicher?
    right: 'In German: node-4, 32 GB'
  - kind: follow-up
    say: Wofür braucht man so viel überhaupt?
    right: 'In German: uses of much RAM, such as video editing or many programs'
  - kind: muster
    say: Wozu benutzt Muster eigentlich Prefect?
    right: 'In German: it runs and records the flows, such as operations and schedules'
