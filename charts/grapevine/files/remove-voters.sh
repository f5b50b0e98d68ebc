#!/bin/sh
# remove-voters.sh NAME REPLICAS BEFORE: takes the votes from the pods that go when the StatefulSet NAME is scaled to REPLICAS.
# BEFORE is the current number of pods, or 0 to ask the cluster for its members and voters.
name=$1
replicas=$2
before=$3

if [ "$before" -gt 0 ]; then
    ordinals=$(seq 0 $((before - 1)))
elif cluster=$(grapevine cluster --json); then
    ordinals=$(printf '%s' "$cluster" | grep -oE "\"$name-[0-9]+\"" | sed 's/.*-//; s/"//' | sort -nu)
else
    # This may be the rollback that repairs the cluster. If it removes voters, their volumes stay, and strong keys wait for them.
    echo "The cluster does not answer, so its voters stay as they are."
    exit 0
fi

set --
for ordinal in $ordinals; do
    [ "$ordinal" -lt "$replicas" ] || set -- "$@" "$name-$ordinal"
done
[ "$#" -gt 0 ] || exit 0

grapevine voters remove "$@"
case $? in
    0) ;;
    3) echo "The pods run an earlier release, whose voters give up their seats when they stop." ;;
    *)
        echo "Could not take the votes from $*, so no pod was removed. To go on at the risk of the quorum, run helm with --no-hooks."
        exit 1
        ;;
esac
