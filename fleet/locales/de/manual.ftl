manual-source = Aus dem englischen Handbuch, „{ $title }“:
manual-no-match = Dazu habe ich im Handbuch nichts gefunden.
