---
# yamllint disable rule:line-length
# Turns, and what the household's reader makes of them. Model-written and model-labelled.
# A line is "turn => calls". Arguments follow their tool in brackets, "?" is a question, "-" nothing.
# The shopping list has milk, toilet roll and potatoes. A timer "pasta" runs, and there is a reminder
# "grandma's birthday". The machines are lab-1 and nas.

timers: |
  set a timer for ten minutes => set_timer(duration=ten minutes)
  oh and set a pasta timer for 9 minutes => set_timer(duration=9 minutes; name=pasta)
  could you pop a timer on for half an hour => set_timer(duration=half an hour)
  set a 10-minute timer for the eggs => set_timer(duration=10-minute; name=eggs)
  start a timer called tea for three and a half minutes => set_timer(duration=three and a half minutes; name=tea)
  Set a timer for 1 hour and 20 minutes? => set_timer(duration=1 hour and 20 minutes)
  eggs 6 min => set_timer(duration=6 min; name=eggs)
  timer tea 4 mins => set_timer(duration=4 mins; name=tea)
  gimme a timer, 25 minutes, thanks => set_timer(duration=25 minutes)
  I could do with a timer => set_timer()
  stell einen Eiertimer auf sieben Minuten => set_timer(duration=sieben Minuten; name=Eier)
  bitte Timer anderthalb Stunden => set_timer(duration=anderthalb Stunden)
  pause the tea timer => pause_timer(which=the tea timer)
  hold the pasta for a moment => pause_timer(which=the pasta)
  carry on with the pasta timer => resume_timer(which=the pasta timer)
  halt mal den Nudeltimer an => pause_timer(which=den Nudeltimer)
  lass den Nudeltimer weiterlaufen => resume_timer(which=den Nudeltimer)
  give the pasta another 2 minutes => change_reminder(which=the pasta; when=2 minutes; is_added=True)
  add 7 minutes to the 25 minute timer => change_reminder(which=the 25 minute timer; when=7 minutes; is_added=True)
  knock a minute off the pasta timer => change_reminder(which=the pasta timer; when=a minute; is_shortened=True)
  zieh zwei Minuten vom Nudeltimer ab => change_reminder(which=Nudeltimer; when=zwei Minuten; is_shortened=True)
  make it 8 => change_reminder(which=timer; when=8 minutes)
  never mind the pasta => cancel_reminder(which=the pasta)
  hold the egg timer a sec => pause_timer(which=the egg timer)
  knock two minutes off => change_reminder(which=timer; when=two minutes; is_shortened=True)
  how long has the pasta got left => list_reminders(which=the pasta)
  sag mal, wie lang hat der Eiertimer noch => list_reminders(which=der Eiertimer)
  could you stop the pasta timer? => cancel_reminder(which=the pasta timer)
  vergiss den Eiertimer => cancel_reminder(which=den Eiertimer)
  cancel the tea timer and the egg timer => cancel_reminder(which=the tea timer), cancel_reminder(which=the egg timer)

