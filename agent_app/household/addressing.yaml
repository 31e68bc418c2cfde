# Regular expressions for each language, without regard to case. WHO stands for one or more people,
# TEXT for a message and LIST for a list's name. `polite` may open any of the forms.
en:
  me: me|myself|my phone
  owner: (?:the )?owner
  everyone: everyone|everybody|the family|the others
  article: ""
  joint: and
  polite: (?:(?:hey|ok|okay|oh|and|also|muster|please|just|quickly|(?:can|could|would|will) you),? )*
  closing: (?:,? (?:please|thanks|thank you))?
  lists:
    - '(?:send|text|message) WHO LIST(?: (?:to|on) (?:my|her|his|their) phones?)?'
    - (?:send|text|share|forward) LIST (?:to|with) WHO
  # What was just sent, or the list that was just spoken of.
  again:
    - (?:send|text|forward|say) (?:it|that|this|the same) to WHO(?:,? (?:too|as well))?
    - '(?:tell|send|text|message) WHO (?:(?:it|that|this|the same(?: thing)?)(?:,? (?:too|as well))?|too|as well)'
    - let WHO know,? (?:too|as well)
  inbox:
    - (?:(?:are there|is there|do I have|have I got) )?(?:any|a) (?:new )?messages? for me
    - (?:do I have|have I got) (?:any|a) (?:new )?messages?
    - '(?:read|show|check)(?: me)? my messages'
  messages:
    - (?:send|leave) WHO a (?:message|note|text)(?:,? (?:saying|that says))?(?:[,:]? TEXT)?
    - (?:(?:send|leave) )?(?:a )?(?:message|note|text) (?:to|for) WHO(?:,? (?:saying|that says))?(?:[,:]? TEXT)?
    - let WHO know(?:[,:]? TEXT)?
    - (?:tell|message|text|notify) WHO(?:[,:]? TEXT)?
    - ask WHO (?=(?:to|if|whether|when|where|what) )TEXT
  # These words open a message, and are no part of it.
  opening: (?:that(?! (?:is|was|will|would|sounds|works)\b)|to)[ ]
  # After a time, they make it a reminder: "tell Anna at 5 that …".
  timed: ",? (?:that|to) "
  remind_me: remind me
  # The group `who` is replaced with the value, which makes it the speaker's own reminder.
  reminders:
    '\bremind (?P<who>WHO)': me
    '\bwake (?P<who>WHO)': me
    '\breminder(?P<who> for WHO)': ""
  own_reminder: '\b(?:remind|wake) (?:me|us)\b'
  another_request: (?:\band|\bthen|[.;]) (?:then |also )?(?:(?:remind|tell) WHO|remind (?:her|him|them)|set (?:a|an|the) [\w -]*(?:timer|alarm|reminder)|(?:add|put) .+ list|send me)\b
de:
  me: mir|mich|mein handy|mein telefon
  owner: besitzer(?:in)?
  # Not that of "alle zwei Stunden".
  everyone: 'allen|familie|anderen(?=[,:])|alle(?= (?:um|an|ans|am|daran|heute|morgen)\b|[,:]|$)'
  article: (?:(?:der|dem|den|die) )?
  joint: und
  polite: (?:(?:hey|ok|okay|ach|und|muster|bitte),? )*
  closing: (?:,? (?:bitte|danke))?
  lists:
    - '(?:schicke?|sende?|schickst du)(?: bitte| mal| doch)* WHO(?: bitte| mal| doch| noch)* LIST(?: aufs (?:handy|telefon))?'
    - '(?:schicke?|sende?)(?: bitte| mal| doch)* LIST(?: bitte)? (?:an|auf) WHO'
    - '(?:kannst|könntest|würdest) du(?: bitte)? WHO(?: bitte| mal)* LIST(?: aufs (?:handy|telefon))? (?:schicken|senden)'
    - '(?:kannst|könntest|würdest) du(?: bitte| mal)* LIST (?:an|auf) WHO (?:schicken|senden)'
  again:
    - '(?:schicke?|sende?|sage?) (?:sie|die|das|es|ihn)(?: bitte| mal| auch| noch)* (?:an |auf )?WHO(?: bitte| mal| auch| noch)*(?: aufs (?:handy|telefon))?'
    - '(?:schicke?|sende?|sage?)(?: auch)? WHO (?:(?:sie|die|das|es|dasselbe)(?: bitte| mal| auch| noch)*|auch(?: noch)?(?: bescheid)?)(?: aufs (?:handy|telefon))?'
  inbox:
    - '(?:habe? ich|gibt es|gibts)(?: neue| eine)? nachricht(?:en)? für mich'
    - 'habe? ich(?: neue| eine)? nachricht(?:en)?'
    - '(?:lies|zeige?)(?: mir)? meine nachrichten(?: vor)?'
  messages:
    - 'frage?(?: bitte| mal)* WHO(?: bitte| mal)*,? (?=(?:ob|wann|wo|was) )TEXT'
    - '(?:schicke?|sende?|schreibe?)(?: bitte| mal)* WHO(?: bitte| mal)* eine nachricht(?:[,:]? TEXT)?'
    - (?:(?:schicke?|sende?|schreibe?) )?(?:eine )?nachricht (?:an|für) WHO(?:[,:]? TEXT)?
    - '(?:kannst|könntest|würdest) du(?: bitte)? WHO(?: bitte| mal)* (?:bescheid )?(?:sagen|geben|ausrichten|schreiben)(?:[,:]? TEXT)?'
    - '(?:sage?|sagst du)(?: bitte| mal| doch)* WHO(?: bitte| mal| doch)*(?: bescheid)?(?:[,:]? TEXT)?'
    - 'gib(?: bitte)? WHO(?: bitte| mal)* bescheid(?:[,:]? TEXT)?'
    - 'richte?(?: bitte)? WHO(?: bitte)? aus(?:[,:]? TEXT)?'
    - 'schreibe?(?: bitte)? WHO(?: bitte)?(?:[,:] | (?=dass ))TEXT'
  opening: (?!)
  timed: '(?: bescheid)?(?:, | dass )'
  remind_me: erinnere mich
  reminders:
    '\berinner(?:e|st du)?(?: bitte| mal| doch)* (?P<who>WHO)': mich
    '\b(?:kannst|könntest|würdest) du(?: bitte)? (?P<who>WHO)(?=.* erinnern\b)': mich
    '\bwecke?(?: bitte| mal)* (?P<who>WHO)': mich
    '\berinnerung(?P<who> für WHO)': ""
  own_reminder: '\b(?:erinnere?|wecke?) (?:mich|uns)\b'
  another_request: (?:\bund|\bdann|[.;]) (?:dann )?(?:(?:erinnere?|sage?) WHO|erinnere? (?:sie|ihn)|stelle? .*(?:timer|wecker)|(?:setze?|schreibe?) .+ ?(?:liste|zettel)|schicke? mir)\b
