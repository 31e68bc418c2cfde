planner-answer = Das Sprachmodell { $model } sagt (es kann sich irren): { $text }
planner-not-understood = „{ $said }“ habe ich nicht verstanden. Ich verstehe zum Beispiel: { $examples }.

## Word lists

planner-question-words = was, warum, wieso, wer, wie, wann, wo, welche, welcher, welches, erkläre, erklär, beschreibe, übersetze, schreibe, schreib
planner-own-words = mein, meine, meinem, meinen, meiner, unser, unsere, unserem, unseren, unserer
planner-context-words = wir, uns, du, dein, deine, es, davon, diese, dieser, dieses, hier, jetzt, gerade, heute, morgen, gestern, letzte, letzten, letzter, zuletzt, bisher, aktuell, derzeit