reminders: |
  Erinnere mich bitte jeden Abend um acht an meine Augentropfen, aber nur bis zum 20. Januar => set_reminder(when=jeden Abend um acht; text=an meine Augentropfen, aber nur bis zum 20. Januar)
  Remind me at 5pm to call Mum. => set_reminder(when=at 5pm; text=call Mum)
  and remind me to call mum at five please => set_reminder(text=call mum at five)
  remind me at 8pm to take my pill every day => set_reminder(when=at 8pm; text=take my pill every day)
  remind me every day but Sunday at 6:30 to let the hens out => set_reminder(when=every day but Sunday at 6:30; text=let the hens out)
  in 20 minutes remind me to take the cake out => set_reminder(when=in 20 minutes; text=take the cake out)
  remind me to restart lab-1 tonight at 8 => set_reminder(text=restart lab-1 tonight at 8)
  remind me at 7 to put the kettle on => set_reminder(when=at 7; text=put the kettle on)
  remind me at 6 to go shopping and get milk => set_reminder(when=at 6; text=go shopping and get milk)
  don't let me forget to call Bob at 6 => set_reminder(text=call Bob at 6)
  give me a nudge at half past three about the parcel => set_reminder(when=at half past three; text=the parcel)
  remind me at 9 to set up a meeting for me => set_reminder(when=at 9; text=set up a meeting for me)
  remind me at 9 to do it again, thanks => set_reminder(when=at 9; text=do it again)
  erinnere mich um 9 das Auto zu starten => set_reminder(when=um 9; text=das Auto zu starten)
  remind me 30 minutes before the concert at 8pm => set_reminder(text=30 minutes before the concert at 8pm)
  dismiss the alarm => cancel_reminder(which=ringing)
  wake me tomorrow at 5 => set_reminder(when=tomorrow at 5; is_alarm=True)
  I've got to be up at 5:45 because I have a train to catch => set_reminder(when=at 5:45; is_alarm=True)
  erinnere mich morgen um 18:30 Uhr daran, Oma anzurufen => set_reminder(when=morgen um 18:30 Uhr; text=Oma anzurufen)
  kannst du mich um halb acht an die Tabletten erinnern => set_reminder(when=um halb acht; text=an die Tabletten)
  ich muss morgen um sechs aufstehen => set_reminder(when=morgen um sechs; is_alarm=True)
  move the dentist reminder to Friday at 9 => change_reminder(which=the dentist reminder; when=Friday at 9)
  delete the wake up call => cancel_reminder(which=the alarm)
  cancel my reminder to call mum => cancel_reminder(which=my reminder to call mum)
  lösche die Erinnerung an den Zahnarzt => cancel_reminder(which=die Erinnerung an den Zahnarzt)
  skip grandma's birthday next Thursday => skip_reminder(which=grandma's birthday; day=next Thursday)
  morning! whats on today => agenda(day=on today)
  what have I got on Monday => agenda(day=on Monday)
  was steht diese Woche an => agenda(day=diese Woche)
  when is grandma's birthday => agenda(about=grandma's birthday)

lists: |
  start a packing list for the ski trip with gloves, helmets and sun cream => add_to_list(items=gloves, helmets and sun cream; list=packing list)
  make a shopping list for the party: crisps and lemons => add_to_list(items=crisps and lemons; list=shopping list)
  erstelle eine Packliste für den Urlaub mit Zelt und Kocher => add_to_list(items=Zelt und Kocher; list=Packliste)
  add Milk, eggs and milk to the list => add_to_list(items=Milk, eggs and milk)
  add rice and milk to the packing list => add_to_list(items=rice and milk; list=packing list)
  Oh, and add Ham, jam and the tea to the list please. => add_to_list(items=Ham, jam and the tea)
  ok can you also add 1,5 l 3.5% milk to our list? => add_to_list(items=1,5 l 3.5% milk)
  chuck some capers on the deli list => add_to_list(items=some capers; list=deli list)
  put "Pride and Prejudice" on my reading list => add_to_list(items="Pride and Prejudice"; list=reading list)
  add to the packing list: socks, a hat => add_to_list(items=socks, a hat; list=packing list)
  make a packing list with socks and soap => add_to_list(items=socks and soap; list=packing list)
  add talk to Ben to my to-do list => add_to_list(items=talk to Ben; list=to-do list)
  add Lego to Anna's wish list => add_to_list(items=Lego; list=Anna's wish list)
  add new tyres and a little salt to the list => add_to_list(items=new tyres and a little salt)
  add butter to the groceries => add_to_list(items=butter; list=shopping list)
  we're out of milk and dishwasher tabs => add_to_list(items=milk and dishwasher tabs; list=shopping list)
  we're out of mustard, add it to the list => add_to_list(items=mustard)
  wir haben keinen Senf mehr => add_to_list(items=Senf; list=Einkaufsliste)
  Schreib Süß- und Rotkohl auf den Einkaufszettel => add_to_list(items=Süß- und Rotkohl; list=Einkaufsliste)
  kannst du Socken auf meine Packliste setzen? => add_to_list(items=Socken; list=Packliste)
  got the milk and the toilet roll => tick_off(items=the milk and the toilet roll)
  tick off socks on the packing list => tick_off(items=socks; list=packing list)
  Hak die Milch ab => tick_off(items=die Milch)
  put milk back on the list => untick(items=milk)
  we don't need the potatoes any more => remove_from_list(items=the potatoes)
  lösch die Eier von der Liste => remove_from_list(items=die Eier)
  remove everything from the packing list => clear_list(list=packing list)
  clear the shopping list => clear_list(list=shopping list)
  clear the ticked items => clear_list(only_ticked=True)
  what's still on the packing list? => read_list(list=packing list)
  is there anything on the list? => read_list()
  what do we need to buy? => read_list(list=shopping list)
  is milk already on the list? => find_on_list(items=milk)
  Wir brauchen noch Kerzen und Senf => add_to_list(items=Kerzen und Senf; list=Einkaufsliste)
  do we need potatoes => find_on_list(items=potatoes)
  which lists do we have? => show_lists()

