planner-answer = The language model { $model } says (it may be wrong): { $text }
planner-question = Explain in one or two sentences: { $text }
