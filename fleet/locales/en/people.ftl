people-not-the-fleet = Only the owner can ask about the computers. I can help you with lists, reminders, messages and your day.
people-not-the-memory = Only the owner can change or search my notes. Just tell me a fact, such as “my locker code is 12”, and ask for it later.
people-route-denied = The key { $name } has the role household, which has only the chat, the lists, the reminders and the day.
people-route-denied-remedy = Ask the owner to do it, or for a key with another role.
people-conversation-denied = This conversation belongs to a person of the household.
people-conversation-denied-remedy = Choose another conversation.
people-help =
    You can say, for example:
    - put milk on the shopping list
    - send me the shopping list
    - remind me tomorrow at 8 am to call the dentist
    - tell the owner I'm on my way
    - what's on today?

## Reminders and messages for a person. In these, $name has its preposition.

people-from = { $is_owner ->
        [1] from the owner
       *[0] from { $name }
    }
people-for = { $is_owner ->
        [1] for the owner
       *[0] for { $name }
    }
people-to = { $is_owner ->
        [1] to the owner
       *[0] to { $name }
    }
people-room = from the room “{ $room }”
people-message = Message { $name }: “{ $text }”
people-conjunctions = that
people-message-rings = Message { $name }: “{ $text }”.
people-clause-rings = Message { $name }: “{ $text }”.
people-reminder-rings = { $named ->
        [1] Reminder { $name }: “{ $text }”.
       *[0] This is a reminder { $name }.
    }
people-sent = Sent { $name }: { $what }. It is on their page, and on its way to their phone.
people-sent-to-page = Sent { $name }: { $what }. It waits on their page; I cannot reach their phone.
people-list = the { $list }, with { $count ->
        [one] 1 item
       *[other] { $count } items
    }
people-own-sent = On its way to your phone: { $what }.
people-own-failed = Your notification service did not accept it. Here is { $what }:
people-own-no-address = I cannot reach your phone yet. The owner can connect it under Settings → Keys. Here is { $what }:
people-own-no-service = I cannot reach your phone yet. Connect it under Settings → Notifications. Here is { $what }:
people-rings-for = A reminder or message { $name } is waiting on the page.
people-phone-failed = A reminder or message { $name } has not reached the phone. It is on the page, and I keep trying for a day.
people-phone-failed-owner = A notification { $name } has not reached the phone. If that happens again, connect the phone anew under Settings → Keys.
people-no-messages = No message is waiting for you.
people-list-empty = Nothing is open on the { $list }, so I have sent nothing.
people-list-too-long = The { $list } is too long to send. It is on the page, under Lists.
people-too-long = I have sent nothing: a message can have at most { $most } characters.
people-unclear = I have sent and set nothing. Say one request at a time, for people whom the owner has invited: “tell NAME that dinner is ready”, or “remind NAME at 5 to feed the cat”.
people-unknown = I cannot reach { $name }.
people-unknown-remedy = The owner can invite a person under Settings → Keys.
people-tainted = I have sent nothing, because this request may come from a file or a machine.
people-tainted-remedy = Say it yourself, in a message of its own.

## Notification addresses

people-test-message = Reminders and messages for you will arrive here.
people-no-household-key = The key { $name } is neither a household key nor an operator’s named key.
people-no-household-key-remedy = The owner gets Muster's own notifications: see Settings → Notifications.
people-address-failed = { $address } did not accept a test message, so nothing was saved.
people-address-failed-remedy = Check the address, and that Muster's computer can reach the service.
operation-change-phone = Change the notification address of { $name }
people-plan-phone = A new address is saved once it has accepted a test message. Without one, reminders and messages appear only on that person’s page.
