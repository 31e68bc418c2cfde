command-unreachable = { $machine } does not answer. It is probably switched off, or without network.
command-no-details = The last answer has no further details.
command-dropped = Then nothing was done.
command-examples = which machines are there, what is running, what is open

## No model answered

unanswered-preparing = My language model is still being prepared{ $progress }.
unanswered-broken = My language model does not work here. `./muster model list` says why.
unanswered-no-model = For open questions, no language model is set up. Add one on the page, under Models.
unanswered-no-tools = The model { $model } cannot use tools, so it answers only messages that start with @{ $name }.
unanswered-coming = A better model, { $model }, is being fetched and takes over by itself.
unanswered-overtaken = I no longer wait for the language model.
unanswered-slow = The language model took too long. Ask again in a moment; for a slow one, raise the limit for waiting on the Models page.
unanswered-too-long = This is longer than the language model can read at once. Send the part that matters.
unanswered-unreachable = No language model answers at the moment. `./muster model list` says more.
unanswered-use-commands =
    { $why }
    Plain requests work all the same: { $examples }. “help” shows more.
unanswered-no-vision = I cannot look at pictures: none of the language models here understands them.
unanswered-cut-off = The answer broke off here. Ask again for the rest.
unanswered-token-limit = The language model reached its token limit while reasoning, and said nothing. Ask for less at once, or set a higher MUSTER_ANSWER_TOKENS.
unanswered-empty = The language model gave an empty answer. Say it in other words.
unanswered-stopped = Stopped.
unanswered-nothing = I have no answer.
unanswered-percent = { $percent } %
unanswered-minutes-left =
    { $count ->
        [one] about a minute left
       *[other] about { $count } minutes left
    }
unanswered-hours-left = about { $count } hours left

## Choosing the local model

local-model-serving = { $model } answers. { $why }
local-model-cached = { $model } is here already and takes over in a moment.
local-model-fetching = { $model } is being fetched ({ $size } MB). Until then the current model answers.
local-model-auto = From now on Muster chooses the language model by itself.
