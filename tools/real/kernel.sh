#!/bin/sh
# `sh tools/real/kernel.sh [-- 12|13 [TEST...]]`: runs integration tests in a QEMU virtual machine with a fresh
# Debian and its own kernel. The VM has no network interface, and gets only copies of Node.js and the tests from
# this host. Its clock advances by instruction count, so load on this host can't cause timeouts in the VM.
#
# TEST is kernel, isolation or power-cut. By default, all three run. The Debian root filesystem is cached. With
# DRYDOCK_LAST=5, the isolation test runs only its last five escape attempts.
set -e
here=$(dirname "$0")
debian=${1:-13}
usage='Usage:  sh tools/real/kernel.sh 12|13 [kernel] [isolation] [power-cut]'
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

# Build the images before booting the VM, by running its programs on this host's kernel. The build would take
# minutes on an emulated CPU.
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

# Boots the VM to run one test. If the test prints "Cut the power now.", kills QEMU to simulate a power cut.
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
