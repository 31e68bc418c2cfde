meaning-choose =
    { $count ->
        [one] Do you mean this? Say yes or no.
       *[other] Which do you mean?
    }
meaning-several = That is more than one request, so I did nothing yet. Please ask for one at a time.
meaning-no-request = I did not take that as a request, so I changed nothing.
meaning-partial = I changed nothing, because I cannot apply this part: { $words }. Say it again without it, or with exact machines and times.
# $after is the word before it, for languages with cases.
meaning-all-machines = { $after ->
       *[other] all machines
    }
meaning-except = { $machines } except { $excluded }
meaning-reply-chat = All is well with me, and I am ready. Ask me about your computers whenever you like.
meaning-reply-create_key = A key's secret must not stay in a conversation. Create the key in the page's settings, or with `./muster key`.
meaning-reply-transfer_snapshot = Files cannot pass through the chat. Export and import snapshots on the page, beside the list of snapshots.
meaning-reply-idle = All right. Nothing here waits for your answer.
meaning-reply-cannot =
    I cannot do that, as far as I understand it. I look after your machines: their health, power, updates, packages, services, accounts, jobs and backups. “help” shows how to ask.
    I have no command for passwords, network or firewall settings, editing or copying files, desktop sessions, or other devices. If a shell command does it, say “run `COMMAND` on MACHINE”.

## When nothing is sure

doubt-cannot = I cannot do that, as far as I understand it.
meaning-otherwise = Other choices:
doubt-needs-model = This needs a language model that answers open questions. Choose one on the page, under Models.
missed-request = I did not understand that, and have changed nothing. Please say it in one short sentence.
missed-things = I am not sure what you want, and have changed nothing. There is:
missed-forget = Forget “{ $text }”
missed-clock = I did not understand which time you mean. Ask, for example, “what time is it in Tokyo?”
missed-chat =
    { $mood ->
        [weary] Oh dear, that sounds trying.
        [glad] That is nice to hear!
       *[musing] I see! I am here if you need anything.
    }
missed-remark = Noted. Say “yes” if I should also remember it as a fact.
doubt-sorry = Sorry, I am not sure what you need.
doubt-words = I did not understand { $words }, so I have done nothing yet.
doubt-conditions = This needs your attention, and may be related:
doubt-look = { $about ->
        [attributes] Look up for { $machines }: { $attributes }
        [events] Show what happened on { $machines }
        [troubleshoot] Check { $machines } for faults
       *[query] Show the status of { $machines }
    }
doubt-choice = { $intent ->
        [remember] Remember what I said
        [withdraw] Withdraw the waiting request
       *[cannot] None of these
    }

## Word lists

meaning-choice-words = number, option, choice, take, do
meaning-error-words = error, failed, failure, fatal, denied, refused, unreachable, timeout, timed out, traceback, PXE
meaning-complaint-words = why, wrong, matter, up with, is broken, is down, is dead, is stuck, not, doesn, won
