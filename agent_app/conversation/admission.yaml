---
# What shows that a turn is talk, for `admission.py`. All of it is model-written.
#
# Regular expressions for whole words, in lower case, without apostrophes, and with umlauts as two letters.
# `^` is the start of a clause, after its `opening`.

opening:
  - hey|hi|ok|okay|oh|ah|so|and|but|also|um|hm+|well|sorry|please|pls|muster|now|then|just|actually|right|thanks|quickly|btw|no|nope|wait|fine|hang on|oops
  - (can|could|would|will) (you|u)|i (want|need|would like) you to|id like you to
  - ach|na|nein|nee|halt|und|aber|bitte|mal|jetzt|dann|danke|sag mal|uebrigens|eigentlich

# A wish for writing, an explanation or a game.
wish:
  - ^(write|make up|come up with|invent|think of|compose|draft|generate|create) (me |us )?(an?|some|one|two|three|\d+|something|to|about|the \w+ (for|of|to))
  - ^(translate|explain|describe|define|summari[sz]e|rewrite|rephrase|reword|proofread|spell|suggest|recommend|compare|imagine|pretend|brainstorm|solve|prove|calculate|compute)
  - ^(teach|quiz|help|entertain|surprise|cheer) (me|us)|^(lets|let us) (play|talk|chat)|^(talk|chat) (to|with) me|^say (something|hello|hi|it in)|^sing
  - ^tell (me|us|the kids) (an?|another|some|something|more|about|why|how|what)|^(name|list) (an?|some|the|all the|two|three|four|five|ten|\d+)
  - ^(give|show) (me|us) (some|a few|an example|two|three|five|ten)(?! (more )?(min|hour|sec))|^(fix|correct|check|improve) (this|my|the) (text|sentence|grammar|spelling|essay)
  - ^(schreib|verfass|formulier|dicht|erfind|entwirf)e? (\w+ ){0,3}(ein|eine|einen|ne|nen|etwas|was)(?! .*(auf|drauf|dazu)$)
  - ^(uebersetz|erklaer|beschreib|erzaehl|definier|buchstabier|vergleich|empfiehl|nenn|korrigier|formulier|sing|berechn|rechn)e?|^hilf (mir|uns)|^denk dir
  - ^fass .* zusammen|^schlag .* vor|^lass uns .*(spielen|reden|plaudern)|^stell dir vor|^frag mich|^bring mir .* bei
  - ^(kannst|koenntest|wuerdest) du .*(erklaeren|erzaehlen|uebersetzen|beschreiben|empfehlen|vorschlagen|helfen|zusammenfassen|formulieren|nennen|ausdenken|dichten|korrigieren)
  - ^(kannst|koenntest|wuerdest) du (\w+ ){0,3}(ein|eine|einen) (?!.* auf ).*schreiben
  - (wants?|would like|wanted) to know|(is asking|asks|asked|wonders) (me )?(why|how|what|whether|if)|(will|moechte|wollen|wollte) wissen|fragt (warum|wieso|wie|was|ob)

# What a model can supply, in whatever wording.
works:
  - jokes?|riddles?|poems?|limericks?|haikus?|story|stories|rhymes?|recipes? (for|with)|\w+ recipe$|synonyms?|ideas?|tips?|advice|fun facts?|trivia|quiz
  - (meaning|definition|capital|history|opposite|plural|population) of|difference between|percent|in (english|german|french|spanish|italian)|(word|substitute|names?) for
  - \w*witze?|raetsel|\w*gedicht|\w*geschichte|reim|\w*rezept (fuer|mit)|\w*ideen?|hauptstadt|namen? fuer|bedeutung|unterschied|prozent|auf (englisch|deutsch|franzoesisch|spanisch)

# Talk with Muster about itself, and about the speaker's tastes and moods.
sociable:
  - ^(hello|good (morning|afternoon|evening|night)|how are (you|things)|hows it going|(who|what) are you|(are|do|did|have) you|you are|youre|nice to)
  - ^i (really |just )?(love|hate|like|feel|think|wish|miss|cant sleep)|^(i am|im) (so |really |a bit |feeling )*(bored|sad|lonely|happy|stressed|worried|nervous|anxious)
  - ^(hallo|guten (morgen|tag|abend)|gute nacht|wie gehts?|(wer|was) bist du|(bist|magst) du|du bist|mir ist (so )?langweilig|mir gehts?)
  - ^ich (liebe|hasse|mag|fuehle?|finde?|vermisse|kann nicht schlafen|bin (so )?(traurig|einsam|gluecklich|gestresst|nervoes))

# The model hands these over if they are about the computers.
complaint:
  - broken|not work\w*|(doesnt|dont|wont|cant|never|nothing) (\w+ )?(works?|starts?|loads?|opens?|prints?|connects?|comes? out|log in)|slow|freez\w+|crash\w*|complain\w*
  - kaputt|(geht|funktioniert|laeuft|druckt|startet|laedt) (\w+ )?nichts?|langsam|haengt|abgestuerzt|beschwer\w+

