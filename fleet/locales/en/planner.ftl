planner-answer = The language model { $model } says (it may be wrong): { $text }
planner-not-understood = I did not understand “{ $said }”. I understand, for example: { $examples }.

## Word lists

# A general question starts with one of these.
planner-question-words = what, whats, why, who, how, when, where, which, explain, define, describe, translate, write
# Only a remembered fact can answer a question with one of these.
planner-own-words = my, our
# These refer to the conversation or the present, which the model does not see.
planner-context-words = mine, ours, we, us, you, your, it, its, they, them, their, this, these, those, that one, which one, ones, here, now, today, tonight, tomorrow, yesterday, last, past, latest, recent, recently, lately, currently, so far
