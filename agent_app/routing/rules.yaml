# What a question is about, told by its words: the first rule that fits decides, where an expert
# of its domain is alive. `patterns` are regular expressions, matched anywhere and whatever the
# case; `examples` are sentences for questions that no rule fits: the nearer its nearest three are
# to a question, the likelier that is of the domain. Give each domain examples in each language that
# is spoken, else a question is nearest to whatever speaks its language. Put the narrower domain
# first. docs/reference/models.md says how domains get experts.

rules:
  - domain: coder
    patterns:
      - '```'
      - '\b(?:python|bash|javascript|typescript|rust|golang|c\+\+|sql|regex|ansible|yaml|jinja2?|dockerfile)\b'
      - '\b(?:write|fix|debug|refactor|review|explain|schreib\w*|erklär\w*)\b.{0,40}\b(?:code|function|script|program|class|playbook|query|unit test|funktion|skript|programm)\b'
      - '\btraceback \(most recent call last\)'
    examples:
      - Write a Python function that reads a CSV file.
      - Why does this script fail with an import error?
      - Refactor this class so that it has no global state.
      - What does this regular expression match?
      - Write a shell one-liner that counts the lines of all logs.
      - Fix the bug in this SQL query.
      - How do I iterate over the keys of a map?
      - This program crashes when an array is empty.
      - Schreibe eine Funktion, die eine CSV-Datei liest.
      - Warum bricht dieses Skript mit einem Importfehler ab?
      - Räume diese Klasse auf, sie hat zu viele Variablen.
      - Was findet dieser reguläre Ausdruck?
      - Der Compiler meldet einen Fehler in meinem Code.
      - Wie rufe ich eine Methode mit mehreren Parametern auf?
  - domain: math
    patterns:
      - '\b(?:prove|proof|theorem|integral|derivative|equation|matrix|probability|beweis\w*|gleichung\w*|ableitung)\b'
      - '\d\s*[-+*/^]\s*\d+\s*='
    examples:
      - What is the derivative of x squared times the sine of x?
      - Prove that there are infinitely many primes.
      - Solve this system of equations.
      - What is the probability of two sixes in three throws?
      - What is 12 plus 34?
      - How large is the surface of a cube?
      - Calculate 30 percent of 90.
      - How many numbers below 50 are divisible by 7?
      - Leite x Quadrat mal Sinus von x ab.
      - Löse dieses Gleichungssystem.
      - Wie wahrscheinlich sind zwei Sechsen bei drei Würfen?
      - Wie viel ist 12 mal 34?
      - Berechne die Oberfläche eines Würfels.
      - Wie viele Zahlen unter 50 sind durch 7 teilbar?
  - domain: translate
    patterns:
      - '\b(?:translate|übersetz\w*)\b'
    examples:
      - Translate this sentence into French.
      - How do you say good morning in Spanish?
      - What is the German word for bicycle?
      - What does this Italian sentence mean in English?
      - Übersetze diesen Text ins Englische.
      - Wie sagt man guten Morgen auf Spanisch?
      - Was heißt Fahrrad auf Englisch?
      - Was bedeutet dieser italienische Satz?
  - domain: general
    patterns: []
    examples:
      - How are you today?
      - Why is my computer so slow?
      - What should I cook for dinner?
      - Tell me about the history of Berlin.
      - Which machine has the most memory?
      - Summarise our conversation.
      - Which disk should I buy?
      - Who painted the Mona Lisa?
      - Wie war dein Tag?
      - Warum ist mein Rechner so laut?
      - Was soll ich zu Mittag essen?
      - Erzähl mir von der Geschichte Berlins.
      - Welche Maschine hat am meisten Speicher?
      - Fasse unser Gespräch zusammen.
      - Guten Morgen, und vielen Dank.
      - Wann wurde das Rad erfunden?
