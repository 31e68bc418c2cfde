people-not-the-fleet = Only the owner can ask about the computers. I can help you with lists, reminders, messages and your day.
people-route-denied = The key { $name } has the role household, which has only the chat, the lists, the reminders and the day.
people-route-denied-remedy = Ask the owner to do it, or for a key with another role.
people-conversation-denied = This conversation belongs to a person of the household.
people-conversation-denied-remedy = Choose another conversation.
people-help =
    You can say, for example:
    - put milk on the shopping list
    - send me the shopping list
    - remind me tomorrow at 8 to call the dentist
    - tell the owner I'm on my way
    - what's on today?
