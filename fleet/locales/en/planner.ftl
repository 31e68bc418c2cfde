planner-answer = The language model { $model } says (it may be wrong): { $text }
planner-not-understood = I did not understand “{ $said }”. I understand, for example: { $examples }.
planner-question = Explain in one or two sentences: { $text }
