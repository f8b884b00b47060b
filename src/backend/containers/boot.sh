#!/bin/sh
# The first program of a machine that is a container: gives it a disk with an end, and the settings that Docker
# puts its own in place of, and from then on only buries the dead.
#
#   init BYTES
set -e
disk=/boot/disk/image
if ! [ -e "$disk" ]; then
  truncate -s "$1" "$disk"
  mkfs.ext4 -q -F -m 0 -O ^has_journal -E lazy_itable_init=1,nodiscard "$disk"
fi
# The host's devices are there for this moment only. A machine that has lost its power may still be letting go of
# the disk: mounted twice, it would be destroyed.
attach='mount -t devtmpfs dev /dev
while [ -n "$(losetup -j "$0")" ]; do sleep 0.05; done
# A host that lost its power has left it in the middle of a change.
e2fsck -y "$0" >/dev/null 2>&1
losetup -f --show "$0"'
loop=$(unshare --mount sh -c "$attach" "$disk")
IFS=: read -r major minor <"/sys/block/${loop#/dev/}/dev"
mknod "$loop" b "$major" "$minor"
mount "$loop" /boot/disk
losetup -d "$loop"
rm "$loop"
for path in home opt root srv var; do
  if ! [ -e "/boot/disk/$path" ]; then cp -a "/$path" /boot/disk; fi
  mount --bind "/boot/disk/$path" "/$path"
done
cat /boot/hosts >/etc/hosts
cat /boot/resolv.conf >/etc/resolv.conf
mkdir -p /run/lock /run/docker
for path in /sys $(sed -nE 's#^[^ ]+ (/sys/fs/cgroup[^ ]*) .*#\1#p' /proc/mounts); do
  mount -o remount,bind,rw "$path"
done
groups=/sys/fs/cgroup
if [ -e "$groups/cgroup.controllers" ]; then
  # In version 2 no process may live in a group that is divided.
  mkdir -p "$groups/init"
  xargs -rn1 <"$groups/cgroup.procs" >"$groups/init/cgroup.procs" || true
  sed -e 's/ / +/g' -e 's/^/+/' <"$groups/cgroup.controllers" >"$groups/cgroup.subtree_control"
fi
: >/run/booted
exec </dev/null >/dev/null 2>&1
while :; do
  sleep 1000000 &
  wait $!
done
