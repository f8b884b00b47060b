#!/bin/sh
# record.sh: runs the commands of session.txt in the virtual machine of `sh tools/real/kernel.sh`, booted with systemd,
# and rewrites that file with their output. DRYDOCK_TREE names a root filesystem that debian.sh already made.
set -e
here=$(dirname "$0")
tree=${DRYDOCK_TREE:-$(sh "$here/../../../tools/real/debian.sh" 13)}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

sed -n 's/^\$ //p' "$here/session.txt" >"$tree/opt/drydock/commands"
cat >"$tree/opt/drydock/record" <<'EOS'
#!/bin/bash
systemctl start docker
mkdir -p /image/bin && cp /bin/busybox /image/bin && chroot /image /bin/busybox --install -s /bin
tar -C /image -c . | docker import - busybox
while IFS= read -r line; do
  echo "\$ $line"
  bash -c "$line" </dev/null 2>&1
done </opt/drydock/commands | cat >/dev/ttyS1
busybox poweroff -f
EOS
chmod +x "$tree/opt/drydock/record"
mkfs.ext4 -q -d "$tree" "$work/disk.img" 4G >/dev/null
qemu-system-x86_64 -accel tcg -m 2000 -nodefaults -nic none -nographic -no-reboot \
  -serial stdio -serial "file:$work/output" -kernel "$tree"/boot/vmlinuz-* -initrd "$tree"/boot/initrd.img-* \
  -append 'console=ttyS0 root=/dev/vda rw init=/lib/systemd/systemd systemd.run=/opt/drydock/record mitigations=off apparmor=0 panic=-1 quiet' \
  -drive "file=$work/disk.img,if=virtio,format=raw,cache=unsafe" </dev/null
test -s "$work/output"
tr -d '\r' <"$work/output" >"$here/session.txt"
