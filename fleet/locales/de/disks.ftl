operation-forget-disk = Die ausgebaute Platte { $disk } von { $machines } vergessen
disk-forget-plan = meldet die Platte nicht mehr als verschwunden; es werden keine Daten gelöscht
disk-not-gone = Auf { $machine } fehlt keine Platte „{ $disk }“.
disk-not-gone-remedy = Baue sie erst aus und warte eine Minute. Hießen mehrere so, nenne ihre Seriennummer.
result-disk-forgotten = { $machine } erwartet die Platte { $detail } nicht mehr.
