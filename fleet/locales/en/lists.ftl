# The household's lists.
lists-name-shopping = shopping list
lists-name-todo = to-do list
lists-name-other = { $name } list

lists-add = Added { $items } to the { $list }.
lists-add-needless = The { $list } already has { $items }.
lists-tick = Ticked off { $items } on the { $list }.
lists-tick-needless = Already ticked off on the { $list }: { $items }.
lists-untick = Put { $items } back on the { $list }.
lists-untick-needless = Still open on the { $list }: { $items }.
lists-remove = Removed { $items } from the { $list }.
lists-replace = Replaced “{ $old }” with { $items } on the { $list }.
lists-missing = I did not find { $items } on the { $list }.
lists-rivals = The { $list } has { $items }. I left them as they are: say it again with the whole name.
lists-found = On the { $list }: { $items }.
lists-contents = On the { $list }:
lists-all-ticked = Everything on the { $list } is ticked off.
lists-none-ticked = Nothing on the { $list } is ticked off.
lists-empty = The { $list } is empty.
lists-overview = { $count ->
    [0] There is no list yet. Say “put milk on the shopping list”.
   *[other] Your lists:
  }
lists-item-ticked = { $item } (ticked off)
lists-items-on = { $items } on the { $list }
lists-line = { $list }: { $count } open

lists-clear-which = Nothing was removed. To empty the { $list }, say “clear the { $list }”.
lists-no-items = No item was named, so nothing was changed.
lists-no-items-remedy = Say, for example, “put milk on the shopping list”.
lists-unclear-item = No list was changed: I cannot tell which item “{ $words }” means.
lists-unclear-item-remedy = Name each item. If one is really called that, put it in quotes.
lists-unclear-name = No list was changed: I cannot tell which list “{ $name }” means.
lists-unclear-name-remedy = Name it, such as “the shopping list”.
lists-replace-one = No list was changed: I replace one item at a time.
lists-long-item = Nothing was added: an item has at most { $most } characters.
lists-long-item-remedy = Shorten it, or separate several items with commas.
lists-long-name = Nothing was added: a list's name has at most { $most } characters.
lists-long-name-remedy = Choose a shorter name.
lists-full = Nothing was added: a list holds at most { $most } open items.
lists-full-remedy = Tick off or remove some, or start another list.
lists-too-many = Nothing was added: there can be at most { $most } lists.
lists-too-many-remedy = Clear a list that you no longer need.
lists-item-gone = This item is no longer on the list.
lists-item-gone-remedy = Somebody may just have removed it. Add it again if you need it.
lists-tainted = No list was changed, because this turn has read text that others wrote.
lists-tainted-remedy = Say it yourself: “put … on the shopping list”.

# Words that Muster recognises. Those of all languages count.
lists-words-nouns = list
# These also end a compound.
lists-words-endings = checklist, wishlist, shoppinglist
# Other names of the two lists that are the same in every language, without spaces.
lists-words-shopping = shopping, grocery, groceries, groceryshopping, foodshopping, shoppinglist
lists-words-todo = todo, todos, task, tasks
# These name a list even without an article.
lists-words-common = packing, wish, christmas, gift, reading
lists-words-definite = the, my, our
lists-words-indefinite = a, an, new
lists-words-articles = the, some
lists-words-joints = and also, and, &, as well as
lists-words-pairs = mac and cheese, macaroni and cheese, fish and chips, half and half, salt and vinegar, sweet and sour, cheese and onion, gin and tonic, ben and jerry's, ben & jerry's, head and shoulders, head & shoulders, m & m's
lists-words-plurals = s, es
lists-words-vague = it, that, this, them, these, those, something, anything, everything, all, both, of, some, one, the, items, things, ingredients, what, me, last, first, rest, back, item, thing, stuff, ones, other, others, same
# These alone are neither an item nor a list's name.
lists-words-noise = a, an, my, our, out, off, on, in, to, up, down, for, from, with, and, or, there, here, too, also, more, again, now, please, yes, ok, okay, thanks, got, need, is, are, list, above, two, three
# These begin another request, or an exception.
lists-words-openings = remind, except, but, instead, then, unless
# No item begins with a question word or a word for unnamed things, or contains a word that makes it a clause.
lists-words-questions = no, what, which, how, why, whatever, who, when, should, does, did, if, maybe, ingredients, everything, duplicates
lists-words-clauses = not, nothing, don, dont, never, i, we, you
# A list with such a word in its name is not the household's.
lists-words-foreign = machine, machines, computer, computers, pc, node, nodes, host, hosts, server, servers, cluster, package, packages, program, software, service, services, process, job, jobs, app, application, run, runs, user, users, account, group, sudoers, update, updates, backup, backups, model, models, port, disk, file, key, source, sources, approval, warning, alert, schedule, timer, reminder, reminders, memory, command, allow, block, deny, python, linked, mailing, following, above, previous, whole, full, same, of, to, on, in, from, for, and, the, my
