#!/bin/sh
# Wrapper for the installer's trimtemplates, which keeps only English on PCs with little memory. It
# pretends to be such a PC, but only for this call: with the mark, the installer would load less.
MARK=/var/lib/lowmem
[ ! -e "$MARK" ] || exec /usr/bin/trimtemplates.debian "$@"
: > "$MARK"
/usr/bin/trimtemplates.debian "$@"
rm "$MARK"
