#!/bin/sh
# `npm run real:kernel [-- 12|13 [PROOF...]]`: proofs in an emulated host, a fresh Debian with its own kernel. It has
# no network card, and nothing of this host but a copy of Node and of the proofs. Its time runs by instructions, not by
# the clock: no load of this host can make anything in there late.
#
# PROOF is kernel, isolation or power-cut; all if none is named. The Debian is made once and kept.
# With DRYDOCK_LAST=5, isolation makes only its last five attempts.
set -e
here=$(dirname "$0")
debian=${1:-13}
usage='Usage:  npm run real:kernel -- 12|13 [kernel] [isolation] [power-cut]'
case $debian in
  12 | 13) ;;
  -h | --help) echo "$usage"; exit 0 ;;
  *) echo "$usage" >&2; exit 2 ;;
esac
if [ $# -gt 0 ]; then shift; fi
command -v qemu-system-x86_64 >/dev/null || { echo 'qemu is missing: apt-get install qemu-system-x86' >&2; exit 1; }
tree=$(sh "$here/debian.sh" "$debian")
work=${tree%/*} own=$tree/opt/drydock
state=/var/lib/drydock-emulated

# To build images would take an emulated processor minutes: that Debian's programs do it on this host's kernel.
DRYDOCK_PROOF_STATE=$state unshare --net sh "$here/enter.sh" "$tree" /opt/drydock/node /opt/drydock/programs/seed.js

cat >"$own/init" <<EOS
#!/bin/sh
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/root DRYDOCK_PROOF_STATE=$state
mkdir -p /dev/shm
mount -t cgroup2 cgroup2 /sys/fs/cgroup
ip link set lo up
/opt/drydock/node /opt/drydock/programs/\$proof.js </dev/null 2>&1 | cat
busybox poweroff -f
EOS
chmod +x "$own/init"

# Boots it for one proof. Its power goes when that asks for it.
boot() {
  qemu-system-x86_64 -accel tcg -icount shift=0,sleep=off -m 3000 -nodefaults -nic none -nographic -serial stdio \
    -no-reboot -smbios type=1,product=drydock-emulated-host -pidfile "$work/pid" \
    -kernel "$tree"/boot/vmlinuz-* -initrd "$tree"/boot/initrd.img-* \
    -append "console=ttyS0 root=/dev/vda rw init=/opt/drydock/init nokaslr mitigations=off panic=-1 quiet loglevel=1 proof=$1 DRYDOCK_LAST=${DRYDOCK_LAST:-0}" \
    -drive "file=$work/disk.img,if=virtio,format=raw,cache=unsafe" </dev/null |
    while IFS= read -r line; do
      printf '%s\n' "$line"
      case $line in 'Cut the power now.'*) kill -9 "$(cat "$work/pid")" ;; esac
    done | tee "$work/$1.txt"
}

trap 'rm -f "$work/disk.img" "$work/pid"' EXIT
failed=0
for proof in ${*:-kernel isolation power-cut}; do
  rm -f "$work/disk.img"
  mkfs.ext4 -q -d "$tree" "$work/disk.img" 12G >/dev/null
  boot "$proof"
  if grep -q '^Cut the power now' "$work/$proof.txt"; then boot "$proof"; fi
  grep -q '^[1-9][0-9]* passed, 0 failed' "$work/$proof.txt" || failed=1
done
exit $failed
