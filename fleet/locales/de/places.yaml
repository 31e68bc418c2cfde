---
# As in the English file, whose names count too.
America/New_York: [Ostküste]
America/Los_Angeles: [Kalifornien, Westküste]
America/New_York America/Chicago America/Denver America/Los_Angeles America/Anchorage Pacific/Honolulu: [Amerika, Vereinigte Staaten, Vereinigten Staaten]
Europe/London: [Großbritannien, Schottland, britische, britischer, englische, englischer]
Europe/Berlin: [deutsche, deutscher, mitteleuropäische, mitteleuropäischer, MEZ, MESZ, München, Köln]
Europe/Rome: [Mailand, Venedig, Neapel, Florenz]
Europe/Zurich: [Genf]
Africa/Johannesburg: [Kapstadt]
Asia/Kolkata: [Neu-Delhi]
Asia/Shanghai: [Peking]
Pacific/Auckland: [Neuseeland]
