operation-add-ssh-key = Einen SSH-Schlüssel für root auf allen Rechnern zulassen, zuerst auf { $machines }
operation-remove-ssh-key = Einen SSH-Schlüssel von allen Rechnern entfernen, zuerst von { $machines }
ssh-key-for-all = Das gilt ab ihrem nächsten Playbook-Lauf auch für alle anderen Rechner, und für alle, die später dazukommen.
ssh-key-plan-add = { $count ->
    [0] hat ihn schon
   *[other] lässt { $keys } zu
}
ssh-key-plan-remove = { $count ->
    [0] hat ihn nicht
   *[other] entfernt { $keys }
}
ssh-key-private = Das ist ein privater Schlüssel. Muster nimmt ihn nicht an.
ssh-key-private-remedy = Gib den öffentlichen Schlüssel an, meist die Datei mit der Endung .pub. Hast du den privaten weitergegeben, ersetze ihn.
ssh-key-invalid = Das ist kein öffentlicher SSH-Schlüssel, den Muster annimmt.
ssh-key-invalid-remedy = Gib einen vollständigen Ed25519-, ECDSA- oder RSA-Schlüssel ohne Optionen an, etwa die Datei ~/.ssh/id_ed25519.pub. Entferne Zeilenumbrüche vor oder in seinem Kommentar.
ssh-key-no-file = Die Datei { $path } lässt sich nicht lesen.
ssh-key-foreign = Auf { $machine } stammt der Schlüssel { $keys } nicht von „ssh-key add“.
ssh-key-foreign-remedy = Wenn es nicht Musters eigener ist, lösche ihn zuerst aus own_keys im Inventar oder aus authorized_keys.
result-ssh-key-added = { $machine } akzeptiert jetzt { $count ->
    [one] den Schlüssel
   *[other] { $count } weitere Schlüssel
}.
result-ssh-key-unchanged = Nichts geändert: { $machine } akzeptiert { $count ->
    [one] den Schlüssel
   *[other] die Schlüssel
} schon.
result-ssh-key-removed = { $machine } akzeptiert { $count ->
    [one] den Schlüssel
   *[other] { $count } Schlüssel
} nicht mehr.
result-ssh-key-absent = Nichts geändert: { $machine } hat diesen Schlüssel nicht.