questions: |
  any idea what time it is => current_time()
  what time is it in New York => current_time(place=New York)
  wie spät ist es gerade in Lissabon => current_time(place=Lissabon)
  what day is 3 March => add_to_date(start=3 March)
  what's the date in six weeks => add_to_date(amount=six weeks)
  what was the date 10 days ago => add_to_date(amount=10 days; past=True)
  how many weeks until Easter => count_days(end=Easter; unit=weeks)
  wie viele Tage sind es bis zum 24. Dezember => count_days(end=24. Dezember)
  the recipe wants 350 fahrenheit, what's that in celsius => convert_units(quantity=350 fahrenheit; to=celsius)
  how many ml are 3 cups => convert_units(quantity=3 cups; to=ml)
  wie viel sind 5 Meilen in km => convert_units(quantity=5 Meilen; to=km)

two requests: |
  add sunscreen to the holiday list and remind me tomorrow at 10 to book the ferry => add_to_list(items=sunscreen; list=holiday list), set_reminder(when=tomorrow at 10; text=book the ferry)
  remind me tomorrow at 8 to call Anna and put milk on the shopping list => set_reminder(when=tomorrow at 8; text=call Anna), add_to_list(items=milk; list=shopping list)
  put tea on the shopping list and socks on the packing list => add_to_list(items=tea; list=shopping list), add_to_list(items=socks; list=packing list)
  set a timer for 5 minutes and another one for 12 minutes => set_timer(duration=5 minutes), set_timer(duration=12 minutes)
  we're out of rice. Timer 3 minutes, and what time is it? => add_to_list(items=rice; list=shopping list), set_timer(duration=3 minutes), current_time()
  setz Tee auf die Liste und weck mich um sieben => add_to_list(items=Tee), set_reminder(when=um sieben; is_alarm=True)
  milk's done, what's left on the list => tick_off(items=milk), read_list()
  the potatoes are done, what's left on the list => tick_off(items=the potatoes), read_list()
  Milk hab ich gekauft, und Backpapier muss noch drauf => tick_off(items=Milk), add_to_list(items=Backpapier)
  cancel the pasta timer, and the oven has to go on => ?
  lösch den Timer, und der Müll muss raus => ?

