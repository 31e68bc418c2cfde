host-program-lacking =
    { $how ->
        [download] Auf Musters eigenem Computer fehlt noch { $programs }. Muster lädt es herunter, sobald es gebraucht wird.
        [install] Muster installiert zuerst { $programs } auf seinem eigenen Computer.
       *[owner] Dafür muss { $programs } auf Musters eigenem Computer sein, und Muster kann dort nichts installieren. Führe dort zuerst als root aus: apt-get install { $packages }
    }
