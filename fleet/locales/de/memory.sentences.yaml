texts:
  text:
rules: {about: (über|zu|zum|zur|von|vom)}
intents:
  recall_topic:
    help: Was gemerkt wurde
    examples: [was hast du dir zur Heizung gemerkt]
    sentences:
      - "was hast du dir <about> {text} (gemerkt|notiert)"
      - "was (habe|hab) ich dir <about> {text} (gesagt|erzählt)"
      - "[woran] erinnerst du dich (an|bei|beim|zu|zum|zur) {text}"

  recall_all:
    help: Alles, was gemerkt wurde
    examples: [was hast du dir gemerkt]
    sentences:
      - "was hast du dir [alles|bisher] gemerkt"
      - "woran erinnerst du dich"
      - "was weißt du [alles] über (mich|uns)"
      - "(zeig|zeige|sag) [mir] [alles] was du dir gemerkt hast"
