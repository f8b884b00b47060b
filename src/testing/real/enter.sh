#!/bin/sh
# enter.sh TREE COMMAND...: runs a program of another Debian on this host's kernel. Where DRYDOCK_SHARED names a
# folder of this host, it is in there too.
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
