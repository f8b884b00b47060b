#!/bin/sh
# Makes the disk that all nodes start from, without images: a Debian's settings, nothing of this host's own.
# Runs in a mount namespace of its own.
#
#   disk.sh FOLDER OWNER BYTES FILES
#
# makes FOLDER/disk.img, as large as BYTES but taking only the room that is used; FILES is a folder that is
# copied onto it; OWNER is the host's number for the nodes' root.
set -e
folder=$1 owner=$2 files=$4
truncate -s "$3" "$folder/disk.img"
mkfs.ext4 -q -F -b 4096 -m 0 -O ^has_journal -E lazy_itable_init=1,nodiscard "$folder/disk.img"
mkdir -p "$folder/disk"
mount -o loop,discard "$folder/disk.img" "$folder/disk"
cd "$folder/disk"
mkdir -p etc home mnt opt root srv tmp usr-local/bin usr-local/sbin var/lib/docker var/log var/tmp
ln -s /run var/run
ln -s /run/lock var/lock
for path in alternatives bash.bashrc bash_completion.d debian_version ethertypes iproute2 ld.so.cache \
  ld.so.conf ld.so.conf.d localtime mime.types nsswitch.conf os-release profile profile.d protocols rpc \
  services skel terminfo; do
  if [ -e "/etc/$path" ]; then cp -a "/etc/$path" etc/; fi
done
cp -R "$files/." .
# All that these machines can reach over TLS is the Hub of their LAN.
mkdir -p etc/ssl/certs
cp "$folder/hub.crt" etc/ssl/certs/ca-certificates.crt
# Tools that this host has not (ping, vi, ...) are busybox's.
for tool in $(busybox --list); do
  if ! [ -e "/usr/bin/$tool" ] && ! [ -e "/usr/sbin/$tool" ]; then
    ln -s /usr/bin/busybox "usr-local/bin/$tool"
  fi
done
ln -s /proc/mounts etc/mtab
chmod 700 root
chmod 1777 tmp var/tmp
chown -hR "$owner:$owner" .
