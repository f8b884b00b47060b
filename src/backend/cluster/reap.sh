#!/bin/sh
# Waits until the backend is gone, then until another one has taken its clusters over. If none comes, it ends all
# that runs of them and removes their control groups; disks stay.
#
#   reap.sh CLAIM SECONDS OWN-GROUP... -- GROUP...
#
# The next backend takes the file CLAIM away, and with it the clusters.
claim=$1 seconds=$2
shift 2
own=
while [ "$1" != -- ]; do own="$own $1"; shift; done
shift

# Leaves its own groups, which can then be removed.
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

# Writes a value to all settings of that name.
set_all() { find "$@" -name "$name" -exec sh -c 'for f; do echo "$0" >"$f"; done' "$value" {} + 2>/dev/null; }
inside=$(printf '^NSpid:\t[0-9]*\t')

for try in $(seq 400); do
  pids=$(find "$@" -name cgroup.procs -exec cat {} + 2>/dev/null | sort -un | grep -v '^0$')
  # Who waits outside for a program in a node goes last, or nobody might bury it.
  deep=$(for pid in $pids; do grep -q "$inside" "/proc/$pid/status" 2>/dev/null && echo "$pid"; done)
  if [ -n "$deep" ] && [ "$try" -lt 50 ]; then pids=$deep; fi
  if [ -n "$pids" ]; then kill -9 $pids 2>/dev/null; fi
  # What is frozen does not die, and what gets little processor time dies slowly.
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
