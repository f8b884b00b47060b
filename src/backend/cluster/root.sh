#!/bin/sh
# Builds what a node sees as its root and boots the node there. Runs as the host's root in a mount and a
# process namespace of its own, which die with the node; nothing is mounted where the host could see it.
# What is mounted here is locked for the node, for it lives in another user namespace.
#
#   root.sh FOLDER USERS OWNER NAME [CONTROLLER=GROUP...]
#
# FOLDER holds disk.img and an empty folder `root`; USERS is a process in the nodes' user namespace; OWNER is
# the host's number for the nodes' root. GROUP is the node's part of a control group hierarchy; without a
# name before it, it is that of version 2.
set -e
folder=$1 owner=$3 name=$4
exec 9<"/proc/$2/ns/user"
shift 4

mount -t tmpfs -o "size=1m,mode=755,uid=$owner,gid=$owner" root "$folder/root"
# A host that lost its power has left it in the middle of a change. One in good order is not read.
e2fsck -y "$folder/disk.img" >/dev/null 2>&1 || true
# What is deleted takes no room of the host's any more. Without nodev, which the engine could not keep when it binds a folder again (BuildKit does); nobody in there
# can make a device.
mount -o loop,discard "$folder/disk.img" "$folder/disk"
# A copy of the seed's disk still belongs to the user that made it. Nobody in there sees this folder itself.
if [ "$(stat -c %u "$folder/disk")" != "$owner" ]; then chown -hR "$owner:$owner" "$folder/disk"; fi
cd "$folder/root"
mkdir boot dev proc run sys usr
for link in bin sbin lib lib32 lib64 libx32; do
  if [ -L "/$link" ]; then ln -s "usr/$link" "$link"; fi
done

# The system is the host's own, for reading; what a node writes is on its own disk.
mount --rbind /usr usr
mount -o remount,bind,ro usr
for path in etc home mnt opt root srv tmp var; do
  mkdir "$path"
  mount --bind "$folder/disk/$path" "$path"
done
mount --bind "$folder/disk/usr-local" usr/local
umount -l "$folder/disk"

mount -t tmpfs -o "size=64k,mode=755,uid=$owner,gid=$owner" dev dev
for device in null zero full random urandom tty; do
  : >"dev/$device"
  mount --bind "/dev/$device" "dev/$device"
done
mkdir dev/pts dev/shm
ln -s pts/ptmx dev/ptmx
ln -s /proc/self/fd dev/fd
for at in 0:stdin 1:stdout 2:stderr; do ln -s "fd/${at%%:*}" "dev/${at#*:}"; done

# Linux lets a user namespace mount proc and sysfs only where it sees whole ones already.
mount -t proc proc proc
mount --bind /sys sys
mkdir boot/groups boot/old
for group in "$@"; do
  at=boot/groups/${group%%=*}
  mkdir -p "$at"
  mount --bind "${group#*=}" "$at"
done
cp "$folder/boot.sh" boot/init

pivot_root . boot/old
cd /
umount -l boot/old
rmdir boot/old
mount -o remount,ro /
exec nsenter --user=/proc/self/fd/9 unshare --mount --pid --net --uts --ipc --cgroup --fork \
  --kill-child --propagation private /bin/sh /boot/init "$name"
