---
# How a household speaks of its own things, for `wording.py`. All of it is model-written.
#
# The patterns are regular expressions for whole words of a tagged sentence: lower case, no signs, umlauts as two letters, and
#   PERSON  a first name, or "grandma"          THING   a household noun of `glossary.yaml`, after an article
#   DETAIL  a THING that ends in one of the `details`
#   PROPER  any other capitalised word but the first. In German, these are mostly nouns.
# `<name>` stands for one of the `words`. A question is the household's if it fits `own_first`, or else `own` but not `general`.
# `request` is a later clause that asks or orders. What stands before it is a remark if it fits `telling`. A `fragment` is none.
# `lending` asks who has a thing, and `forgetting` asks Muster to forget one.
# `naming` finds the names of people and pets: its named group, or else its first PROPER. `when_last` asks about the past,
# and `exact` for a detail that no other fact about the person implies.
# `kinds` are the words of a question that its answer need not repeat: "which city".

family: >-
  mum mom mummy mommy dad daddy grandma granny gran nan nana grandpa grandad granddad auntie
  mama mami mutti papa papi vati oma omi opa opi

# Without those that are ordinary words too, such as Will, Mark and June.
first_names: >-
  aaron abigail adam adrian ahmed aisha alex alexander alexandra alfie ali alice alina amelia amelie amir amy andrea andreas andrew
  angela anja anke ann anna anne annika anton antonia archie arthur ava axel ayse barbara bastian beate bella ben benjamin bernd beth
  bettina birgit bob brian brigitte bruno carl carla carlos carmen carol caroline catherine charles charlie charlotte chloe chris
  christian christina christine christoph claire clara claudia connor daniel daniela dave david debbie dennis diana dieter dirk
  dominik dylan edward elena eli elias elif elisa elisabeth elizabeth ella ellen ellie elsa emil emilia emily emma eric erik erika
  erin ethan eva evie fabian fatima felix finn fiona florian franziska fred freddie freya frida frieda fritz gabi gary georg george
  gerd gisela greg greta hanna hannah hannes hans harry heike heinz helen helena helga helmut henrik henry holger horst hugo ian ida
  ines inge ingrid irene isaac isabel isabella isla ivan jack jacob jake jakob james jamie jana jane janet jannik jasmin jason jeff
  jen jennifer jenny jens jess jessica jill jim jo joe joel joerg johann johanna johannes john jon jonah jonas jonathan josef joseph
  josh joshua juergen jule julia julian julie justin jutta kai karen karin karl kate katharina kathrin katie katja katrin kerstin
  kevin kim klara klaus konrad kurt lara lars laura lauren lea leah lena leni leo leon leonie levi lewis liam lilly lily lina linda
  linus lisa liz lotta lotte louis louisa louise luca lucas lucy luis luisa lukas luke luna maja manfred manuel mara marc marcel
  marco marcus maren margaret maria marie marina mario marion markus marlene marta martha martin martina mary mathilda matilda mats
  matt matteo matthew matthias max maya megan mehmet melanie mia michael michaela michelle mike mila milo mira miriam mohammed molly
  monica monika moritz nadia nadine nancy naomi natalie nathan neil nele nick nico nicole niklas nils nina noah nora ole oliver
  olivia omar oscar oskar otto pam patrick paul paula pete peter petra phil philip philipp phoebe pia priya rachel rainer raj ralf
  rebecca renate richard robert ronja rosa rosie ruth ryan sabine sally sam samantha samuel sandra sara sarah scott sean sebastian
  silke simon simone sofia sonja sophia sophie stefan stefanie stephen steve susan susanne sven tanja tara tess theo theresa thomas
  till tilda tim timo tina tobias toby tom tommy toni tony torsten ulrike ursula ute uwe valentin vanessa vera vicky victor vincent
  walter wendy werner william wolfgang yasmin yusuf zara zoe

# A German word that ends in "s" before one of these is a name: "Tjarks Klassenlehrerin".
belongings: >-
  lehrer lehrerin trainer trainerin erzieher erzieherin arzt aerztin geburtstag groesse termin nummer adresse passwort schule kita
  freund freundin training unterricht stundenplan allergie blutgruppe impfung
no_owners: das des was es als aus bis uns ins ans aufs fuers welches dieses jedes eines meines unseres gutes neues sicheres starkes

details: password code pin combination number address passwort kennwort geheimzahl nummer adresse

# After these, a second capitalised word is a surname, even in German.
before_full_names: is was ist war wurde von
# Before those, these ask for a stranger even in lower case: "who is tom hanks".
asking_who: who old tall wer alt gross

