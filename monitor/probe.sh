# Runs on a machine for as long as Muster's SSH connection lasts, and answers one request per line.
# The muster_ metrics are those that the node exporter lacks, or refreshes only every 15 minutes.
readings() {
    echo "muster_cores $(nproc)"
    # The age of init, because a container shares /proc/uptime with its host.
    echo "muster_uptime_seconds $(ps -o etimes= -p 1 || cut -d ' ' -f 1 /proc/uptime)"
    [ ! -e /run/reboot-required ]
    echo "muster_reboot_required $?"
    consoles=$(cat /proc/[0-9]*/comm | grep -cx login)
    echo "muster_terminals $((consoles + $(ls /dev/pts | grep -c '^[0-9]')))"
    echo "muster_auto_reboot{time=\"$(apt-config dump --format %v Muster::Reboot-Time)\"} 1"
    curl --disable --silent --fail --max-time 6 --noproxy '*' \
        --unix-socket /run/muster-health.sock http://localhost/metrics
}

while printf '\n# muster: end\n' && read -r request; do
    [ "$request" != readings ] || readings 2> /dev/null < /dev/null
done
