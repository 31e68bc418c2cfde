query-label = { $attribute ->
        [status] Status
        [state] Zustand
        [last_seen] Zuletzt gesehen
        [address] IP-Adresse
        [mac] MAC-Adresse
        [model] Modell
        [serial] Seriennummer
        [bios] BIOS-Version
        [architecture] Architektur
        [groups] Gruppen
        [cpu] CPU
        [cores] Kerne
        [avx] AVX
        [gpu] Grafikkarte
        [memory] Arbeitsspeicher
        [memory_free] Freier Arbeitsspeicher
        [memory_used] Belegter Arbeitsspeicher
        [disks] Platten
        [ssd] SSD
        [disk_size] Plattenkapazität
        [disk_free] Freier Plattenplatz
        [disk_used] Plattenbelegung
        [disk_failing] Defekte Platte (SMART)
        [load] Last
        [cpu_used] Last pro Kern
        [temperature] Temperatur
        [battery] Akkustand
        [os] Betriebssystem
        [kernel] Kernel
        [uptime] Laufzeit
        [updates] Ausstehende Updates aller Art
        [reboot_required] Neustart nötig
        [failed_units] Fehlgeschlagene Dienste
        [users] Anmeldungen
        [filesystems] Dateisysteme
        [smart] SMART
        [held_updates] Zurückgehaltene Updates
        [auto_reboot_at] Automatischer Neustart
        [power] Geschätzte Leistung
        [energy] Geschätzte Energie in 30 Tagen
       *[other] { $attribute }
    }
query-fact = { $attribute ->
        [status] ist { $value }
        [state] ist im Zustand „{ $value }“
        [last_seen] war zuletzt { $value } erreichbar
        [address] hat die IP-Adresse { $value }
        [mac] hat die MAC-Adresse { $value }
        [model] ist das Modell { $value }
        [serial] hat die Seriennummer { $value }
        [bios] hat die BIOS-Version { $value }
        [architecture] hat die Architektur { $value }
        [groups] gehört zu { $value }
        [cpu] hat die CPU { $value }
        [cores] hat { $count ->
            [one] 1 Kern
           *[other] { $value } Kerne
        }
        [avx] unterstützt AVX
        [gpu] hat die Grafikkarte { $value }
        [memory] hat { $value } Arbeitsspeicher
        [memory_free] hat { $value } Arbeitsspeicher frei
        [memory_used] nutzt { $value } des Arbeitsspeichers
        [disks] hat diese Platten: { $value }
        [ssd] hat eine SSD
        [disk_size] hat { $value } Plattenkapazität
        [disk_free] hat { $value } Plattenplatz frei
        [disk_used] hat das vollste Dateisystem zu { $value } belegt
        [disk_failing] hat laut SMART eine defekte Platte
        [load] hat eine Last von { $value }
        [cpu_used] hat eine Last von { $value } pro Kern
        [temperature] ist { $value } warm
        [battery] hat einen Akkustand von { $value }
        [os] läuft mit { $value }
        [kernel] läuft mit Kernel { $value }
        [uptime] läuft schon { $value }
        [updates] hat { $count ->
            [one] 1 ausstehendes Update
           *[other] { $value } ausstehende Updates
        } (Sicherheit oder andere)
        [reboot_required] braucht einen Neustart
        [failed_units] hat fehlgeschlagene Dienste ({ $value })
        [users] hat { $count ->
            [one] 1 Anmeldung
           *[other] { $value } Anmeldungen
        }
        [filesystems] hat diese Dateisysteme: { $value }
        [smart] hat diese SMART-Ergebnisse: { $value }
        [held_updates] hat { $count ->
            [one] 1 zurückgehaltenes Update
           *[other] { $value } zurückgehaltene Updates
        }
        [auto_reboot_at] startet nach Updates um { $value } neu
        [power] braucht geschätzt { $value }
        [energy] hat in den letzten 30 Tagen geschätzt { $value } verbraucht
       *[other] { $attribute }
    }
query-lacks = { $attribute ->
        [groups] ist in keiner Gruppe
        [avx] unterstützt kein AVX
        [gpu] hat keine Grafikkarte
        [ssd] hat keine SSD
        [disk_failing] hat laut SMART keine defekte Platte
        [updates] hat keine ausstehenden Updates
        [held_updates] hat keine zurückgehaltenen Updates
        [reboot_required] braucht keinen Neustart
        [failed_units] hat keine fehlgeschlagenen Dienste
        [users] hat keine Anmeldungen
       *[other] { $attribute }
    }
