planner-answer = Das Sprachmodell { $model } sagt (es kann sich irren): { $text }
planner-question = Erkläre auf Deutsch in ein oder zwei Sätzen: { $text }
