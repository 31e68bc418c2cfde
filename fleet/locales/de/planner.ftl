planner-answer = Das Sprachmodell { $model } sagt (es kann sich irren): { $text }
planner-not-understood = „{ $said }“ habe ich nicht verstanden. Ich verstehe zum Beispiel: { $examples }.
planner-question = Erkläre auf Deutsch in ein oder zwei Sätzen: { $text }
