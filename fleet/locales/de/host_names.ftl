wrong-host-title = Muster antwortet nicht unter dem Namen { $host }
wrong-host-open = { $name } öffnen
wrong-host-address = Es nimmt nur seine eigenen Namen und Adressen an, damit fremde Websites es nicht über deinen Browser erreichen. Einen passenden Link bekommst du mit „muster sign-in“ auf dem Computer, auf dem Muster läuft.
wrong-host-proxy = Wenn der Name dir gehört, trage https://{ $host } in die Einstellung agent_origins ein und starte Muster neu.
