# Regular expressions for each language, without regard to case. WHO stands for one or more people,
# TEXT for a message and LIST for a list's name. `polite` may open any of the forms.
en:
  me: me|myself|my phone
  owner: (?:the )?owner
  article: ""
  joint: and
  polite: (?:(?:hey|ok|okay|oh|and|also|muster|please|just|quickly|(?:can|could|would|will) you),? )*
  closing: (?:,? (?:please|thanks|thank you))?
  lists:
    - '(?:send|text|message) WHO LIST(?: (?:to|on) (?:my|her|his|their) phones?)?'
    - (?:send|text|share|forward) LIST (?:to|with) WHO
  messages:
    - (?:send|leave) WHO a (?:message|note|text)(?:,? (?:saying|that says))?(?:[,:]? TEXT)?
    - (?:(?:send|leave) )?(?:a )?(?:message|note|text) (?:to|for) WHO(?:,? (?:saying|that says))?(?:[,:]? TEXT)?
    - let WHO know(?:[,:]? TEXT)?
    - (?:tell|message|text|notify) WHO(?:[,:]? TEXT)?
    - ask WHO (?=to )TEXT
  # These words open a message, and are no part of it.
  opening: (?:that(?! (?:is|was|will|would|sounds|works)\b)|to)[ ]
  # After a time, they make it a reminder: "tell Anna at 5 that …".
  timed: ",? (?:that|to) "
  remind_me: remind me
  # The group `who` is replaced with the value, which makes it the speaker's own reminder.
  reminders:
    '\bremind (?P<who>WHO)': me
    '\breminder(?P<who> for WHO)': ""
  own_reminder: '\bremind (?:me|us)\b'
  another_request: (?:\band|\bthen|[.;]) (?:then |also )?(?:remind me|set (?:a|an|the) [\w -]*(?:timer|alarm|reminder)|(?:add|put) .+ list|send me|tell WHO)\b
de:
  me: mir|mich|mein handy|mein telefon
  owner: besitzer(?:in)?
  article: (?:(?:der|dem|den|die) )?
  joint: und
  polite: (?:(?:hey|ok|okay|ach|und|muster|bitte),? )*
  closing: (?:,? (?:bitte|danke))?
  lists:
    - '(?:schicke?|sende?|schickst du)(?: bitte| mal| doch)* WHO(?: bitte| mal| doch| noch)* LIST(?: aufs (?:handy|telefon))?'
    - '(?:schicke?|sende?)(?: bitte| mal| doch)* LIST(?: bitte)? (?:an|auf) WHO'
    - '(?:kannst|könntest|würdest) du(?: bitte)? WHO(?: bitte| mal)* LIST(?: aufs (?:handy|telefon))? (?:schicken|senden)'
    - '(?:kannst|könntest|würdest) du(?: bitte| mal)* LIST (?:an|auf) WHO (?:schicken|senden)'
  messages:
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
    '\berinnerung(?P<who> für WHO)': ""
  own_reminder: '\berinnere? (?:mich|uns)\b'
  another_request: (?:\bund|\bdann|[.;]) (?:dann )?(?:erinnere? mich|stelle? .*(?:timer|wecker)|(?:setze?|schreibe?) .+ ?(?:liste|zettel)|schicke? mir|sage? WHO)\b
