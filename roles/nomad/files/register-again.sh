# A new cluster rejects clients until its first leader has made a signing key, and a rejected client
# waits 15 to 30 seconds. Only a restart shortens that. In any other case, this changes nothing.
has_logged() {
    run=$(systemctl show --property=InvocationID --value nomad.service)
    journalctl --output=cat "_SYSTEMD_INVOCATION_ID=$run" | grep --quiet --extended-regexp "$1"
}
has_key() {
    curl --silent --noproxy '*' --max-time 1 http://127.0.0.1:4646/.well-known/jwks.json | grep --quiet '"kid"'
}
has_leader() {
    curl --silent --fail --noproxy '*' --max-time 1 http://127.0.0.1:4646/v1/status/leader | grep --quiet :
}
tries=25
wait_until() {
    for _ in $(seq $tries); do
        "$@" && return
        sleep 0.3
    done
    return 1
}

wait_until has_logged 'node registration complete|error registering' || exit 0
has_logged 'error registering.*keyring' && wait_until has_key || exit 0
has_logged 'node registration complete' && exit
systemctl restart nomad.service || exit
echo restarted
wait_until has_logged 'node registration complete|error registering'
# The next server may restart only when this one is back.
tries=200
wait_until has_leader || true
