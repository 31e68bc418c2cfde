# The page's form for an application shows these in place of the messages without `in-form-`.
# They name its fields, where those name a command's options.

in-form-compose-secret-kept = Der Wert in der env-Datei wird NICHT verwendet, weil schon ein Geheimnis gespeichert ist: { $names }. Um es zu ersetzen, gib es unter Variablen ein. Um es zu behalten, entferne den Wert aus der Datei.
in-form-compose-name-remedy = Wähle im Feld Name einen Namen aus bis zu 40 Buchstaben, Ziffern und Bindestrichen, den Muster nicht selbst verwendet.
in-form-compose-unset-remedy = Setze sie unter Variablen, oder füge eine Datei .env hinzu.
in-form-compose-not-set-remedy = Entferne das Häkchen unter Variablen.
in-form-compose-placeholder-set = Fülle das Feld { $name } aus.
in-form-change-conflict = Konflikt: Sowohl du als auch die Anwendung haben { $path } geändert. Die Fassung der Anwendung bleibt. Um sie durch deine zu ersetzen, wähle „{ $path } mit meiner Fassung überschreiben“.
in-form-store-name-taken-remedy = Wähle im Feld Name einen anderen. Wählst du { $name }, wird die Datei jener Anwendung ersetzt.
in-form-environment-applied = Damit { $app } unter seiner Adresse funktioniert, setzt Muster diese Variablen des Dienstes { $service }: { $values }. Dein eigener Wert geht vor: Gib ihn mit „Variable hinzufügen“ ein.
in-form-environment-advised = { $app } funktioniert unter { $url } vielleicht nur, wenn { $name } den Wert { $value } hat. Gib ihn mit „Variable hinzufügen“ ein.
in-form-environment-commented = { $name } ist nur ein Kommentar mit einer Beispieladresse. Falls Anmeldung oder Links nicht funktionieren, setze die Variable mit „Variable hinzufügen“ auf $MUSTER_URL.
in-form-name-respelled = Der Name einer Anwendung ist Teil ihrer Adresse und darf nur a–z, Ziffern und Bindestriche enthalten. Aus „{ $written }“ wird daher { $name }. Einen anderen wählst du im Feld Name.
in-form-name-unspellable-remedy = Wähle einen im Feld Name, etwa { $name }.
in-form-outside-not-saved = { $path } wird NICHT gesichert, denn { $why ->
        [exit] es ist ein symbolischer Link, der aus einer anderen Einbindung hinausführt. Binde stattdessen den Ordner ein, zu dem er führt.
        [around] eine Einbindung darin ist ausgenommen. Um beide zu sichern, setze das Häkchen.
        [volume] Docker hält dieses Volume außerhalb des Ordners der Anwendung. Deklariere es ohne `external`, Treiber und Optionen.
        [name] der Name enthält ein $ oder ein Steuerzeichen. Benenne den Pfad um.
        [remote] der Ordner liegt auf einem anderen Computer. Um ihn von hier aus zu sichern, setze das Häkchen.
       *[reserved] der Ordner überschneidet sich mit einem anderen Volume oder mit Musters eigenen Dateien. Binde stattdessen einen eigenen Ordner ein.
    }
in-form-outside-too-large = { $path } enthält bis zu { $size }, und { $free ->
        [none] Muster weiß nicht, ob die Backups dafür Platz haben
       *[other] für die Backups sind nur { $free } frei
    }. Soll der Ordner gesichert werden? Setze eines seiner beiden Häkchen.
in-form-outside-not-measured-remedy = Versuche es erneut.
in-form-application-needs-cluster-remedy = Bilde ihn unter Cluster.
in-form-application-port-remapped = Port { $port } wird als { $new } veröffentlicht, weil Muster auf { $port } die Namen der Anwendungen bedient. Einen anderen wählst du im Feld „Port { $port } veröffentlichen als“.
in-form-application-root-on-control-node = { $machine } ist der Steuerrechner, und die Freigabe dieser Anwendung umfasst dort keine Root-Rechte. Um sie zu erlauben, wähle ihn im Feld Rechner; stelle sie vor einem Umzug mit dem Label muster.control_node=true bereit.
in-form-application-folder-used = { $path } auf { $machine } gibt es schon. Verschiebe den Ordner, oder wähle im Feld Name einen anderen Namen.
in-form-application-no-memory = { $machine } hat { $free } MiB Arbeitsspeicher für Jobs frei, nötig sind { $needed } MiB. Stoppe dort einen Job oder ein Modell, oder reserviere im Feld „Zu reservierender Arbeitsspeicher“ weniger.
in-form-application-port-taken = Port { $port } auf { $machine } ist von { $owner } belegt. { $is_dns ->
        [1] Geräte fragen Namen nur auf diesem Port ab. Beende also dieses Programm, oder wähle im Feld Rechner einen anderen.
       *[other] Trage { $free } in das Feld „Port { $port } veröffentlichen als“ ein.
    }
in-form-application-name-taken-remedy = Wähle im Feld Name einen anderen.
in-form-application-other-cpu-remedy = Nimm ein Tag für { $own }, oder wähle im Feld Rechner einen mit passender CPU.
in-form-application-owns-name-remedy = Nimm einen anderen Namen, oder entferne { $job } auf seiner Seite samt den Daten.
in-form-application-is-elsewhere-remedy = Verschiebe sie zuerst auf ihrer Seite.
in-form-left-out-suggested = { $source } sieht aus wie { $kind ->
        [cache] ein Zwischenspeicher, den die Anwendung wieder füllt
        [models] ein Ordner für Modelle, die sich meist neu herunterladen lassen
       *[recordings] ein Ordner für Aufnahmen, die noch lange nach dem Löschen in den Sicherungen blieben
    }. Der Ordner wird gesichert. Wenn du auf ihn verzichten kannst, wähle „nicht sichern“.
in-form-adoption-other-secrets-remedy = Nimm sie aus { $path }/release.json auf { $machine }, und gib sie unter Variablen ein.
in-form-sharing-loses-backup = Der Ordner bleibt, wie er ist, wird aber NICHT MEHR gesichert. Wähle dafür bei einer der Anwendungen „Auch { $path } sichern“.
in-form-sharing-has-backup-remedy = Ein gemeinsamer Ordner braucht nur eine Sicherung. Entferne das Häkchen bei „Auch { $path } sichern“, oder stelle zuerst { $keeper } ohne die Sicherung von { $kept } bereit.
