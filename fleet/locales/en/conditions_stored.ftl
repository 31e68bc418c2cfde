condition-term-damaged = term.json in Muster's home is damaged. This Muster may have been replaced, so it changes nothing.
condition-term-damaged-remedy = If another Muster manages these machines, use that one. Otherwise run: muster take-over
