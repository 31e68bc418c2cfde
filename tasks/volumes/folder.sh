# Usage: sh folder.sh ACTION FOLDER. Runs as root on the machine of a host volume.
set -eu
umask 022
folder=$(realpath --canonicalize-missing -- "$2")

fail() {
    echo "$1" >&2
    exit 1
}

archive() {
    tar --numeric-owner --acls --xattrs --xattrs-include='*' --file=- "$@"
}

move_files() {
    find "$1" -mindepth 1 -maxdepth 1 ! -name .muster-restore -exec mv --target-directory="$2" -- {} +
}

has_files() {
    [ -n "$(find "$folder" -mindepth 1 -maxdepth 1 ! -name lost+found ! -name .muster-restore -print -quit)" ]
}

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
pack)
    [ -d "$folder" ] || fail "the folder is missing; muster volume restore brings it back"
    # A fixed order and no access times let restic deduplicate. 1 means that a file changed while tar read it.
    archive --create --sparse --format=posix --sort=name --pax-option=delete=atime,delete=ctime \
        --warning=no-file-changed --warning=no-file-removed --warning=no-file-ignored \
        --exclude=./.muster-restore --directory="$folder" . || [ $? = 1 ]
    ;;
unpack)
    mkdir --parents -- "${work%/*}/"
    [ -e "$work" ] || mkdir --mode=700 -- "$work"
    # A job may have made it, or a link in its place.
    [ "$(stat --format=%u:%a -- "$work")" = 0:700 ] || fail "$work is not root's private folder; move it away"
    rm -rf -- "$work/new"
    mkdir -- "$work/new"
    # In an empty folder, tar writes through no link, and it refuses names with "..".
    archive --extract --same-permissions --directory="$work/new" || {
        rm -rf -- "$work/new"
        rmdir --ignore-fail-on-non-empty -- "$work"
        exit 1
    }
    sync --file-system -- "$work"
    ;;
replace)
    # Prints where the earlier files are.
    trap '' HUP PIPE
    [ -d "$work/new" ] || fail "$work/new is missing"
    old=
    if [ -d "$folder" ] && [ -n "$(ls -A -- "$folder")" ]; then
        old=$(mktemp --directory -- "$work/before-$(date -u +%Y%m%dT%H%M%SZ)-XXX")
    fi
    if [ "${work%/*}" = "$folder" ]; then
        move_files "$folder" "$old"
        move_files "$work/new" "$folder"
        chown --reference="$work/new" -- "$folder"
        chmod --reference="$work/new" -- "$folder"
        rmdir -- "$work/new"
    else
        if [ -n "$old" ]; then mv --no-target-directory -- "$folder" "$old"; fi
        mv --no-target-directory -- "$work/new" "$folder"
    fi
    sync --file-system -- "$folder"
    echo "$old"
    ;;
esac
