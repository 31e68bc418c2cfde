# Differences between Muster's records and the cluster.

adoption-unknown-machine = Das Volume { $name } wird nicht gesichert, weil Muster { $machine } nicht als Mitglied kennt. Füge den Rechner mit `muster machine add` hinzu, dann: muster cluster repair
adoption-unsafe-volume = { $machine } bietet das Volume { $name } in { $path } an. Muster übernimmt diesen Namen oder Ordner nicht, also wird es nicht gesichert. Wenn es deins ist, trage es im Inventar unter nomad_host_volumes ein, dann: muster cluster create
adoption-two-copies = { $machine } bietet in { $path } eine Kopie des Volumes { $name } an, die nicht gesichert wird: Die aktuellen Daten liegen vielleicht auf einem anderen Rechner. Vergleiche sie. Die neueste Sicherung kommt mit `muster volume restore { $name } --to { $machine }` auf { $machine }. Sonst benenne den Ordner um, dann: muster cluster create
adoption-moved-away = Das Volume { $name } ist von { $machine } weggezogen, und kein laufendes Mitglied bietet es an. Schalte seinen Rechner ein, dann: `muster cluster repair`. Wenn der Rechner verloren ist: muster volume restore { $name } --to MACHINE
adoption-volume-gone = { $machine } bietet das Volume { $name } nicht mehr an. Wenn du es entfernt hast, wiederhole das: `muster volume remove { $name } --on { $machine }`. Sonst: muster volume restore { $name }
adoption-application-gone = { $machine } hat die Anwendung { $name } nicht mehr. Wenn du sie gelöscht hast, wiederhole das: `muster job remove { $name } --delete-data`. Sonst: muster volume restore { $name }
adoption-no-record = Muster kennt das Volume der Anwendung { $name }, aber nicht ihre Compose-Datei. Ihre Geheimnisse stehen in { $path }/release.json auf { $machine }. Stelle sie damit erneut bereit: muster job deploy FILE --name { $name } --set VARIABLE=VALUE
adoption-not-compared = Muster konnte seine Aufzeichnungen ({ $name }) nicht mit dem Cluster vergleichen. { $reason } Danach: muster cluster repair
adoption-other-secrets = { $job } läuft mit anderen Werten für { $names }, die Muster nicht mehr hat.
adoption-other-secrets-remedy = Nimm sie aus { $path }/release.json auf { $machine }, und gib sie mit --set an.
adoption-will-reschedule = { $job } ist nicht gestoppt, hat aber keine Instanz. Muster plant den Job neu ein.
adoption-not-offered = { $machine } hat die Daten von { $name } in { $path }, bietet sie den Jobs aber nicht an. Führe aus: muster cluster create
adoption-other-version = { $name } läuft in einer anderen Version als zuletzt bereitgestellt, wohl aus einer wiederhergestellten Sicherung. Stelle die gewünschte Compose-Datei bereit; der Plan zeigt die Unterschiede: muster job deploy FILE
adoption-newer-folders = { $machine } hat weitere alte Daten von { $name }. { $folders }
adoption-set-aside = { $name } ist wieder auf { $machine }. Die Daten aus der Zeit, bevor { $machine } ersetzt wurde, liegen jetzt in { $path }; dort können Dateien sein, die der Sicherung fehlten. Dorthin kommt auch, was spätere Wiederherstellungen und Rollbacks ersetzen. Kein Job nutzt sie. Kopiere, was du brauchst, und lösche den Ordner dann.
change-other-version = { $job } läuft jetzt in einer anderen Version als zuletzt bereitgestellt. Diese Änderungen gehen von der Version auf { $machine } aus.
restore-older-version = Diese Sicherung ist älter als die letzte Änderung an { $job } ({ $time }), also kehrt { $job } zu einer ÄLTEREN VERSION der Compose-Datei und der Images zurück. Stelle die Anwendung danach für die jetzige erneut bereit.
restore-version-of = Das ist die Version vom { $time }.
restore-older-images = Images, die zu dieser Version zurückkehren: { $images }
update-other-version = { $job } läuft jetzt in einer anderen Version als zuletzt bereitgestellt. Das Update bringt auch die Compose-Datei jener Bereitstellung zurück.
