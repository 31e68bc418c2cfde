### The page's view of the drawer.

page-nav_letters = Letters
page-letters-add = Add letters
page-letters-search = Search the letters
page-no-letters = No letters yet
page-letters-help = Add bills, contracts and letters as PDF, photo, Word file or e-mail. Then ask in the chat: “how much is the gas bill?”
page-letter-attached = { $name } is attached to this conversation.
page-letter-keep = Keep it under Letters
page-letter-reading = Reading { $name } …
page-letter-kept = { $name } is kept.
page-letter-known = That file is already kept, as { $name }.
page-letter-pages = { $count } pages
page-letter-pages_one = 1 page
page-letter-since = kept { $when }
page-letter-page = Page { $page }
page-letter-recognised = This was read from a picture, so check the figures in the original.
page-letter-download = Download the original
page-letter-remove-sure = Delete for good?
page-letter-removed = { $name } is deleted.
page-action_keep_letter = Keep a letter
page-action_search_drawer = Search the letters
page-action_remove_letter = Delete a letter
