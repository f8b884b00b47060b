#!/bin/sh
# sandbox.sh COMMAND...: runs COMMAND in a new network namespace with no route out, its own resolver and no proxy.
# Its only link leads to a second namespace, for the servers of internet.ts. DRYDOCK_INTERNET is a process in it.
# DRYDOCK_ENGINE may name a folder with another Docker's programs, which then replace the host's for COMMAND.
set -e
if [ "$1" != --inside ]; then
  exec env -i PATH="$PATH" HOME="$HOME" DRYDOCK_BROWSER="$DRYDOCK_BROWSER" DRYDOCK_ENGINE="$DRYDOCK_ENGINE" \
    DRYDOCK_RELEASE="$DRYDOCK_RELEASE" DRYDOCK_PROOF_STATE="${DRYDOCK_PROOF_STATE:-/var/lib/drydock-proof}" \
    unshare --net --mount sh "$0" --inside "$@"
fi
shift
[ "$(ip -o link show up)" = '' ] || { echo 'This is not a new network namespace.' >&2; exit 1; }

if [ -n "$DRYDOCK_ENGINE" ]; then
  for folder in /usr/bin /usr/sbin; do mount -t overlay -o "ro,lowerdir=$DRYDOCK_ENGINE:$folder" engine $folder; done
fi
resolver=$(mktemp)
unshare --net sleep infinity &
internet=$!
trap 'kill $internet; rm "$resolver"' EXIT
echo 'nameserver 198.51.100.2' >"$resolver"
mount --bind "$resolver" /etc/resolv.conf
while [ "$(readlink /proc/$internet/ns/net)" = "$(readlink /proc/self/ns/net)" ]; do sleep 0.05; done

ip link add uplink type veth peer name uplink netns $internet
link() { printf 'link set lo up\naddr add %s/24 dev uplink\nlink set uplink up\n' "$1"; }
link 198.51.100.1 | ip -batch -
link 198.51.100.2 | nsenter -t $internet -n ip -batch -
DRYDOCK_INTERNET=$internet "$@"
