planner-answer = The language model { $model } says (it may be wrong): { $text }

## Word lists

# A general question starts with one of these, and contains none of the personal words.
planner-question-words = what, whats, why, who, how, when, where, which, explain, define, describe, translate, write
planner-personal-words = my, mine, our, ours, we, us, you, your, it, its, they, them, their, this, these, those, that one, which one, ones, here, now, today, tonight, tomorrow, yesterday
