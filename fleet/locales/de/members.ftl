operation-drain-machine = { $back ->
        [1] Das Räumen von { $machine } beenden, damit er wieder Jobs bekommt
       *[other] { $machine } räumen: seine Jobs auf andere Rechner verschieben
    }
operation-retire-machine = { $machine } aus dem Cluster nehmen

member-will-drain = { $count ->
        [0] Auf { $machine } läuft gerade kein Job.
       *[other] Diese Jobs verlassen { $machine }: { $jobs }.
    } Er bekommt keine Jobs, bis du das Räumen beendest.
member-will-undrain = { $machine } bekommt wieder Jobs. Laufende Jobs bleiben, wo sie sind.

result-drained = { $machine } ist geräumt: Dort läuft kein Job mehr.
result-drained-jobs-wait = { result-drained } Diese Jobs haben keinen anderen Rechner und warten: { $detail }.
result-undrained = { $machine } bekommt wieder Jobs.
result-retired = { $machine } ist ausgemustert. Auf seiner Platte ist alles, wie es war.

member-unknown = { $member ->
        [1] Der Cluster hat kein Mitglied „{ $machine }“.
       *[0] Es gibt keinen Rechner „{ $machine }“.
    }
member-unknown-remedy = Zur Wahl stehen: { $names }.
member-has-moved-volume = { $machine } bietet vielleicht noch die alte Kopie eines verschobenen Volumes an.
member-has-moved-volume-remedy = Konfiguriere ihn zuerst neu: muster cluster create
