# Verbs that agree with one machine or several.
query-verb-is = { $plural ->
        [1] sind
       *[0] ist
    }
query-verb-has = { $plural ->
        [1] haben
       *[0] hat
    }
query-verb-had = { $plural ->
        [1] hatten
       *[0] hatte
    }
query-verb-was = { $plural ->
        [1] waren
       *[0] war
    }
query-verb-belongs = { $plural ->
        [1] gehören
       *[0] gehört
    }
query-verb-supports = { $plural ->
        [1] unterstützen
       *[0] unterstützt
    }
query-verb-uses = { $plural ->
        [1] nutzen
       *[0] nutzt
    }
query-verb-runs = { $plural ->
        [1] laufen
       *[0] läuft
    }
query-verb-needs = { $plural ->
        [1] brauchen
       *[0] braucht
    }
query-verb-reboots = { $plural ->
        [1] starten
       *[0] startet
    }
query-verb-draws = { $plural ->
        [1] verbrauchen
       *[0] verbraucht
    }
query-verb-its = { $plural ->
        [1] ihr
       *[0] sein
    }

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
        [cpu_usage] CPU-Auslastung
        [disk_read] Leserate
        [disk_write] Schreibrate
        [network_in] Empfangsrate
        [network_out] Senderate
        [temperature] Temperatur
        [battery] Akkustand
        [os] Betriebssystem
        [kernel] Kernel
        [uptime] Laufzeit
        [updates] Ausstehende Updates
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
        [status] { query-verb-is } { $value }
        [state] { query-verb-is } im Zustand „{ $value }“
        [last_seen] { query-verb-was } zuletzt { $value } erreichbar
        [address] { query-verb-has } die IP-Adresse { $value }
        [mac] { query-verb-has } die MAC-Adresse { $value }
        [model] { query-verb-is } das Modell { $value }
        [serial] { query-verb-has } die Seriennummer { $value }
        [bios] { query-verb-has } die BIOS-Version { $value }
        [architecture] { query-verb-has } die Architektur { $value }
        [groups] { query-verb-belongs } zu { $value }
        [cpu] { query-verb-has } die CPU { $value }
        [cores] { query-verb-has } { $value } { $count ->
            [one] Kern
           *[other] Kerne
        }
        [avx] { query-verb-supports } AVX
        [gpu] { query-verb-has } die Grafikkarte { $value }
        [memory] { query-verb-has } { $value } Arbeitsspeicher
        [memory_free] { query-verb-has } { $value } Arbeitsspeicher frei
        [memory_used] { query-verb-uses } { $value } des Arbeitsspeichers
        [disks] { query-verb-has } diese Platten: { $value }
        [ssd] { query-verb-has } eine SSD
        [disk_size] { query-verb-has } { $value } Plattenkapazität
        [disk_free] { query-verb-has } { $value } Plattenplatz frei
        [disk_used] { query-verb-has } das vollste Dateisystem zu { $value } belegt
        [disk_failing] { query-verb-has } laut SMART eine defekte Platte
        [load] { query-verb-has } eine Last von { $value }
        [cpu_used] { query-verb-has } eine Last von { $value } pro Kern
        [cpu_usage] { query-verb-has } eine CPU-Auslastung von { $value }
        [disk_read] { query-verb-has } eine Leserate von { $value }
        [disk_write] { query-verb-has } eine Schreibrate von { $value }
        [network_in] { query-verb-has } eine Empfangsrate von { $value }
        [network_out] { query-verb-has } eine Senderate von { $value }
        [temperature] { query-verb-is } { $value } warm
        [battery] { query-verb-has } einen Akkustand von { $value }
        [os] { query-verb-runs } mit { $value }
        [kernel] { query-verb-runs } mit Kernel { $value }
        [uptime] { query-verb-runs } schon { $value }
        [updates] { query-verb-has } { $value } { $count ->
            [one] ausstehendes Update
           *[other] ausstehende Updates
        }
        [reboot_required] { query-verb-needs } einen Neustart
        [failed_units] { query-verb-has } fehlgeschlagene Dienste ({ $value })
        [users] { query-verb-has } { $value } { $count ->
            [one] Anmeldung
           *[other] Anmeldungen
        }
        [filesystems] { query-verb-has } diese Dateisysteme: { $value }
        [smart] { query-verb-has } diese SMART-Ergebnisse: { $value }
        [held_updates] { query-verb-has } { $value } { $count ->
            [one] zurückgehaltenes Update
           *[other] zurückgehaltene Updates
        }
        [auto_reboot_at] { query-verb-reboots } nach Updates um { $value } neu
        [power] { query-verb-draws } geschätzt { $value }
        [energy] { query-verb-has } in den letzten 30 Tagen geschätzt { $value } verbraucht
       *[other] { $attribute }
    }