query-word = { $word ->
        [off] absichtlich aus
        [unknown] unbekannt
        [none] keine
        [yes] ja
        [no] nein
        [discovered] entdeckt
        [approved] freigegeben
        [installing] wird installiert
        [installed] installiert
        [called-home] gemeldet
        [configuring] wird eingerichtet
        [ready] bereit
        [failed] fehlgeschlagen
       *[other] { $word }
    }
query-number = { $unit ->
        [gb] { $number } GB
        [percent] { $number } %
        [celsius] { $number } °C
        [w] { $number } W
        [kwh] { $number } kWh
       *[other] { $number }
    }
query-more = { $count } weitere
query-moment = { $days ->
        [0] heute
        [1] gestern
       *[other] { $date }
    } { $time }
query-period = { $kind ->
        [between] von { $start } bis { $end }
        [since] seit { $start }
        [until] vor { $end }
       *[ever] bisher
    }
query-total = { $label }: insgesamt { $value }, aus { $machines }.
query-average = { $label }: im Schnitt { $value }, aus { $machines }.
query-best = { $fact }, der { $most ->
        [1] höchste
       *[0] niedrigste
    } Wert von { $count } Rechnern.
query-ranking = { $label }, am { $most ->
        [1] höchsten
       *[0] niedrigsten
    }: { $machines }.
query-machines = { $count } Rechner: { $machines }.
query-matching = { $count ->
        [0] 0 von { $of } geprüften Rechnern erfüllen „{ $conditions }“.
        [one] 1 von { $of } geprüften Rechnern erfüllt „{ $conditions }“: { $machines }.
       *[other] { $count } von { $of } geprüften Rechnern erfüllen „{ $conditions }“: { $machines }.
    }
query-at-limit = { $negate ->
        [1] { $label }: unter dem
       *[0] { $label }: am
    } Grenzwert des Rechners
query-condition = { $negate ->
        [1] { $label }: nicht
       *[0] { $label }:
    } { $operator ->
        [gt] über { $value }
        [ge] mindestens { $value }
        [lt] unter { $value }
        [le] höchstens { $value }
       *[is] { $value }
    }
query-verdict = { $yes ->
        [1] Ja
       *[0] Nein
    }, { $text }
query-unknown = { $label }: unbekannt für { $machines }.
query-age = Die Messung ist { $age } alt.
query-stale = Manche Messwerte sind alt: { $machines }.
query-estimate = Angenommen ist eine feste Leistung, solange ein Rechner läuft (Einstellung `machine_watts`, Label `watts`).
query-statistic = { $label } ({ $statistic ->
        [peak] Maximum
        [low] Minimum
       *[mean] Mittel
    } { $period })
query-resolution = Grundlage sind Mittelwerte über { $step }, die 30 Tage aufbewahrt werden.
query-ignored = Ohne „{ $words }“, das ich nicht verstanden habe: { $text }
query-event = { $text } ({ $has_by ->
        [1] { $at }, im Auftrag von { $by }
       *[0] { $at }
    })
query-events = { $count ->
        [one] 1 Ereignis
       *[other] { $count } Ereignisse
    } auf { $machines ->
        [one] 1 Rechner
       *[other] { $machines } Rechnern
    } { $period }, zuletzt: { $latest }.
query-no-events = Muster hat dazu { $period } nichts verzeichnet. Änderungen von Hand und einzelne Pakete eines Playbooks erfasst es nicht.
query-events-cut = Durchsucht wurden nur die neuesten { $count } Ereignisse jedes Rechners.
query-events-alone = Ereignisse lassen sich auflisten oder zählen, aber nicht mit Eigenschaften verbinden.
query-events-alone-remedy = Stell zwei getrennte Fragen.
query-incomplete = Die Abfrage sagt nicht, was sortiert oder addiert werden soll.
query-incomplete-remedy = Gib `attributes` und `aggregate` an; `limit` braucht most oder least.
query-no-history = Muster führt keinen Verlauf für „{ $label }“.
query-no-history-remedy = Es gibt ihn für Last, Arbeitsspeicher, Plattenbelegung, Temperatur und Akku.
query-not-computable = „{ $label }“ lässt sich so nicht vergleichen oder addieren.
query-not-computable-remedy = Frag stattdessen nach den Werten.
query-bad-time = „{ $text }“ beschreibt keinen vergangenen Zeitraum.
query-bad-time-remedy = Möglich sind 3h, 7d, today, yesterday oder ein Datum wie 2026-03-01.
query-too-many = Der Verlauf lässt sich für höchstens { $most } Rechner zugleich durchsuchen.
query-too-many-remedy = Nenne eine Gruppe oder einzelne Rechner.
