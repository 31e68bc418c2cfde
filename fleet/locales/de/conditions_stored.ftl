condition-term-damaged = term.json in Musters Ordner ist beschädigt. Dieses Muster wurde vielleicht ersetzt und ändert deshalb nichts.
condition-term-damaged-remedy = Wenn ein anderes Muster diese Rechner verwaltet, nutze jenes. Sonst führe aus: muster take-over
