## What Muster says in place of a model's claim of an action. Each example must match a template.

claim-list = I have not changed any list. Say, for example, “add milk to the shopping list”.
claim-reminder = I have not set or changed any timer or reminder. Say, for example, “remind me in 10 minutes to check the oven”.
claim-memory = I have not stored or changed any memory. Say, for example, “remember that the key is in the shed”.
claim-errand = I have not done that: I cannot send, book, order or switch anything. I can remind you. Say, for example, “remind me tomorrow at 9 am to call Anna”.
claim-other = I have not stored or changed anything. Say “help” to see what I can do.
