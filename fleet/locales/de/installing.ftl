## A PC's way to ready: what happens, and what the owner must do

stage-none = Für { $machine } ist keine Installation geplant
stage-none-detail = Er startet von seiner eigenen Platte.
stage-unseen = { $machine } hat seine Platten noch nicht gemeldet
stage-unseen-detail = Starte ihn von Musters Stick: Dann zeigt er hier seine Platten und wartet. Oder inspiziere ihn beim nächsten Start vom Netzwerk. Beides ändert nichts an ihm.
stage-inspect-restart = Schalte { $machine } ein oder starte ihn neu
stage-inspect-restart-detail = Starte ihn binnen { $minutes } Min. vom Stick oder vom Netzwerk. Dann meldet er seine Hardware und ändert nichts.
stage-inspecting = { $machine } meldet seine Hardware
stage-inspecting-detail = Du musst nichts tun. Seine Platten bleiben, wie sie sind.
stage-waiting = { $machine } wartet auf deine Zustimmung
stage-waiting-detail = Wähle die Platte, die gelöscht wird, und stimme zu. Lass den PC an: Er installiert dann ohne Neustart.
stage-away = { $machine } braucht deine Zustimmung
stage-away-detail = Wähle die Platte, die gelöscht wird, und stimme zu. Starte den PC danach vom Stick oder vom Netzwerk.
stage-starting = { $machine } beginnt in wenigen Sekunden mit der Installation
stage-starting-detail = Du musst nichts tun: Lass ihn an. Er löscht { $disk ->
        [none] seine kleinste Platte
       *[other] die Platte { $disk }
    } und installiert Debian.
stage-restart = Schalte { $machine } ein oder starte ihn neu
stage-restart-detail = Starte ihn binnen { $minutes } Min. vom Stick oder vom Netzwerk. Dann löscht er { $disk ->
        [none] seine kleinste Platte
       *[other] die Platte { $disk }
    } und installiert Debian.
stage-expired = Die Zustimmung für { $machine } ist abgelaufen
stage-expired-detail = Der PC ist nicht rechtzeitig gestartet, und nichts wurde gelöscht. Stimme erneut zu{ $waiting ->
        [yes] {""}
       *[no] {" "}und starte ihn dann vom Stick oder vom Netzwerk
    }.
stage-withdrawn = Die Zustimmung für { $machine } wurde zurückgezogen
stage-withdrawn-detail = Er startet von seiner eigenen Platte. Um ihn zu installieren, stimme erneut zu.
stage-installing = { $phase ->
       *[loading] { $machine } lädt den Installer
        [started] { $machine } sucht die gewählte Platte
        [disk-chosen] { $machine } löscht und partitioniert seine Platte
        [partitioned] { $machine } installiert Debians Grundsystem
        [base-installed] { $machine } installiert die übrigen Pakete
    }
stage-installing-detail = Du musst nichts tun. Lass ihn an und am Netz: Er startet von selbst neu, wenn er fertig ist.
stage-silent = { $machine } meldet sich beim Installieren seit { $silence } Min. nicht mehr
stage-silent-detail = Prüfe Bildschirm, Strom und Netzwerkkabel. Hängt er, stimme erneut zu und starte ihn vom Stick oder vom Netzwerk neu.
stage-install-failed = Die Installation von { $machine } ist fehlgeschlagen
stage-install-failed-detail = { $reason ->
        [none] Die Ursache steht in seinem Protokoll.
       *[other] Die Ursache: { $reason }.
    } Behebe das und stimme erneut zu{ $waiting ->
        [yes] {""}
       *[no] . Starte ihn dann vom Stick oder vom Netzwerk neu
    }.
stage-first-start = { $machine } startet sein neues System
stage-first-start-detail = Debian ist installiert. Du musst nichts tun, und der Stick darf stecken bleiben.
stage-not-back = { $machine } wurde vor { $silence } Min. installiert und hat sich nicht zurückgemeldet
stage-not-back-detail = Prüfe Bildschirm und Netzwerkkabel. Startet Debian nicht, starte ihn neu und wähle im Bootmenü seine Platte.
stage-configuring = Muster konfiguriert { $machine }
stage-configuring-detail = Debian läuft und bekommt seine Pakete und Einstellungen. Du musst nichts tun: Lass ihn an.
stage-setup-failed = Muster konnte { $machine } nicht konfigurieren
stage-setup-failed-detail = { $reason ->
        [none] Die Ursache steht in seinem letzten Lauf.
       *[other] Die Ursache: { $reason }.
    } Behebe das und konfiguriere ihn erneut. Eine neue Installation braucht er nicht.
