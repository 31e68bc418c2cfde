### The drawer of kept letters.

drawer-kept = { $name } is in the drawer. You can ask about it in any conversation.
drawer-known = That file is already in the drawer, as { $name }.
drawer-remove = Delete { $name } from the drawer
drawer-removed = { $name } is deleted from the drawer.
drawer-nothing-attached = No file is attached to this conversation.
drawer-nothing-attached-remedy = Attach one with the button beside the chat's text field, or add it under Letters.
drawer-tainted = I keep a file only when you ask for it yourself.
drawer-tainted-remedy = Say “keep this letter”.
drawer-not-in-rooms = Letters are private, so I do not read them in a room.
drawer-full = The drawer is full: it holds { $count } letters.
drawer-full-remedy = Remove some under Letters.
drawer-unknown = There is no such letter in the drawer.
drawer-unknown-remedy = You can see all of them under Letters.
drawer-lost = The file of { $name } is missing or damaged. Only its text is left.
drawer-lost-remedy = Add the file again, or restore it from a backup.
drawer-listing = { $count ->
        [0] The drawer is empty. Attach a file, and say “keep this letter”.
        [one] The drawer has one letter:
       *[other] The drawer has { $count } letters. The last { $shown } that you kept:
    }

## Answers.

drawer-source = { $name }, page { $page }
drawer-recognised = This was read from a picture, so check the figures in the original.
drawer-not-found = I have found nothing about that in the drawer.
drawer-no-value = I have found no answer to that. This comes closest:
drawer-missing = I have found no letter about that with “{ $thing }” in it. This comes closest:
drawer-no-sum = I have not found a separate amount for each of them, so I have added nothing up.
drawer-sum = These { $count } amounts add up to { $total }:
drawer-too-many = That is more than { $count } amounts.
drawer-too-many-remedy = Ask for fewer, such as those of one year.
drawer-how-much = how much { $thing }
drawer-no-deadline = I have found no date in { $name } that is still to come. Tell me when to remind you.
drawer-reminder = { $name }, due { $day }
drawer-invented = The language model gave a figure that is not in the file, so here is the text itself.