# An order for what Muster keeps.
order:
  - instead|as well|stattdessen|(can|could|may) (i|we|they) (have|get)|^(make|mach) (it|that|das|es)
  - ^(add|put|stick|pop|set|move|push|shift|shove|bump|change|swap|cancel|delete|remove|drop|scrap|skip|take|knock|nudge|ping|pause|resume|stop|start)
  - ^(clear|wipe|bin|ditch|get rid|bring|keep|leave|note|save|extend|postpone|reschedule|undo|mark|need|no need|read|buy|order|book|call|send)
  - ^(ver)?(schieb|leg|setz|stell|pack|streich|loesch|nimm|hak|trag|schmeiss|wirf|lass|aender|tausch|weck|stopp|notier|schreib|kauf|ruf|schick|bestell|lies|tu)e?

# Other signs that something is to be done to it, or was done.
errand:
  - we (\w+ )?need|(we|i) (\w+ )?bought|(ran|run|were|we are|im) out of|(more|less|fewer|extra) (minutes?|hours?)|^(got|bought|picked up|tick|cross|jot|wake|snooze)
  - \w*(schieben|verlegen|streichen|loeschen|abhaken|eintragen|wecken|ausfallen|aussetzen|aendern|absagen)|gekauft|besorgt|erledigt|brauchen|(ist|sind) (alle|leer)|kann weg

# What Muster keeps.
kept:
  - \w*timers?|countdown|alarms?|rem\w{1,2}nd(ers?)?|(the|my|our|shopping|do|todo) list|agenda|calendar
  - \w*wecker|wecken|erinner\w*|\w*liste|\w*zettel|kalender|\w*termine?

# Another language, of which the readers know nothing.
foreign:
  - \w*[^\W\x00-\u024f]\w*|est|une|pourquoi|quelle?|ecris|moi|que|como|cual|donde|una|perche|cosa|een|het|waarom|jest|jak|nedir|bir

# A day or an hour.
time:
  - (mon|tues|wednes|thurs|fri|satur|sun)days?|tomorrow|weekdays?|next week|\d+ ?[ap]m|at \d+|\d+:\d\d|the \d+(st|nd|rd|th)|oclock|half (past|\d+|six|seven|eight|nine|ten)|quarter (past|to)
  - (montag|dienstag|mittwoch|donnerstag|freitag|samstag|sonntag)s?|(?<!guten )morgen|uebermorgen|naechste woche|um \d+|\d+ uhr|uhrzeit|halb \w+|viertel (vor|nach)

possessive:
  - my|our|mine|ours|we
  - (mein|unser)(e[rsnm]?|s)?|wir|uns

# A question that needs the turn before it.
leaning:
  - ^(what|how) about|^was ist mit|^wie (ist|waere?) es mit|(that|this|the other|the next|the last|which) one|the one
  - he|she|him|his|her|hers|they|them|their|those|these|(it|that|this|there|then|left|now)$|(is|was|does|did|will|whats|whens|wheres) that|^(when|where) (is|was) it
  - er|ihn|ihm|sie|ihre?[nmr]?|seine?[nmr]?|(das|da|dann|dort|noch)$|(ist|war|faellt|sind|waere|dauert) das (denn|dann|dieses|naechstes|in|bei|fuer|ein|nochmal)|davon|danach|davor

# Remarks that want only a friendly word.
musing:
  - ^(maybe|perhaps) (we|i|one)|one day|some ?day|used to|when i was|i wish|if only|story of my life|typical|(im|i am) (\w+ )?not a \w+ person|id forget|never learns?|never stops?|^hopefully|^i hope|^honestly|^no wonder|^i (really )?should|time flies|snowing|raining|^(im|i am) (\w+ )?(hungry|starving|stuffed|cold)
  - ^vielleicht (\w+ )(wir|ich)|irgendwann|frueher (hat|hab|war)\w*|als kind|wenn ich nur|typisch|^hoffentlich|^kein wunder|schneit|regnet|ich hab (\w+ )?hunger|mal (gucken|sehen|schauen)|ich bin (\w+ )?keine? \w+|waere? (\w+ )?schoen
glad:
  - (ha){1,4}h?|hehe|lol|yay|wow|excited|exciting|cant wait|looking forward|giggl\w+|hilarious|funny|cute|proud|delicious|amazing|brilliant|gorgeous|lovely|thrilled|so (good|nice|happy)|loved|smells|nice one|laughing|adorable|fantastic|beautiful|great (day|time|fun)|so much fun|bless
  - hihi|juhu|freue?n?|freut|aufgeregt|lustig|witzig|suess|stolz|lecker|herrlich|toll|wunderbar|so schoen|riecht|endlich|gelacht|lachen|spass|gemuetlich|niedlich|klasse$
weary:
  - ugh+|argh+|sigh|phew|ridiculous|annoying|awful|terrible|nightmare|exhaust\w+|knackered|shattered|tired|fed up|freezing|miserable|chaos|(what a|long) (day|week|mess)|driving me|hate|dreading|the worst|horrible|boring|takes forever|taking (ages|forever)|squabbling|fighting again|is killing me|a (\w+ )?mess|hopeless|useless at
  - boah?|puh|uff|^(oh )?mann?|^oh ?je|nerv(t|en|ig)|furchtbar|schrecklich|aetzend|\w*muede|anstrengend|keine lust|kein(en)? bock|\w*wetter|was fuer ein tag|fix und fertig|schon wieder|langer tag|stress\w*|bloed\w*|mist|ewig|saukalt|eiskalt|geschafft fuer heute|wahnsinnig