stage-ready = { $machine } ist bereit
stage-ready-detail = Er ist installiert und konfiguriert. Steckt der Stick noch, kannst du ihn abziehen.

## Approving several PCs

installs-changed = Die Platten von { $machine } haben sich geändert, seit sie angezeigt wurden. Nichts wurde freigegeben.
installs-changed-remedy = Sieh dir seine Platten noch einmal an und stimme erneut zu.
installs-not-new = { $machine } ist kein neuer PC, der auf eine Zustimmung wartet. Nichts wurde freigegeben.
installs-not-new-remedy = Seinen Stand zeigt: muster machine show { $machine }
installs-not-offered = { $machine } lässt sich nicht auf { $disk } installieren. Nichts wurde freigegeben.
installs-not-offered-remedy = Seine Platten zeigt: muster machine disks { $machine }
installs-twice = { $name } kommt zweimal vor. Nichts wurde freigegeben.
installs-twice-remedy = Nenne jeden PC einmal, und gib jedem einen eigenen Namen.
installs-too-many = { $count } PCs passen nicht in eine Bestätigung. Nichts wurde freigegeben.
installs-too-many-remedy = Gib weniger auf einmal frei.
operation-approve-installs = { $count ->
        [one] Eine Festplatte von { $machines } löschen und Debian darauf installieren
       *[other] Auf { $count } PCs je eine Festplatte löschen und Debian installieren
    }
installs-lost = { $count ->
        [one] ALLES AUF DIESER PLATTE GEHT VERLOREN.
       *[other] ALLES AUF DIESEN { $count } PLATTEN GEHT VERLOREN.
    }
installs-pc = { $machine } ({ $pc })
installs-pc-renamed = { $machine } ({ $pc }), heißt dann { $name }
installs-erased = Gelöscht wird: { $disk }
install-begins-now = Er wartet schon, also beginnt es sofort.
pc-part-failing = WARNUNG: Sie rechnet mit ihrem baldigen Ausfall (SMART)

## Signs of trouble in a PC's firmware

firmware-hides-nvme = Intel RST verbirgt eine NVMe-Platte dieses PCs. Um sie zu nutzen, wähle im Firmware-Setup AHCI als SATA-Modus. Ein Windows, das du behältst, startet dann womöglich nicht mehr.
firmware-raid = Sein Platten-Controller ({ $id }) läuft im RAID-Modus, der Platten verbergen kann. Wähle AHCI im Firmware-Setup, oder lege im Setup einer RAID-Karte ein Laufwerk an.
firmware-clock = Seine Uhr ging um { $days } Tage falsch; vielleicht ist die CMOS-Batterie leer. Tausche sie (oft eine CR2032), sonst kann ein Stromausfall die Firmware-Einstellungen löschen, und der PC bleibt aus.
firmware-boot-menu = Das Bootmenü seiner Firmware ließ sich nicht ändern; den Grund nennt das Protokoll des Installers. Startet Debian nicht von selbst, trage im Firmware-Setup EFI/debian/shimx64.efi als Booteintrag ein, oder lass Musters Stick stecken, als Erstes in der Bootreihenfolge.

## Kernel options

operation-set-kernel-options = Die Kernel-Optionen von { $machine } ändern
kernel-options-plan = Bisher: { $old }. Künftig: { $new }. Sie gelten für seine Netzwerkstarts und Installationen, und für sein installiertes System nach dem nächsten Playbook-Lauf und einem Neustart. Verhindert eine falsche den Start, brauchst du dort eine Tastatur.
kernel-option-invalid = „{ $option }“ lässt sich nicht als Kernel-Option verwenden.
kernel-option-invalid-remedy = Gib bis zu { $most } Optionen wie nomodeset oder pcie_aspm=off an, jede mit bis zu { $longest } Zeichen, ohne Anführungs- und Leerzeichen.
kernel-options-not-ours = Muster hat { $machine } nicht installiert und lässt seinen Bootloader deshalb in Ruhe.
kernel-options-not-ours-remedy = Bearbeite dort /etc/default/grub und führe update-grub aus.
