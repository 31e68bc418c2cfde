---
# The words with which people select machines. Templates, classifier and questions share them.
# The lists of all languages are merged, because people mix them.
all: [all, every, each]
everything: [everything, everywhere, everyone, everybody, fleet, fleet-wide]
conjunctions: [and, plus, "&"]
exceptions:
  [except, excluding, but not, apart from, aside from, other than, besides, save for, with the exception of,
   not counting, ignoring, outside]
# These mean "except" only before machines.
weak_exceptions: [but, but leave, but skip, but keep, without, minus, skip, skipping, leave out, leaving out, just not, not, bar]
ranges: [through, thru, to]
# After one of these, "lab-1 to lab-3" is two machines and no range.
pairs: [compare, ping]
nouns: [machine, node, host, server, computer, box, pc, group, room, one, lot, system, them]
plurals: [machines, nodes, hosts, servers, computers, boxes, pcs, ones, systems]
# "All" and one of these may mean something else than every machine, so no template takes it.
vague: [server, servers, group, room, one, ones, lot, system, systems, them]
groups: [group, labelled, labeled]
articles: [the, these, those, my, our, of, both, single, whole, entire]
prepositions: [in, "on", for, from]
# "Machine 3" is the machine whose name ends in 3.
numbered: [machine, node, host, server, computer, box, pc, number]
# Spoken inside a name, but not written.
unwritten: [number, nr, dash, hyphen, minus]
