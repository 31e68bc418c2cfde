operation-clean-machines = Den Cache von apt, alte Kernel und das alte Journal auf { $machines } löschen
clean-plan = gibt { $total } frei: Cache von apt { $cache }, Journal { $journal }, alte Kernel { $kernels }{ $names ->
    [none] {""}
   *[other] {" "}({ $names })
}
clean-plan-nothing = hat nichts zu löschen
result-cleaned = Auf { $machine } sind { $detail } frei geworden.
result-nothing-to-clean = Nichts geändert: { $machine } hat keine Pakete im Cache, keine alten Kernel und keine alten Journal-Dateien.
