#!/bin/sh
# enter.sh TREE COMMAND...: runs COMMAND in the Debian root filesystem TREE, on this host's kernel. If
# DRYDOCK_SHARED names a folder on this host, that folder is mounted at the same path inside TREE.
unset NODE_EXTRA_CA_CERTS
cd "$1" && shift && exec unshare --mount sh -ec '
  mount --bind . .
  cd "$PWD"
  mount --rbind /dev dev
  mount --rbind /sys sys
  mount -t proc proc proc
  if [ -n "$DRYDOCK_SHARED" ]; then mount --mkdir --bind "$DRYDOCK_SHARED" ".$DRYDOCK_SHARED"; fi
  pivot_root . mnt
  umount -l /mnt
  exec "$@"' sh "$@"
