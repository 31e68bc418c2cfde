---
# See ../en/questions.yaml for the format.
query:
  "-": >-
    der, die, das, den, dem, des, ein, eine, einen, einem, von, vom, in, im, am, bei, beim, für, zu, zum,
    nach, mein, meine, meiner, meinen, meinem, unser, unsere, unserer, unseren, mir, ich, wir, du, es, s,
    sich, bitte, mal, denn, eigentlich, noch, schon, gerade, jetzt, aktuell, aktuelle, momentan, derzeit,
    zurzeit, im moment, so, da, hallo, hey, danke, kurz, kurzen, kurze, gruppe, genau, ungefähr, nochmal,
    wieder, muster, ganzen, worden, werden, drin
  ask: >-
    wie, wie hoch, zeig, zeige, liste, nenn, nenne, sag/gib mir, kannst du mir sagen/zeigen, weißt du,
    vergleiche, prüfe, prüf
  which: welche, welcher, welches, welchen, welchem, was, was für
  which machines: wo
  ask amount: wie viel, wieviel
  count: wie viele/vielen, wieviele, anzahl
  count times: wie oft
  ask how-long: wie lange, seit wann
  who: wer, von wem
  when: wann
  is: >-
    ist, sind, hat, haben, habe, hab, gibt, gibts, steht, stehen, steckt, stecken, lautet, lauten, liegen,
    wird, ob
  is past: war, waren, wurde, wurden, gab, ging, hatte
  past: gewesen, gegangen
  machines: >-
    rechner, rechnern, rechners, computer, computern, pc, pcs, maschine, maschinen, knoten, kiste, kisten,
    geräte, gerät, cluster, flotte, nodes
  all: pro, jeweils, einzelnen
  any: >-
    irgendein, irgendeine, irgendeinem, irgendeiner, irgendwelche, irgendwo, irgendwas, etwas, jemand, einer
  and: aber, auch
  or: oder, als
  ask split-verb: wie sieht/siehts/schaut
  "on": auf, an
  with: mit
  with not: ohne
  not: nicht, kein, keine, keinen
  is runs: läuft, laufen
  other: >-
    was/wer verbraucht/belegt/nutzt, was ist ein/eine, warum, wieso, wenn, nie, vor, würde, soll,
    welches modell ist auf/das/da/gerade
  overview: überblick, übersicht, zusammenfassung, lagebericht, überblick/übersicht über
  most: meiste, meisten, höchste, höchsten, maximale, stärksten, längste
  least: wenigste, wenigsten, niedrigste, niedrigsten, geringste, geringsten, kürzeste
  more:most: mehr
  more:least: weniger
  total: insgesamt, zusammen, gesamt, gesamte, summe
  average: durchschnitt, durchschnittlich, durchschnittliche, schnitt
  ask sort: sortiere, sortiert
  most modifier:size: größte, größten
  least modifier:size: kleinste, kleinsten
  most modifier:used: vollste, vollsten
  most attribute:temperature: heißeste, heißesten, wärmste, wärmsten
  least attribute:temperature: kühlste, kühlsten, kälteste, kältesten
  most attribute:load: meisten/stärksten ausgelastet/belastet
  least attribute:load: wenigsten ausgelastet/belastet
  most attribute:uptime: am längsten
  compare:>: mehr/größer/höher/länger als, über, >
  compare:<: weniger/kleiner als, unter, <
  compare:>=: mindestens, oder mehr, >=
  compare:<=: höchstens, oder weniger, <=
  attribute:temperature compare:>: heißer/wärmer als
  unit:gb: gb, gib, gigabyte
  unit:gb*1000: tb, terabyte
  unit:gb*0.0009765625: mb, mib, megabyte
  unit:percent: prozent, %
  unit:celsius: grad, grad celsius, °c, °
  unit:hours*0.0166666667: minute, minuten
  unit:hours: stunde, stunden, h
  unit:hours*24: tag, tage, tagen
  unit:hours*168: woche, wochen
  unit:hours*720: monat, monate, monaten
  number:1 unit:hours: einer stunde
  number:1 unit:hours*168: eine/einer woche
  from: seit
  last: letzte, letzten, letzter, letztes, vergangenen, zuletzt
  since:yesterday: gestern
  since:today whole: heute, heute morgen/früh
  since:last-night whole: letzte/heute/über nacht
  since:monday whole: diese/dieser woche
  since:month whole: diesen/diesem monat
  since:7d whole: kürzlich, neulich, letzter zeit, letzten tagen
  since:monday: montag
  since:tuesday: dienstag
  since:wednesday: mittwoch
  since:thursday: donnerstag
  since:friday: freitag
  since:saturday: samstag
  since:sunday: sonntag
  event:all: geändert, verändert, änderungen, passiert, geschehen, getan, verlauf, ereignisse, neues
  event:installed present: installiert
  event:removed: entfernt, deinstalliert
  event:updated: aktualisiert, geupdatet
  event:restarted past: neu gestartet, neugestartet, rebootet
  event:failed: fehlgeschlagen
  event:added past: hinzugefügt, dazugekommen
  event:renamed: umbenannt
  event:configured: eingerichtet, konfiguriert
  event:online: geweckt, aufgeweckt
  event:offline: abgestürzt, ausfälle
  event:off: heruntergefahren
  verb:updated: update
  verb:restarted: neustart
  status:online: online, erreichbar, eingeschaltet, wach
  status:offline: offline, down, ausgefallen, unerreichbar
  status:off: aus, ausgeschaltet, schläft, schlafen
  state:ready: bereit
  modifier:free: frei, freie, freien, freier, freiem, übrig, verfügbar, genug
  modifier:used: belegt, benutzt, genutzt, nutzt, verbraucht, verbrauchen, verbrauch, zieht, ziehen, belegung
  ask modifier:used: wie voll
  modifier:size: groß, größe, kapazität
  modifier:bad: defekt, defekte, kaputt, kaputte
  level:high: voll, volle, fast/bald/zu voll/volle, hoch, hohe
  level:low: knapp, wenig, kaum, niedrig
  qualifier: version, ausstehend, ausstehende, offen, offene, verbaut, eingebaut
  is qualifier: braucht, brauchen, benötigt, benötigen, muss, müssen, unterstützt, unterstützen
  bundle:cpu,cores,memory,disks: hardware, ausstattung
  text:os: debian, ubuntu, trixie, bookworm
  text:cpu: intel, xeon, ryzen, celeron, pentium, i3, i5, i7
  text:gpu: nvidia
  text:model: dell, lenovo, hp, fujitsu, thinkpad, optiplex
  attribute:last_seen: zuletzt gesehen/online/erreichbar
  attribute:address: ip, ips, adresse, adressen, ip-adresse, ip-adressen
  attribute:mac: mac, mac-adresse, mac-adressen, mac adresse/adressen
  attribute:model: hersteller, marke, fabrikat, modell von
  which attribute:model is: was für ein modell/rechner ist, welches modell ist
  attribute:serial: seriennummer, seriennummern
  attribute:bios: bios, bios-version, firmware
  attribute:architecture: architektur
  attribute:groups: gruppen, labels
  which attribute:groups: welcher gruppe
  attribute:cpu: cpu, cpus, prozessor, prozessoren
  attribute:cores: kern, kerne, kernen, cpu-kerne, prozessorkerne, cores
  attribute:avx: avx
  attribute:gpu: gpu, gpus, grafikkarte, grafikkarten
  attribute:memory: ram, speicher, arbeitsspeicher, hauptspeicher
  attribute:memory_used: speicherauslastung, speicherverbrauch, ram-auslastung, ram-verbrauch
  attribute:disks: platte, platten, festplatte, festplatten, laufwerk, laufwerke
  attribute:ssd: ssd, ssds
  attribute:disk_free: platz, speicherplatz, plattenplatz, festplattenplatz, festplattenspeicher
  attribute:disk_used: plattenbelegung, festplattenbelegung
  attribute:disk_failing: smart-fehler
  bundle:disk_failing: smart-status, smart-werte, platten/festplatten gesund
  attribute:load: last, auslastung, cpu-last, systemlast
  attribute:cpu_usage: cpu-auslastung, prozessorauslastung
  attribute:network_in: empfangsrate
  attribute:network_out: senderate
  bundle:network_in,network_out: netzwerkverkehr
  attribute:disk_read: leserate
  attribute:disk_write: schreibrate
  bundle:disk_read,disk_write: plattenverkehr
  ask attribute:load: wie ausgelastet, wie stark ausgelastet
  attribute:load level:high: ausgelastet, überlastet
  attribute:load level:low: leerlauf, untätig
  attribute:temperature: temperatur, temperaturen, cpu-temperatur
  ask attribute:temperature: wie heiß/warm, wie viel grad
  attribute:temperature level:high: heiß, zu warm, überhitzt
  attribute:battery: akku, akkus, akkustand, batterie
  attribute:os: betriebssystem, betriebssysteme, distribution, linux, debian-version
  attribute:kernel: kernel, kernelversion, kernel-version
  attribute:uptime: uptime, laufzeit, betriebszeit
  attribute:updates: >-
    updates, aktualisierungen, sicherheitsupdates, veraltet, updates/sicherheitsupdates aus,
    aktualisiert werden
  not attribute:updates: neuesten/aktuellen stand
  attribute:held_updates: zurückgehaltene/zurückgehaltenen updates/pakete
  attribute:reboot_required: >-
    einen neustart, neustart nötig/erforderlich/fällig, neu gestartet werden, neugestartet werden
  attribute:failed_units: >-
    fehlgeschlagene/ausgefallene/abgestürzte dienste/units, dienste/dienst fehlgeschlagen/ausgefallen,
    dienste sind fehlgeschlagen/ausgefallen
  attribute:users: benutzer, nutzer, angemeldet, eingeloggt
  attribute:power imperative: strom
  attribute:power: watt, stromverbrauch
  attribute:energy: energie, energieverbrauch, kwh

