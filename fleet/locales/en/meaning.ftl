meaning-choose =
    { $count ->
        [one] Do you mean this? Say yes or no.
       *[other] Which do you mean? Say its number, or no.
    }
meaning-several =
    { $count ->
        [0] That is more than one request, so I did nothing yet. Please say them one at a time.
       *[other] That is more than one request, so I did nothing yet. Pick one, then ask for the rest.
    }
meaning-no-request =
    { $count ->
        [0] I did not take that as a request, so I changed nothing.
       *[other] I did not take that as a request, so I changed nothing. I can do this instead:
    }
meaning-partial = I changed nothing, because I cannot apply this part: { $words }. Say it again without it, or with exact machines and times.
meaning-ignored = I ignored { $words }.
meaning-all-machines = all machines
meaning-except = { $machines } except { $excluded }
meaning-reply-chat = All is well with me, and I am ready. Ask me about your computers whenever you like.
meaning-reply-create_key = A key's secret must not stay in a conversation. Create the key in the page's settings, or with `./muster key`.
meaning-reply-transfer_snapshot = Files cannot pass through the chat. Export and import snapshots on the page, beside the list of snapshots.

## Word lists

meaning-choice-words = number, option, choice, take, do
meaning-error-words = error, failed, failure, fatal, denied, refused, unreachable, timeout, timed out, traceback, PXE
meaning-complaint-words = why, wrong, matter, up with, is broken, is down, is dead, is stuck, not, doesn, won