languages:
  en:
    words:
      wh: what|when|where|who|whose|which|why|how
      be: is|are|was|were|am|isnt|arent
      aux: <be>|do|does|did|has|have|had|can|could|will|would|should|must|may|shall|doesnt|dont|didnt|cant
      we: i|we
      our: my|our
      greeting: hey|hi|hello|morning|good morning|ok|okay|oh|so|and|but|also|um|well|sorry|please|muster|quick question|by the way|btw
      kin: >-
        son|daughter|kids?|children|boys?|girls?|twins|baby|wife|husband|partner|mother|father|parents|brother|sister|grandmother|grandfather|
        grandson|granddaughter|aunt|uncle|niece|nephew|cousin|neighbou?rs?|boss|friend
      pet: dog|puppy|cat|kitten|rabbit|hamster|guinea pig|horse|pony|budgie|tortoise
      name: (?!(<aux>|<wh>|<greeting>|the|an?|in|at|to|who|that|still|always|never|really|just|only|now|often|usually|\w+s|\w+ed)\b)[a-z]+|PROPER
      someone: PERSON|<our> <kin>|the (kids|children|twins|neighbou?rs)|(aunt|uncle|mr|mrs|ms|dr) \w+
      stranger: (?!(<we>|you|he|she|it|they|one|anyone|someone|people|children|women|men|that|this|there|a|an|the)\b)\w*[^\Ws]
      detail: >-
        birthday|anniversary|appointment|size|number|address|password|code|pin|allerg\w+|teacher|doctor|dentist|lessons?|class|practice|party|
        school|medicine|medication|dose|bedtime|blood type|homework|flight
      world: >-
        \w*(ocean|sea|river|lake|desert|mountains?|island|tower|canal|canyon|falls|pole|equator|museum|capital|border|sun|moon|planet|pyramids|
        sahara|amazon|nile|alps|liver|heart|spleen|appendix|pancreas|kidneys?|thyroid|button|setting|option|menu)
      soon: today|tonight|tomorrow|yesterday|(this|next|last) (week|weekend|month|morning|afternoon|evening|night)|(on )?\w+day
    spellings: {whats: what is, wheres: where is, whens: when is, whos: who is, hows: how is, im: i am, ive: i have}
    about: tell me about
    articles: the|my|our
    opening: (<greeting> )*
    # Before an indirect question.
    asking: >-
      ((can|could) you )?(tell|remind) me (again )?(?=<wh>|if|whether|about|<our>|PERSON)|(do you|does anyone) (know|remember) |any idea |
      i (wonder|forgot|forget|cant remember|dont remember|need to know) (?=<wh>|if|whether)
    question: (<wh>|<aux>|(at|on|in|for|since|until|by) (what|which|when))
    order: >-
      write|draft|make|give|tell|show|list|name|explain|describe|translate|summari[sz]e|suggest|recommend|help|imagine|pretend|suppose|say|sing|
      fix|correct|rewrite|compose|create|find|search|look|check|calculate|convert|count|add|put|set|remind|remember|forget|note|cancel|delete|
      remove|clear|stop|start|restart|turn|switch|play|send|call|book|order|buy|read|open|close|install|update|run|undo|push|move|shift|tick|ask|let|lets|thanks?|if|
      take|cross|drop|skip|pause|resume
    third_person: he|she|his|her|him
    third_thing: it|its|they|their|them
    subject: <someone>
    telling: <someone>|<our> \w+|the (THING|DETAIL)|\w+ (is allergic|cant (have|eat)|lives in)
    exact: called|name|(phone|mobile) number|birthday|address|blood (type|group)|how old|last
    when_last: ^when (was|were|did) .*last|^when was the last time
    kinds: (?<=which )(city|town|country|street|place|day|date|month|food)|(?<=what )(city|town|country|street|day|date|month|food)|again
    lending: (who|(does|did|has) (any|some)(one|body))( still| ever)? (have|has( got)?|got|borrow(ed)?) (<our>|the) THING
    forgetting:
      - (^(<greeting> )*|(you (can|may|could|should)|(can|could|would|will) you|you to|please|feel free to) (\w+ )?(?<!not )(?<!never )(?<!dont ))forget
      - (so|and|then|just) forget (about|where|what|who|when|that|it|the|<our>|PERSON)
      - (no need to|you dont (need|have) to|you neednt) remember|stop remembering
      - ^(<greeting> |(can|could) you |you can )*(delete|erase|remove|wipe|drop) .*(your (memory|notes)|what i (said|told you))
    fragment: (and|also) (on|at|for|in|to|every)
    request: >-
      (so |and |please )*((?!which|who)<wh>( \w+){0,2} <aux>|<aux> (<we>|you|he|she|it|there)|whats|
      (add|put|set|remind|move|push|cancel|delete|remove|tick|cross|take|skip|wake|stop|start|make|tell|give|show) (me|us|it|that|them|a|an|the|<our>|PERSON)|
      (add|put) .* (on|to))
    continuing: and|what about|how about|and what about
    naming:
      - (called|named) PROPER
      - PROPER (is allergic|likes|loves|hates|cant (have|eat)|s( \w+)? <detail>)
      - (size( \w+)? (is|does)|does) PROPER( (like|hate|eat|wear|take)|$)
      - <our> (\w+ )?(<kin>|<pet>|THING) (?P<proper>PROPER)
      - <our> (<kin>|<pet>|THING) (?P<name><name>) (<aux>|\w+s)
    own_first:
      - <wh>( \w+){0,3} did <we>(?! do wrong)
      - ^(do|have) you (still (have|got|know|remember)|(have|got) (<our>|PERSON|the (THING|DETAIL)))
      - ^(what (\w+ )?)?(did|have|do) you (\w+ )?(stored?|saved|noted?|forget|forgotten) (<our>|PERSON|the|about)
      - ^(did|have|had) <we>(?! to)
      - ^(does|did|has|is|who)( \w+){0,3} (have|has|got|borrow\w*|take|taken|took|return\w*) (<our>|the THING$)
      - ^<aux> <someone>
      - ^(?!why|how (do|can|should|could|to))<wh>( \w+){0,3} (?!should|could|would)<aux> <someone>
      - ^why <aux> PERSON
      - ^what did the (vet|doctor|dentist|teacher|school|plumber|garage|coach|THING) (say|want)|^where does (?!santa)<stranger> (live|work)( again| now)?$
      - ^when (was|did) \w+ last (\w+ ){0,3}(vaccinated|wormed|fed|jabs?|vet|dentist|doctor)
    general:
      - ^(why|how come|what if|what happens|what would)
      - how (do|can|could|should|would) (<we>|you|one)|how to
      - should|shall|could <we>|(what|where|which \w+) can <we>(?! find)|do <we> need (a|an|to)
      - (a|some|any) (good|nice|cheap|quick|healthy|easy|fun)|best|ideal|recommend\w*|suggest\w*|ideas?|tips?|advice
      - is (it|that|this) (normal|safe|ok|okay|bad|good|possible|true|worth|dangerous|legal|healthy)
      - ^(can|could|would|will|are|do) you(?! (know|remember))
      - ^who (painted|wrote|won|built|composed|directed|sang|sings|designed)|invented|discovered|founded|means?|stand for|difference|(how|what) (does|do) .* (work|do)$|made of|used for|in the world|backups?|backed up
      - ^(can|may) <we>|^(can|may) (<our>|the) (THING|\w+) (eat|have|drink|go)
    own:
      - (^|(<aux>|<wh>|about|in|on|if|whether) )<our>
      - PERSON s|(about|if|whether|<wh>|for|with|is) PERSON
      - ^(\w+ ){0,3}(is|are|will|does|do|has|have|can) .*PERSON
      - ^<stranger> s <detail>|(<be>|<wh>) <stranger> s( \w+)? <detail>
      - ^(can|may) <stranger> (have|eat|drink)
      - ^(is|isnt) <stranger> (allergic|vegetarian|vegan|coming|home|at home|free|ill|sick)
      - ^((what|which)( \w+){0,2} )?does PROPER (like|hate|eat|wear|take)
      - PROPER (\w+ ){0,2}(come|coming|arrive|arriving|visit|visiting|get back|pick up|finish school)(?! from)
      - <we> (\w+ )?(put|left|leave|keep|kept|park|parked|hid|lent|owe|live|paid|spend|spent|bought|booked|said|told|promised)
      - (do|does) <we> (still )?(have|own)(?! to)|<we> (have )?got|when (do|must|will) <we> (have|need|fly|leave|meet|see|work|pay|go|move)
      - (am|are|was|were) <we>|(where|when|who|what) <we> (am|are|have)
      - ^(where|when|who|whose|what (time|day|date)|which (day|\w+ (is|goes)))( \w+){0,4} the THING(?! (of|in PROPER))
      - what is (in|on|inside|left in|under) the THING|(any|anything|much|many|there|left)( \w+){0,3} in the THING
      - what (is|was) the DETAIL(?! (of|for) (PROPER|[a-z]+$))|DETAIL (for|of|to|at) the THING
      - ^the (THING|DETAIL) (for|to) (<our>|PERSON|the THING)
      - the THING s \w+|how much (is|was) the THING
      - ^(<be>|did|has|have) the THING (\w+ )?(locked|open|closed|on|off|out|come|coming|came|been|fed|due|paid|done|arrived?|empty|full)
      - ^where (is|are) the (?!(\w+ )?<world>)[a-z]+( [a-z]+)?( again)?$
      - ^(what|who|anything|is anything|is anyone) .*(for (dinner|lunch|supper)|(on|planned|happening|due|coming|visiting) <soon>)

  de:
    words:
      wh: was|wann|wo|wohin|woher|wer|wen|wem|wessen|welche[rsnm]?|warum|wieso|weshalb|wie|wieviel|wogegen|worauf
      be: ist|sind|war|waren|bin
      aux: >-
        <be>|hat|habe|hab|haben|hatte|hatten|darf|duerfen|kann|koennen|kannst|muss|muessen|soll|sollte|sollen|wird|werden|wurde|will|mag|moegen|
        isst|trinkt|vertraegt|kommt|kommen|geht|gehen|braucht|brauchen|nimmt|traegt|heisst|wohnt|arbeitet|faehrt|gibt|liegt|steht|holt|spielt
      we: ich|wir
      our: (mein|unser)(e[rsnm]?)?
      the: der|die|das|den|dem
      greeting: hey|hi|hallo|morgen|guten morgen|ok|okay|ach|also|und|aber|sag mal|bitte|muster|kurze frage|uebrigens
      filler: eigentlich|denn|nochmal|noch|mal|jetzt|heute|morgen|wieder|gleich|bloss|schon
      kin: sohn|tochter|kind|kinder|baby|frau|mann|mutter|vater|eltern|bruder|schwester|enkel|enkelin|nichte|neffe|nachbarn?|nachbarin|chef|chefin
      pet: hund|huendin|katze|kater|hase|kaninchen|hamster|meerschweinchen|pferd|pony
      name: (?!(<aux>|<wh>|<the>|<filler>|und|in|im|aus|von|nicht|nie|immer|\w+t)\b)[a-z]+|PROPER
      someone: (<the> )?PERSON|<our> <kin>|die (kinder|nachbarn)|(tante|onkel|herr|frau|dr) \w+
      soon: heute|morgen|uebermorgen|gestern|(diese|naechste|letzte) woche|am wochenende|(am )?\w+tag|(am )?mittwoch
    spellings: {gibts: gibt es}
    about: erzähl mir von
    articles: der|die|das|den|dem|des|im|vom|zum|zur|beim|<our>
    opening: (<greeting> )*
    asking: >-
      (sag mir|kannst du mir sagen|erzaehl mir) (\w+ )?(?=<wh>|ob|von|ueber|<our>)|weisst du (noch )?|hast du eine ahnung |
      ich (frage mich|habe vergessen|hab vergessen|weiss nicht mehr) (?=<wh>|ob)
    question: (<wh>|<aux>|(hast|kennst) du|(um|an|in|am|seit|bis|ab|fuer|gegen) <wh>)
    order: >-
      (schreib|mach|gib|sag|erzaehl|zeig|nenn|erklaer|beschreib|uebersetz|fass|schlag|empfiehl|hilf|stell|denk|korrigier|such|pruef|rechne|setz|
      fueg|erinner|merk|vergiss|notier|loesch|entfern|stopp|start|schalt|spiel|schick|ruf|buch|bestell|kauf|lies|oeffne|installier|aktualisier|
      nimm|hak|pausier|schieb|verschieb|streich|frag|lass|weck|dank|angenommen|wenn|tu)e?
    third_thing: es
    subject: <someone>
    telling: <someone>|<our> \w+|<the> (THING|DETAIL)|\w+ (vertraegt|wohnt in)
    exact: heisst|geburtstag|wie alt|zuletzt|letzte mal
    when_last: ^wann .*(zuletzt|letzte mal|letztes mal)
    kinds: (?<=welcher )(stadt|strasse)|(?<=welchem )(land|ort|tag|monat)|nochmal|eigentlich
    lending: (wer hat|hat (noch )?(jemand|wer|irgendwer)) (<filler> )*<our> THING
    forgetting:
      - vergiss(?! .*(nicht|nie|niemals))
      - ((kannst|koenntest|darfst) du|du (kannst|darfst)) (\w+ )*(?<!nicht )(?<!nie )vergessen
      - dir (\w+ )*nicht mehr (zu )?merken|aus deinem gedaechtnis
    fragment: und (am|um|an|ans|fuer|jeden)
    request: >-
      (also |und |bitte )*(<wh>( \w+){0,2} <aux> \w+|<aux> (<we>|du)|
      (setz|schreib|stell|erinner|weck|loesch|streich|verschieb|pack|mach|nimm|hak|sag|zeig|trag)e?)
    third_person: er|sie|ihn|ihm|ihr|seine?[nmr]?|ihre[nmr]?
    continuing: und|was ist mit|und was ist mit|wie ist es mit
    naming:
      - heisst PROPER
      - PROPER (ist allergisch|vertraegt|mag|hasst)
      - <our> (<kin>|<pet>|THING) (?P<name><name>) (<aux>|\w+t)
      - \w*groesse (hat|traegt|braucht) (<filler> )*PROPER
    own_first:
      - (hab|habe|haben|hatte|hatten) <we>(?! .*falsch gemacht)
      - ^(hast|kennst) du (<filler> )*(<our>|PERSON|<the> (THING|DETAIL))
      - ^(was )?hast du .*(gespeichert|notiert|gemerkt|vergessen)$
      - ^(?!soll)<aux> (<filler> )*<someone>
      - ^(?!warum|wieso|weshalb)(\w+ )?<wh>( \w+){0,2} (?!soll)<aux> (<filler> )*<someone>
      - ^(warum|wieso|weshalb) \w+ PERSON
      - ^wann \w+ \w+ (<filler> )*(zuletzt|das letzte mal) (\w+ )?(geimpft|entwurmt|gefuettert|beim)
      - ^was hat <the> (THING|\w*(arzt|aerztin|lehrer|lehrerin)) .*gesagt$|^wo (wohnt|arbeitet) (<filler> )*(?!man)\w+( <filler>)*$
      - ^was war (das|es) (<filler> )+(was|wo|wie|wer)
    general:
      - ^(warum|wieso|weshalb|was waere|was passiert)
      - man|soll|sollte|sollen|sollten|koennte|koennten|^wie (?!viel|alt|heiss|lautet|ist|war|oft|lange)\w+ <we>
      - ^(was|wo|wie \w+) (kann|koennen|koche|kochen|schenke|mache|machen) <we>(?! .*finden)|^(kann|darf|koennen|duerfen) <we>
      - (ein|eine|einen) (gute|schoene|schnelle|gesunde|einfache)[rsn]?|besten?|ideale?|empfiehlst|empfehlen|tipps?|ideen?
      - ist (es|das) (normal|sicher|ok|okay|schlimm|gut|moeglich|wahr|gefaehrlich|erlaubt|gesund)
      - ^(kannst|koenntest|wuerdest|bist) du
      - erfunden|entdeckt|gegruendet|^wer hat .*(geschrieben|gewonnen|gemalt|komponiert|gespielt)|backups?|gesichert|bedeutet|unterschied|funktioniert|der welt
      - ^(darf|kann) (<our>|<the>) .*(fressen|essen|trinken)
    own:
      - (^|(<aux>|<wh>|<filler>|lautet|ich|in|auf|von|ueber|ob) )<our>
      - ^(\w+ ){0,3}(<be>|hat|haben|holt|bringt|faehrt|kommt|passt|kann|muss|gibt) .*PERSON
      - PERSON s|(von|ueber|ob|<wh>|fuer|mit|bei) PERSON
      - ^(darf|vertraegt|mag) PROPER \w+|^ist PROPER (\w+ ){0,2}allergisch|hat PROPER geburtstag|^wann kommt PROPER$
      - (bin|sind|war|waren) <we>|wann (muss|muessen|fliege|fliegen|fahre|fahren|treffe|treffen|arbeite) <we>
      - <we> .*(hingelegt|hingestellt|gelassen|geparkt|versteckt|geliehen|gesagt|erzaehlt|versprochen|aufbewahren?)|(bewahre|bewahren|wohne|wohnen|schulde) <we>
      - ^(wo|wann|wer|wem|um wie ?viel|an welchem|welche\w*)( \w+){0,4} (<the>|zum|zur|beim) THING(?! (von|des|der|in) PROPER)
      - ^(was|wie viele?|ist|sind|gibt es)( \w+){0,4} (im|in der|in dem) THING
      - ^(wie|was) (ist|lautet|war) (<filler> )*<the> DETAIL(?! (von|fuer) PROPER)|DETAIL (vom|von der|fuer <the>|des|der|zum|zur) THING
      - ^(ist|sind|wurde|hat|war) <the> THING (<filler> )*(abgeschlossen|offen|zu|an|aus|da|draussen|gekommen|bezahlt|faellig|leer|voll)
      - ^(was|wer|steht|liegt) .*<soon> .*(an|vor|los|zu essen|geplant|zu besuch)$