complaint:
  "-": >-
    warum, wieso, weshalb, woran, liegt, was, ist, sind, war, hat, wird, wurde, der, die, das, dem, den, ein,
    mein, meine, meinem, so, sehr, total, es, ich, mir, du, kann, kannst, bitte, mal, denn, mit, los, stimmt,
    nicht, mehr, ständig, immer, dauernd, wieder, heute, gerade, schon, alles, alle, rechner, computer, pc,
    cluster, dienst, läuft, geht, ab, schlägt, schlagen, untersuche, dass, eigentlich, plötzlich, nur,
    finde heraus, problem, von
  "on": auf
  job: job
  symptom:slow: langsam, lahm, träge, hängt, ruckelt, heiß, laut, ausgelastet, überlastet
  symptom:down: aus, offline, down, weg, tot, erreichbar, erreiche, antwortet, reagiert, ausgefallen
  symptom:failing: >-
    fehl, fehlgeschlagen, kaputt, stürzt, abgestürzt, startet, funktioniert, scheitert, stirbt, spinnt
  symptom:updates: apt, apt-get, update, updates, aktualisieren, installieren, pakete
  symptom:disk: platte, festplatte, voll, platz

manual:  # The manual is in English.
  "-": >-
    wie, kann, kannst, können, ich, man, wir, du, der, die, das, den, dem, des, ein, eine, einen, einem,
    einer, mein, meine, meinen, meinem, ist, sind, wird, werden, was, wo, wann, warum, welche, welcher,
    welches, zu, zum, zur, in, im, auf, an, am, mit, für, von, vom, bei, und, oder, wenn, es, gibt, bitte,
    mir, mich, sich, mache, machen, geht, funktioniert, bedeutet, muss, soll, brauche, braucht, hinzu, richte,
    einrichten, bekomme, finde, sagt, meldet, auch, möglich, um, her, stelle, lege, aus, nicht, per, über,
    tun, lasse, passiert, benutze, benutzen, nutze, nutzen, verwende, verwenden
  machine pc: rechner, rechnern, computer, maschine, maschinen, pc, pcs
  add: füge, hinzufügen, aufnehmen
  new: neu, neue, neuen, neuer, neues
  backup: sicherung, sicherungen, sichern, sichere, datensicherung
  restore: wiederherstellen, wieder her, zurückspielen
  update upgrade: aktualisiere, aktualisieren, aktualisierung
  install: installiere, installieren
  remove retire: entferne, entfernen, lösche, löschen
  rename: umbenennen, benenne
  change set: ändere, ändern, einstellen, wechsle, wechseln
  create new make: erstelle, erstellen, anlegen, erzeuge
  notification notify: benachrichtigung, benachrichtigungen, benachrichtigt, benachrichtigen
  mail email mailtos: e-mail, mail
  store kept keep: gespeichert, liegen, liegt, abgelegt
  wipe erase: gelöscht, formatieren
  disk: platte, platten, festplatte, festplatten
  memory: speicher, arbeitsspeicher, gedächtnis
  model expert: modell, modelle, sprachmodell, sprachmodelle, experte, experten
  voice talk: sprechen, reden, spreche, sprachsteuerung, stimme
  sign: anmelden, melde, einloggen
  key: schlüssel, api-schlüssel
  password: passwort
  certificate: zertifikat, zertifikate
  network: netz, netzwerk
  boot: booten, bootet, boote, netzwerkstart
  start: starten, startet, starte
  reboot: neustart, neu starten
  wake: wecken, wecke, aufwecken, einschalten
  power sleep: ausschalten, strom, strom sparen, schlafen
  schedule: zeitplan, zeitpläne, planen, plane
  package: paket, pakete, programm, programme
  group: gruppe, gruppen
  role: rolle, rollen
  user: benutzer, nutzer, konto
  application: anwendung, anwendungen
  uninstall: deinstalliere, deinstallieren
  setting: einstellung, einstellungen
  approval approve: freigabe, freigaben, freigeben, genehmigen, zustimmung
  log: protokoll, protokolle
  fail error: fehler, ausfällt, fehlschlägt
  own: eigene, eigenen, eigenes
  without: ohne
  offline internet: ohne internet
  try: ausprobieren, testen
  laboratory lab: labor
  control: steuerrechner, kontrollknoten
  phone: handy, smartphone, telefon
  raspberry arm64: raspberry pi
