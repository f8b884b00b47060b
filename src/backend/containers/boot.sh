#!/bin/sh
# The init process of a node that runs as a container. It mounts a disk of size BYTES, restores the /etc/hosts
# and /etc/resolv.conf that Docker has replaced, and then only reaps zombie processes.
#
#   init BYTES
set -e
disk=/boot/disk/image
if ! [ -e "$disk" ]; then
  truncate -s "$1" "$disk"
  mkfs.ext4 -q -F -m 0 -O ^has_journal -E lazy_itable_init=1,nodiscard "$disk"
fi
# Attach the disk to a loop device, in a temporary mount namespace that has the host's devices. First wait until
# the node's previous boot has released the disk, because mounting it twice would corrupt it.
attach='mount -t devtmpfs dev /dev
while [ -n "$(losetup -j "$0")" ]; do sleep 0.05; done
# Repair the filesystem, in case the host lost power during a write.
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
  # Move all processes to a child cgroup. In cgroup v2, a cgroup that contains processes can't enable
  # controllers for its children.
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
