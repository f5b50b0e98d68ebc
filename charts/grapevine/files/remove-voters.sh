#!/bin/sh
# remove-voters.sh NAME REPLICAS BEFORE: takes the votes from the pods that go when the StatefulSet NAME is scaled to REPLICAS.
# BEFORE is the current number of pods, or 0 to ask the cluster for its members and voters.
# It succeeds only if it knows that no running voter is removed.
name=$1
replicas=$2
before=$3

refuse() {
    echo "$1, so no pod was removed."
    echo "To go on at the risk of the quorum, set scaleDownHook.enabled to false, or run helm with --no-hooks."
    exit 1
}

# Prints the ordinals of the members and voters. Fails unless a pod of this StatefulSet answers.
members() {
    grapevine cluster --json | grep -oE "\"$name-[0-9]+\"" | sed 's/.*-//; s/"//' | sort -nu | grep .
}

addresses() {
    for host; do
        getent ahosts "$host"
    done | cut -d ' ' -f 1 | sort -u
}

# The headless Service lists every running pod, ready or not, and DNS needs neither a token nor a certificate.
require_that_running_pods_stay() {
    running=$(addresses "$name-gossip" "$name-$replicas.$name-gossip")
    # getent fails in the same way for an unknown name and for an unreachable name server.
    [ -n "$(addresses kubernetes.default.svc)" ] ||
        refuse "Could neither ask the cluster nor DNS which pods are running"
    staying=$(for ordinal in $(seq 0 $((replicas - 1))); do addresses "$name-$ordinal.$name-gossip"; done)
    for address in $running; do
        echo "$staying" | grep -qxF "$address" ||
            refuse "Could not ask the cluster whether the departing pod at $address is a voter"
    done
}

if [ "$before" -gt 0 ]; then
    ordinals=$(seq 0 $((before - 1)))
elif ! ordinals=$(members); then
    # A first install, a change of TLS or tokens, and the rollback that repairs a cluster all end here.
    require_that_running_pods_stay
    echo "Could not ask the cluster, but no running pod is removed, so its voters stay as they are."
    exit 0
fi

set --
for ordinal in $ordinals; do
    [ "$ordinal" -lt "$replicas" ] || set -- "$@" "$name-$ordinal"
done
[ "$#" -gt 0 ] || exit 0

grapevine voters remove "$@"
status=$?
# Status 3 stands for HTTP 404, which a proxy may have sent too.
if [ "$status" -eq 3 ] && members >/dev/null; then
    echo "The pods run an earlier release, whose voters give up their seats when they stop."
elif [ "$status" -ne 0 ]; then
    refuse "Could not take the votes from $*"
fi
