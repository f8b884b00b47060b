#!/bin/sh
# A watchdog that waits for the backend to exit, and then gives a new backend SECONDS to take over its clusters.
# If none does, the watchdog kills the clusters' processes and removes their cgroups. Disks are kept.
#
#   reap.sh CLAIM SECONDS OWN-GROUP... -- GROUP...
#
# A new backend takes over the clusters by removing the file CLAIM. Each OWN-GROUP is a cgroup of this script,
# and each GROUP is a cgroup of the clusters.
claim=$1 seconds=$2
shift 2
own=
while [ "$1" != -- ]; do own="$own $1"; shift; done
shift

# Moves this script out of its own cgroups, removes those cgroups and exits.
leave() {
  for group in $own; do
    echo $$ >"$(dirname "$group")/cgroup.procs"
    rmdir "$group"
  done 2>/dev/null
  exit 0
}

read -r word wanted
case $word in
  done) rm -f "$claim"; leave ;;
  wait) seconds=$wanted ;;
esac
runs() { find "$@" -name cgroup.procs -exec cat {} + 2>/dev/null | grep -qv '^0$'; }
for second in $(seq "$seconds"); do
  if ! [ -e "$claim" ]; then leave; fi
  if ! runs "$@"; then break; fi
  sleep 1
done
rm "$claim" 2>/dev/null || leave

# Writes $value to every file called $name in the given cgroups and their descendants.
set_all() { find "$@" -name "$name" -exec sh -c 'for f; do echo "$0" >"$f"; done' "$value" {} + 2>/dev/null; }
inside=$(printf '^NSpid:\t[0-9]*\t')

for try in $(seq 400); do
  pids=$(find "$@" -name cgroup.procs -exec cat {} + 2>/dev/null | sort -un | grep -v '^0$')
  # Kill the processes inside the nodes first, so that their parents on the host are still there to reap them.
  deep=$(for pid in $pids; do grep -q "$inside" "/proc/$pid/status" 2>/dev/null && echo "$pid"; done)
  if [ -n "$deep" ] && [ "$try" -lt 50 ]; then pids=$deep; fi
  if [ -n "$pids" ]; then kill -9 $pids 2>/dev/null; fi
  # Thaw the cgroups and lift their CPU limits, because a frozen process can't exit and a throttled one exits
  # slowly.
  name=freezer.state value=THAWED set_all "$@"
  name=cgroup.freeze value=0 set_all "$@"
  name=cpu.cfs_quota_us value=-1 set_all "$@"
  name=cpu.shares value=262144 set_all "$@"
  find "$@" -depth -type d -exec rmdir {} \; 2>/dev/null
  left=$(ls -d "$@" 2>/dev/null)
  if [ -z "$left" ]; then break; fi
  sleep 0.05
done
leave