query-lacks = { $attribute ->
        [groups] { query-verb-is } in keiner Gruppe
        [avx] { query-verb-supports } kein AVX
        [gpu] { query-verb-has } keine Grafikkarte
        [ssd] { query-verb-has } keine SSD
        [disk_failing] { query-verb-has } laut SMART keine defekte Platte
        [updates] { query-verb-is } auf dem neuesten Stand
        [held_updates] { query-verb-has } keine zurückgehaltenen Updates
        [reboot_required] { query-verb-needs } keinen Neustart
        [failed_units] { query-verb-has } keine fehlgeschlagenen Dienste
        [users] { query-verb-has } keine Anmeldungen
       *[other] { query-verb-has } keinen Wert für { query-noun }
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
        [mb_s] { $number } MB/s
        [kb_s] { $number } kB/s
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
query-best = { $fact }, der { $most ->
        [1] höchste
       *[0] niedrigste
    } Wert von { $count } Rechnern.
query-machines = { $count } Rechner: { $machines }.
query-verdict = { $yes ->
        [1] Ja
       *[0] Nein
    }, { $text }
query-present = { $attribute ->
        [groups] { query-verb-is } in einer Gruppe
        [gpu] { query-verb-has } eine Grafikkarte
        [updates] { query-verb-has } ausstehende Updates
        [held_updates] { query-verb-has } zurückgehaltene Updates
        [failed_units] { query-verb-has } fehlgeschlagene Dienste
        [users] { query-verb-has } Anmeldungen
       *[other] { query-verb-has } einen Wert für { query-noun }
    }
query-differs = { $attribute ->
        [status] { query-verb-is } nicht { $value }
       *[other] { query-verb-has } für { query-noun } etwas anderes als { $value }
    }
# In the accusative.
query-noun = { $attribute ->
        [status] den Status
        [state] den Zustand
        [last_seen] den letzten Kontakt
        [address] die IP-Adresse
        [mac] die MAC-Adresse
        [model] das Modell
        [serial] die Seriennummer
        [bios] die BIOS-Version
        [architecture] die Architektur
        [groups] die Gruppen
        [cpu] die CPU
        [cores] die Zahl der Kerne
        [avx] die AVX-Unterstützung
        [gpu] die Grafikkarte
        [memory] den Arbeitsspeicher
        [memory_free] den freien Arbeitsspeicher
        [memory_used] den belegten Arbeitsspeicher
        [disks] die Platten
        [ssd] die Art der Platten
        [disk_size] die Plattenkapazität
        [disk_free] den freien Plattenplatz
        [disk_used] die Plattenbelegung
        [disk_failing] den Zustand der Platten
        [load] die Last
        [cpu_used] die Last pro Kern
        [cpu_usage] die CPU-Auslastung
        [disk_read] die Leserate
        [disk_write] die Schreibrate
        [network_in] die Empfangsrate
        [network_out] die Senderate
        [temperature] die Temperatur
        [battery] den Akkustand
        [os] das Betriebssystem
        [kernel] den Kernel
        [uptime] die Laufzeit
        [updates] die ausstehenden Updates
        [reboot_required] den Neustartbedarf
        [failed_units] die fehlgeschlagenen Dienste
        [users] die Anmeldungen
        [held_updates] die zurückgehaltenen Updates
        [power] die Leistung
        [energy] den Verbrauch
       *[other] den Wert „{ query-label }“
    }
query-at-limit = { query-verb-has } { query-verb-its }en Grenzwert für { query-noun } { $negate ->
        [1] nicht erreicht
       *[0] erreicht
    }
query-past = { query-verb-had } { $period } für { query-noun } ein { $statistic ->
        [peak] Maximum
        [low] Minimum
       *[mean] Mittel
    } von { $value }
query-past-label = { query-label } ({ $statistic ->
        [peak] Maximum
        [low] Minimum
       *[mean] Mittel
    } { $period })
query-amount = { $how ->
        [gt] mehr als { $value }
        [ge] mindestens { $value }
        [lt] weniger als { $value }
        [le] höchstens { $value }
        [each] je { $value }
        [total] insgesamt { $value }
        [average] im Schnitt { $value }
       *[other] { $value }
    }
query-each = { $machines }
query-total = Die { $count } Rechner { $claim }: { $machines }.
query-average = Die { $count } Rechner { $claim }: { $machines }.
query-ranking = Die { $count } { $most ->
        [1] höchsten
       *[0] niedrigsten
    } Werte für { query-noun } haben { $machines }.
query-all = { $of ->
        [2] beide
       *[other] alle { $of }
    }{ query-with-data } { $claim }
query-none = keiner der { $of ->
        [2] beiden
       *[other] { $of }
    } Rechner{ query-with-data } { $claim }
query-some = { $count } der { $of } Rechner{ query-with-data } { $claim }
query-with-data = { $partial ->
        [1] , von denen ich Daten habe,
       *[0] {""}
    }
query-unknown = Von { $machines } kenne ich { query-noun } nicht.
query-stale = Manche Messwerte sind alt: { $machines }.
query-estimate = Angenommen ist eine feste Leistung, solange ein Rechner läuft (Einstellung `machine_watts`, Label `watts`).
query-resolution = Grundlage sind Mittelwerte über { $step }, die 30 Tage aufbewahrt werden.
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
query-no-history-remedy = Es gibt ihn für CPU-Auslastung, Last, Arbeitsspeicher, Plattenbelegung, Platten- und Netzwerkverkehr, Temperatur und Akku.
query-not-computable = „{ $label }“ lässt sich so nicht vergleichen oder addieren.
query-not-computable-remedy = Frag stattdessen nach den Werten.
query-bad-time = „{ $text }“ beschreibt keinen vergangenen Zeitraum.
query-bad-time-remedy = Möglich sind 3h, 7d, today, yesterday oder ein Datum wie 2026-03-01.
query-too-many = Der Verlauf lässt sich für höchstens { $most } Rechner zugleich durchsuchen.
query-too-many-remedy = Nenne eine Gruppe oder einzelne Rechner.
