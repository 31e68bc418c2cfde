---
# See ../en/selections.yaml.
all: [alle, allen, aller, jede, jeden, jedem, jeder, sämtliche, sämtlichen]
everything: [alles, überall, flotte]
conjunctions: [und, sowie]
exceptions: [außer, bis auf, ausgenommen, mit ausnahme, abgesehen]
weak_exceptions: [ohne, aber nicht, nur nicht, nicht aber]
ranges: [bis]
pairs: [vergleiche]
nouns: [maschine, rechner, knoten, kiste, gerät, gruppe, raum]
plurals: [maschinen, rechnern, computern, servern, kisten, geräte, geräten]
vague: [servern, gruppe, raum]
groups: [gruppe]
articles: [der, die, das, den, dem, des, meine, meinen, unsere, unseren, beide, beiden, ganze, ganzen, gesamte, gesamten,
           komplette]
prepositions: [im, auf, von, vom, bei]
numbered: [maschine, rechner, knoten, node, server, computer, gerät, host, pc, nummer]
unwritten: [nummer, nr, strich, bindestrich, minus]
