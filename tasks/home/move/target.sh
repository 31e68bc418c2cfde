# The steps of a move on the new control node, and those that prepare a standby. Runs as root, in /.
set -eu
umask 022
work=var/lib/muster-move
source=usr/local/src/muster
site=etc/muster/site
# The role's file. While it exists, Muster's services do not start.
standby=etc/muster/standby
unit=finish-muster-move.service
log=var/log/muster-move.log

is_active() { [ -e etc/systemd/system/muster.target ] && [ ! -e $standby ]; }
refuse() { echo "$1" >&2; exit 1; }
lock() { exec 9>"$work/$1.lock"; flock 9; }
extract() { tar --extract --no-same-owner --warning=no-timestamp --directory="$1"; }

empty_databases() {
    for each in muster prefect; do
        runuser -u "$(stat -c %U var/lib/muster)" -- psql --quiet --dbname=$each \
            -c 'SET client_min_messages = warning; DROP SCHEMA public CASCADE; CREATE SCHEMA public'
    done
}

# A step goes on when its connection is lost, so the next attempt waits for it.
begin() {
    lock step
    # A former control node, whose services have stopped. It is no longer as it was installed.
    if [ -e etc/muster/superseded ] && [ ! -e $standby ]; then
        # An installation replaces its site, which may have the owner's git history.
        [ ! -d $site ] || cp -a $site "$(mktemp -d "$work/former-$(date +%F)-XXX")"
        rm -f $work/installed
        sync --file-system $work
        : >$standby
        sync $standby
    fi
    ! is_active || refuse "It is an active control node already."
}

action=$1
shift
[ -d $work ] || mkdir -m 700 $work
case $action in
    installed)
        begin
        [ ! -e $standby ] || cat $work/installed 2>/dev/null || :
        ;;
    install)
        begin
        # After a rollback, a standby gets older code. A takeover replaces what the newer one has migrated.
        if [ -e etc/systemd/system/muster-standby.service ]; then
            empty_databases
            rm -f opt/muster/source.json
        fi
        rm -rf $work/installed $work/new
        mkdir -p $work/new/site $source etc/muster
        extract $work/new
        find $source -mindepth 1 -maxdepth 1 ! -name .venv -exec rm -rf {} +
        find $work/new/source -mindepth 1 -maxdepth 1 -exec mv -t $source {} +
        for each in $work/former-*/site; do
            [ ! -d "$each" ] || echo "A copy of its former site folder is in /$each."
        done
        rm -rf $site
        mv $work/new/site $site
        chmod 700 $site
        chmod 755 $source/muster
        /$source/muster --help >/dev/null 9>&-
        MUSTER_SITE=/$site /$source/.venv/bin/python -P -m cli.control_node.arrival install 9>&-
        rm -rf $work/new
        sync
        echo "$1" >$work/installed
        ;;
    free)
        df --output=avail --block-size=1 "./$1" | tail -n 1
        ;;
    list)
        [ ! -d "./$1" ] || find "./$1" -type f -printf '%s %Ts %P\n'
        ;;
    copy)
        begin
        mkdir -p "./$1"
        extract "./$1"
        chown -R --reference=var/lib/muster "./$1"
        ;;
    load)
        begin
        rm -rf $work/state $work/offer-*
        mkdir $work/state
        extract $work/state
        MUSTER_CONFIG=/etc/muster/muster.toml opt/muster/.venv/bin/python -P \
            -m cli.control_node.arrival load "$2" 9>&-
        : >"$work/offer-$1"
        ;;
    # These two exclude each other: a commit that arrives after a withdrawal fails.
    commit)
        lock commit
        [ -e "$work/offer-$1" ] || refuse "This attempt was withdrawn."
        rm -f $standby
        sync etc/muster
        systemctl start --no-block $unit
        ;;
    withdraw)
        lock commit
        rm -f $work/offer-*
        if is_active; then sync etc/muster; echo committed; else echo withdrawn; fi
        ;;
    finish)
        is_active || refuse "It is not an active control node."
        [ -e etc/systemd/system/$unit ] || exit 0
        systemctl reset-failed $unit 2>/dev/null || :
        systemctl start --no-block $unit
        is_busy() { [ -n "$(systemctl show -P Job $unit)" ] || [ "$(systemctl is-active $unit)" = activating ]; }
        while is_busy; do sleep 2; done &
        tail --lines=0 --follow --pid=$! $log
        [ ! -e etc/systemd/system/$unit ] || refuse "$(tail -n 4 $log)"
        ;;
    watch)
        begin
        opt/muster/.venv/bin/python -P -m cli.control_node.arrival watch 9>&-
        ;;
    dismiss)
        [ -e $standby ] || exit 0
        begin
        for each in muster-standby.service muster-console.service; do
            systemctl disable --now $each 2>/dev/null || :
            rm -f etc/systemd/system/$each
        done
        rm -rf var/lib/muster-standby $work/state $work/installed etc/muster/provisioning_api.json
        find $site var/lib/muster ! -type d -delete
        # A former control node has these too.
        rm -f "usr/local/lib/muster/backups/local-$1/recovery_kit.json"
        empty_databases
        # The owner's settings go. nginx may serve applications, and needs new certificates to start.
        sed -i -E '/^(home|cache_dir|database_url|(agent_)?public_url|lan_addresses|domain) =/!d' etc/muster/muster.toml
        systemctl restart muster-prepare.service
        ;;
    sign-in)
        exec usr/local/bin/muster sign-in
        ;;
esac
