operation-drain-machine = { $back ->
        [1] Das Räumen von { $machine } beenden, damit er wieder Jobs bekommt
       *[other] { $machine } räumen: alle Jobs und Anwendungen dort anhalten
    }
operation-retire-machine = { $machine } aus dem Cluster nehmen

member-will-drain = { $down_count ->
        [0] { "" }
        [one] { $down } läuft nicht, bis du das Räumen beendest, denn die Daten liegen auf { $machine }. Ein Umzug auf einen anderen Rechner vorher vermeidet das.{ " " }
       *[other] { $down } laufen nicht, bis du das Räumen beendest, denn die Daten liegen auf { $machine }. Ein Umzug auf einen anderen Rechner vorher vermeidet das.{ " " }
    }{ $count ->
        [0] { "" }
       *[other] Diese Jobs ziehen um, wenn ein anderer Rechner sie aufnehmen kann: { $jobs }.{ " " }
    }{ $machine } bekommt keine Jobs, bis du das Räumen beendest.
member-will-undrain = { $machine } bekommt wieder Jobs. Laufende Jobs bleiben, wo sie sind.

result-drained = { $machine } ist geräumt: Dort läuft kein Job mehr.
result-drained-jobs-wait = { result-drained } Angehalten, bis du das Räumen beendest: { $detail }.
result-undrained = { $machine } bekommt wieder Jobs.
result-retired = { $machine } ist ausgemustert. Auf seiner Platte ist alles, wie es war.

member-unknown = { $member ->
        [1] Der Cluster hat kein Mitglied „{ $machine }“.
       *[0] Es gibt keinen Rechner „{ $machine }“.
    }
member-unknown-remedy = Zur Wahl stehen: { $names }.
member-has-moved-volume = { $machine } bietet vielleicht noch die alte Kopie eines verschobenen Volumes an.
member-has-moved-volume-remedy = Konfiguriere ihn zuerst neu: muster cluster create
