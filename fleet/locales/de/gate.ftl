## An application that is closed to the household

operation-publish-job = Die Anwendung „{ $name }“ für den Haushalt öffnen
gate-audit = Die geschlossene Anwendung „{ $job }“ aufrufen
gate-closed = Für den Haushalt geschlossen
gate-closed-ports = Ihr Name lässt nur dich herein, und eine Firewall-Regel hält andere Computer von ihren Ports fern.
gate-closed-name = Ihre Datei bindet die Seite an Loopback, deshalb lässt ihr Name nur dich herein.
gate-own-network = So lange ersetzt ein privates Netzwerk das von { $services }. Darin gibt es keine Geräte, keine anderen Anwendungen und keinen anderen Dienst unter localhost.
gate-enter = Zum Einrichten: ihr Link auf Musters Seite, oder muster job open { $job }
gate-enter-port = Zum Einrichten: muster job open { $job } --port NUMMER
gate-publish = Zum Öffnen für den Haushalt: der Knopf auf ihrer Seite, oder muster job publish { $job }
gate-fact = Für den Haushalt geschlossen: muster job open { $job } lässt dich hinein, muster job publish { $job } alle.
gate-will-open = { $job } startet neu, danach kann jeder in deinem Netzwerk die Anwendung erreichen.
gate-will-open-ports = { $job } startet neu, danach kann jeder in deinem Netzwerk ihre Ports erreichen. Ihre Datei bindet die Seite an Loopback, deshalb lässt ihr Name weiterhin nur dich herein. Um auch ihn zu öffnen, öffne sie noch einmal.
gate-will-open-owner = Lege vorher dein Konto darin an und ändere Beispielpasswörter. Sonst kann der nächste Besucher sie übernehmen.
result-application-is-open = { $machine } ist schon für den Haushalt geöffnet.
result-application-ports-opened = { $machine } läuft, und die Ports sind für den Haushalt geöffnet. Die Seite bleibt nur für dich.
result-application-opened = { $machine } läuft und ist für den Haushalt geöffnet.
