manual-source = From the manual, “{ $title }”:
manual-no-match = I found nothing about that in the manual.