beside a remark: |
  lösch die Erinnerung an die Werkstatt, hat sich erledigt => cancel_reminder(which=die Erinnerung an die Werkstatt)
  scratch the milk, found a carton => tick_off(items=the milk)
  take the potatoes off the list, found another bag => remove_from_list(items=the potatoes)
  streich die Milch von der Liste, noch eine gefunden => tick_off(items=die Milch)
  Ida did the packing so wipe the whole packing list => clear_list(list=packing list)
  the cat gets her pill on Friday at 6, could you remind me => set_reminder(text=the cat gets her pill on Friday at 6)
  hold the pasta timer the water isn't boiling yet => pause_timer(which=the pasta timer)
  they're only thin noodles take two minutes off => change_reminder(which=timer; when=two minutes; is_shortened=True)
  scrap the pasta timer I'll taste it instead => ?
  scrap the pasta timer I'll keep an eye on it => cancel_reminder(which=the pasta timer)
  lösch den Timer, wir essen auswärts => cancel_reminder(which=den Timer)
  Opa kommt zu Besuch, schreib also Streuselkuchen auf die Liste => add_to_list(items=Streuselkuchen)
  we're out of cocoa, the kids finished it => add_to_list(items=cocoa; list=shopping list)
  the trip is over so you can empty the packing list => clear_list(list=packing list)
  the potatoes are in the cellar, take them off the list => remove_from_list(items=potatoes)
  grandma's birthday was sorted so I don't need that reminder => cancel_reminder(which=#2)
  it's a holiday on Friday so skip the 7:15 alarm => skip_reminder(which=the 7:15 alarm; day=on Friday)
  our au pair comes from Lima, what's the time there? => current_time(place=Lima)
  I need to fix the gate so put it on my to-do list => add_to_list(items=fix the gate; list=to-do list)
  we need tea, a can of beans and the smoked ham => add_to_list(items=tea, a can of beans and the smoked ham; list=shopping list)
  set a timer for 10 minutes, I mean 12 => ?
  add tea to the list, we also want biscuits => ?
  cancel the pasta timer, we eat at 8 => ?
  I asked you not to cancel the pasta timer => -
  I always set a timer for 10 minutes => -
  Ben said, clear the shopping list => -
  tick off potatos => ?
  was für ein Tag ist der 3. März => add_to_date(start=3. März)
  what day was 3 March => add_to_date(start=3 March; past=True)
  how longs the pasta got => list_reminders(which=the pasta)
  what's left on Tuesday => agenda(day=on Tuesday)

words that change nothing: |
  the water isnt boiling yet pause the timer => pause_timer(which=the timer)
  never mind hes back. cancel the pasta timer => cancel_reminder(which=the pasta timer)
  dinners burnt cancel the pasta timer => cancel_reminder(which=the pasta timer)
  cancel the pasta timer, already drained it => cancel_reminder(which=the pasta timer)
  long day, set a timer for 20 minutes => set_timer(duration=20 minutes)
  I forgot to call the shop, put yeast on the list => add_to_list(items=yeast)
  add plasters to the list Ida fell over again => add_to_list(items=plasters)
  put lemons on the shopping list for the cake => add_to_list(items=lemons; list=shopping list)
  the delivery takes two weeks apparently. whats the date in two weeks => add_to_date(amount=two weeks)
  der ofen ist noch nicht heiß halt den timer an => pause_timer(which=den timer)
  lösch den timer, hat sich erledigt => cancel_reminder(which=den timer)
  clear the shopping list, the milk is still needed => ?
  dairy stuff, clear the shopping list => ?
  eggs and flour, put sugar on the list => ?
  add milk to the list, eggs again => ?
  set an alarm for 7, I'm in Lisbon => ?
  she wouldnt let me cancel the timer => -
  I didnt say cancel the timer => -
  my wife put milk on the list => -
  its done early so stop the timer thanks => cancel_reminder(which=the timer)
  so nudeln sind drin timer 9 minuten => set_timer(duration=9 minuten)
  oh by the way the ketchup is all gone => add_to_list(items=the ketchup; list=shopping list)
  school emailed, remind me tuesday 8am about the trip => set_reminder(when=tuesday 8am; text=the trip)
  if it rains, remind me at 8 to take the washing in => ?
  well done => -

slips of the finger: |
  lösch die Erinerung an die Werkstatt, hat sich erledigt => cancel_reminder(which=die erinnerung an die Werkstatt)
  what is 180 celcius in fahrenheit => convert_units(quantity=180 celcius; to=fahrenheit)
  what is 350 farenheit in celsius => convert_units(quantity=350 fahrenheit; to=celsius)
  reimnd me at 9 to ring Alam => set_reminder(when=at 9; text=ring Alam)
  remind me tomorow at 9 to post the ad => set_reminder(when=tomorrow at 9; text=post the ad)
  set a timr for 5 mintues => set_timer(duration=5 minutes)
  errinere mich um 5 an den Müll => set_reminder(when=um 5; text=an den Müll)
  tick off toilet rol => tick_off(items=toilet roll)

lists in free words: |
  we're out of jam, foil and leeks, pop them on the list will you => add_to_list(items=jam, foil and leeks)
  Ida needs new wellies, put them on the list => add_to_list(items=new wellies)
  Senf und Mehl sind alle, schreib das auf die Liste => add_to_list(items=Senf und Mehl)
  got the milk and potatoes, tick them off => tick_off(items=the milk and potatoes)
  we're out of jam, put it on the list if it's cheap => ?
  add eggs milk bread and milk chocolate to the list => add_to_list(items=eggs, milk, bread and milk chocolate)
  get rid of everything thats ticked off => clear_list(only_ticked=True)
  hau raus was schon abgehakt ist => clear_list(only_ticked=True)
  dont clear the ticked items => -
  the potatoes are in the basket => tick_off(items=the potatoes)
  oops didnt actually get the milk => untick(items=the milk)
  potatoes can go, we've got rice => remove_from_list(items=potatoes)
  potatoes can go if you like => -
  Ben finished the cereal again so we need more => add_to_list(items=the cereal; list=shopping list)
  make a list for the trip: tent, stove => add_to_list(items=tent, stove; list=trip list)
  whats on the shopping one => read_list(list=shopping list)
  schreib Eier und Mehl auf, wir backen => add_to_list(items=Eier und Mehl; list=Einkaufsliste)
  add the flour to the bowl => -
  got the milk whats left => tick_off(items=the milk), read_list()
  got everything but the milk and the potatoes => tick_off(items=toilet roll; list=shopping list)
  move the milk to the deli list => add_to_list(items=milk; list=deli list), remove_from_list(items=milk; list=shopping list)

asked back: |
  add eggs but not milk to the shopping list => ?
  add eggs to the shopping list if we have none => ?
  add eggs to the shopping list tomorrow => ?
  add eggs to the shopping list and tell me a joke => ?
  we're out of rice and play some music => ?
  set a timer for 10 minutes when the oven is hot => ?
  set a timer for 10 minutes or 12 minutes => ?
  cancel all alarms except the early one => ?
  remind me at 5 to call Anna and tell me a joke => ?
  remind me at 5 to taste it and stop the pasta timer => ?
  schreib den Fenchel nicht auf die Liste => ?
  wake me at 6 and again ten minutes later => ?
  put an alarm on for 9:10, then another half an hour later => ?
  remind Tom at 7 to feed the cat => ?
  erinnere Tom um 7 an die Katze => ?
  delete all reminders? => ?
  put those things on the packing list => ?
  add eggs to the list for Anna => ?
  start a camping list => ?

not the household's: |
  The teachers are cross because the office printer sits there doing nothing. => -
  tell Tom dinner is at seven => -
  sag Tom, dass wir um sieben essen => -
  remind me what a VLAN is => -
  remind me of the capital of Chile => -
  remind me which computers are in the office group => -
  don't set a timer for 5 minutes => -
  how do I set a timer for 5 minutes => -
  should I set a timer for 10 minutes? => -
  Anna started a timer for 5 minutes => -
  wer hat den Timer auf 5 Minuten gestellt => -
  stop fstrim.timer on lab-1 => -
  show timers on lab-1 => -
  wake lab-1 at seven => -
  wake the nas at 6 => -
  silence the disk alarm => -
  forget the code for the alarm => -
  don't add milk to the shopping list => -
  I wonder if milk goes on the list => -
  remember that milk goes on the shopping list => -
  give me a packing list => -
  show me the package list => -
  add lab-1 and nas to the list => -
  tick off that failure => -
  what date is Thanksgiving => -
  my alarm is broken => -
  frankly that man would need a reminder every ten minutes => -
  Dad's alarm went off at 5 again => -
  on Friday => -
  tomorrow, we are off to the zoo => -
  got the flu => -
  rename the tea timer to noodles => -
  remove tree => -
  we're out of disk space => -
  we need a bigger car => -
  when is the moon landing anniversary => -
  what time does the bakery open => -
  how many dollars is 20 pounds => -
