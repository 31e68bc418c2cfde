# Usage: sh joined.sh FOLDER COMMAND... Runs as root on the machine of a host volume.
# The command sees an application's outside paths mounted in its volume. Nothing else does, so
# deleting the volume never reaches them. muster-compose/outside.py writes the table.
# MUSTER_UNJOINED lists the places to leave empty; the word "files" stands for all single files.
set -eu
volume=$(realpath --canonicalize-missing -- "${1%/outside/*}")
table=/var/lib/muster-compose/joined$volume.paths
shift
export MUSTER_JOINED="$table"
[ -f "$table" ] || exec "$@"
# A container may have put a link into a path, so the path is opened, checked, and then mounted.
exec unshare --mount --propagation slave sh -euc '
volume=$1 table=$2
shift 2
is_wanted() { case " ${MUSTER_UNJOINED:-} " in *" $1 "*) return 1 ;; esac; }
is_free() { cd -P "$1" 2>/dev/null && [ "$PWD" = "$1" ] && [ -z "$(ls -A)" ]; }
while IFS= read -r line; do
    name=${line%% *} path=${line#* }
    place=$volume/$name
    case $name in
    outside/*/*)
        # A file needs a file to be mounted on. Its place is a folder, and must stay empty.
        if is_wanted files && is_free "${place%/*}" && [ -f "$path" ] && exec 3<"$path" &&
            [ "$(readlink /proc/self/fd/3)" = "$path" ]; then
            stub=$table.files/$name
            [ -e "$stub" ] || { mkdir --parents -- "${stub%/*}" && : >"$stub"; }
            mount --no-mtab --bind "${stub%/*}" "${place%/*}"
            mount --no-mtab --no-canonicalize --bind /proc/self/fd/3 "$place"
        fi
        ;;
    *)
        if is_wanted "$name" && is_free "$place" &&
            cd -P "$path" 2>/dev/null && [ "$PWD" = "$path" ]; then
            mount --no-mtab --no-canonicalize --rbind /proc/self/cwd "$place"
        fi
        ;;
    esac
done <"$table"
cd /
exec "$@" 3<&-' sh "$volume" "$table" "$@"
