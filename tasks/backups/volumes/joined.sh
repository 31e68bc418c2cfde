# Usage: sh joined.sh FOLDER COMMAND... Runs as root on the machine of a host volume.
# The command sees an application's outside paths mounted in its volume. Nothing else does, so
# deleting the volume never reaches them. muster-compose/outside.py writes the table.
set -eu
volume=$(realpath --canonicalize-missing -- "${1%/outside/*}")
table=/var/lib/muster-compose/joined$volume.paths
shift
export MUSTER_JOINED="$table"
[ -f "$table" ] || exec "$@"
# A container may have put a link into a path, so the folder is entered, checked, and then mounted.
exec unshare --mount --propagation slave sh -euc '
while IFS= read -r line; do
    place=$1/${line%% *} path=${line#* }
    if cd -P "$place" 2>/dev/null && [ "$PWD" = "$place" ] && [ -z "$(ls -A)" ] &&
        cd -P "$path" 2>/dev/null && [ "$PWD" = "$path" ]; then
        mount --no-mtab --no-canonicalize --rbind /proc/self/cwd "$place"
    fi
done <"$2"
cd /
shift 2
exec "$@"' sh "$volume" "$table" "$@"
