# Usage: sh folder.sh ACTION FOLDER [ARGUMENT]. Runs as root on the machine of a host volume.
set -eu
umask 022
folder=$(realpath --canonicalize-missing -- "$2")

fail() {
    echo "$1" >&2
    exit 1
}

has_files() {
    [ -n "$(find "$folder" -mindepth 1 -maxdepth 1 ! -name lost+found ! -name .muster-restore -print -quit)" ]
}

# A container may have put a link into the path, which root must not follow.
is_folder() {
    [ -d "$folder/$1" ] && [ "$(realpath -- "$folder/$1")" = "$folder${1:+/$1}" ]
}

prepare() {
    mkdir --parents -- "${work%/*}/"
    [ -e "$work" ] || mkdir --mode=700 -- "$work"
    # A job may have made it, or a link in its place.
    [ "$(stat --format=%u:%a -- "$work")" = 0:700 ] || fail "$work is not root's private folder; move it away"
    rm -rf -- "$work/new" "$work/unpacked"
}

# Without its disk, the folder is not the volume. The dot triggers an automount.
above=$folder
while [ "${above#/}" ]; do
    if findmnt --fstab --mountpoint "$above" >/dev/null 2>&1 && ! mountpoint --quiet -- "$above/."; then
        echo "$above is in /etc/fstab, but is not mounted" >&2
        exit 32
    fi
    above=${above%/*}
done
[ "$folder" != / ] || fail "/ is not a folder of a job's data"
# A restore must stay on the folder's file system, and a mount point cannot be renamed.
if mountpoint --quiet -- "$folder"; then work=$folder/.muster-restore; else work=$folder.muster-restore; fi

case $1 in
state)
    if [ ! -e "$folder" ]; then echo missing
    elif [ -d "$folder" ] && ! has_files; then echo empty
    elif [ -d "$work" ]; then echo restored
    else echo used
    fi
    ;;
backup)
    [ -d "$folder" ] || fail "the folder is missing; muster volume restore brings it back"
    exec python3 -I -X utf8 -c "$3"
    ;;
prepare)
    prepare
    echo "$work"
    ;;
join) # PLACE PATH: back a restored folder up also before its application has started
    [ -d "$4" ] || exit 0
    mkdir --parents -- "$folder/$3" "${MUSTER_JOINED%/*}"
    cut --delimiter=' ' --fields=1 -- "$MUSTER_JOINED" 2>/dev/null | grep --quiet --line-regexp --fixed-strings -- "$3" ||
        printf '%s %s\n' "$3" "$4" >>"$MUSTER_JOINED"
    sync -- "$MUSTER_JOINED"
    ;;
drop-copy) # PLACE PATH: empty a restored place whose path has the same files, so that it stays in use
    top=$(echo "$3" | cut --delimiter=/ --fields=1,2)
    is_folder "$top" && [ -n "$(ls -A -- "$folder/$top")" ] || { echo same; exit 0; }
    diff --recursive --brief --no-dereference -- "$folder/$3" "$(realpath -- "$4")" >/dev/null 2>&1 || exit 0
    prepare
    mv --no-target-directory -- "$folder/$top" "$work/new" # in one step, since a part would count as all
    mkdir -- "$folder/$top"
    rm -rf -- "$work/new"
    echo same
    ;;
layout | look | space | restore)
    exec python3 -I -X utf8 -c "$3"
    ;;
has-folder) # PATH
    if is_folder "$3"; then echo yes; fi
    ;;
pack) # PATH TAR_OPTION...
    is_folder "$3" || fail "$3 is not a folder"
    path=$3
    shift 3
    exec tar --numeric-owner --acls --xattrs --xattrs-include='*' --file=- --create --sparse \
        --no-unquote --directory="$folder" --anchored --no-wildcards "$@" -- "./$path"
    ;;
unpack)
    # The work folder of an earlier restore marks the volume as restored.
    if [ -e "$work" ]; then is_new=; else is_new=yes; fi
    prepare
    mkdir -- "$work/new"
    # In an empty folder, tar writes through no link, and it refuses names with "..".
    tar --numeric-owner --acls --xattrs --xattrs-include='*' --file=- \
        --extract --same-permissions --no-unquote --directory="$work/new" || {
        rm -rf -- "$work/new"
        [ -z "$is_new" ] || rmdir --ignore-fail-on-non-empty -- "$work"
        exit 1
    }
    ;;
replace)
    trap '' HUP PIPE
    exec python3 -I -X utf8 -c "$3" "$work"
    ;;
esac
