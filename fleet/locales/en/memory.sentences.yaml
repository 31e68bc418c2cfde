texts:
  text:
intents:
  recall_topic:
    tool: recall
    help: What was remembered
    examples: [what did I ask you to remember about the boiler]
    sentences:
      - "what did (i|we) ask you to remember about {text}"
      - "do you remember what (i|we) (said|told you) about {text}"
      - "did (i|we) ever tell you [about] {text}"

  recall_all:
    tool: recall
    help: All that was remembered
    examples: [what do you remember]
    sentences:
      - "what (do|can) you remember [so far|about (me|us)]"
      - "what do you know about (me|us)"
      - "what (have|did) (i|we) (ask|asked) you to remember [so far]"
      - "what have you remembered [so far]"
      - "(show|list|tell) [me] ([all] [your|my] memories|(what|everything|all) you remember)"
