#!/bin/sh
# report.sh PHASE [MESSAGE]: report this machine's progress to Muster. The exit status is wget's: 8 if
# Muster refuses the report, another one if it is unreachable for about a minute.
# The token is in a file for root, so that it is in no process list. wget follows no redirects, which
# could send the token to another server.
set -u
umask 077
HERE=/muster

# json TEXT: a JSON string with only the printable ASCII characters of the text.
json() {
    printf '"%s"' "$(printf %s "$1" | tr '\n\t' '  ' | tr -cd '\40-\176' | cut -c 1-1000 | sed 's/[\\"]/\\&/g')"
}

body=$HERE/report.$$
printf '{"phase": %s, "message": %s}\n' "$(json "$1")" "$(json "${2:-}")" > "$body"
/usr/bin/wget --config="$HERE/wgetrc" --quiet --output-document=/dev/null --post-file="$body" http://192.0.2.1:8100/api/v1/installs/report < /dev/null
status=$?
rm -f "$body"
logger -t muster "reported $1 ${2:-} (status $status)"
exit "$status"
