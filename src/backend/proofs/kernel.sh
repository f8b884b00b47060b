#!/bin/sh
# `npm run real:kernel [-- 12|13 [PROOF...]]`: proofs in an emulated host, a fresh Debian with its own kernel. It has
# no network card, and nothing of this host but a copy of Node and of the proofs. Its time runs by instructions, not by
# the clock: no load of this host can make anything in there late.
#
# PROOF is kernel, isolation or power-cut; all if none is named. The Debian is made once and kept.
# With DRYDOCK_LAST=5, isolation makes only its last five attempts.
set -e
root=$(cd "$(dirname "$0")/../../.." && pwd)
debian=${1:-13}
case $debian in
  12) suite=bookworm more= ;;
  13) suite=trixie more=,docker-cli ;;
  *) echo 'usage: npm run real:kernel -- 12|13 [kernel] [isolation] [power-cut]' >&2; exit 2 ;;
esac
if [ $# -gt 0 ]; then shift; fi
for tool in qemu-system-x86_64 mmdebstrap; do
  command -v $tool >/dev/null || { echo "$tool is missing: apt-get install qemu-system-x86 mmdebstrap" >&2; exit 1; }
done
work=/var/lib/drydock-kernel/$debian
tree=$work/tree
state=/var/lib/drydock-emulated

if ! [ -e "$tree" ]; then
  packages=linux-image-amd64,kmod,iproute2,procps,e2fsprogs,libstdc++6,libatomic1,ipvsadm
  packages=$packages,docker.io,nftables,busybox-static,curl,openssl$more
  rm -rf "$tree.new"
  mkdir -p "$work"
  mmdebstrap --quiet --variant=minbase --include="$packages" --dpkgopt=force-unsafe-io $suite "$tree.new"
  mv "$tree.new" "$tree"
fi

# Bundled, for to translate TypeScript would take an emulated processor minutes.
own=$tree/opt/drydock
rm -rf "$own"
(cd "$root" && node node_modules/vite/bin/vite.js build --logLevel error -c src/headless/build/proofs.ts --outDir "$own/programs")
(cd "$root" && tar -c src/backend node_modules/@lydell) | tar -C "$own" --no-same-owner -x
mkdir "$own/dist"
echo '<html>' >"$own/dist/index.html"
echo '{ "type": "module" }' >"$own/package.json"
cp "$(command -v node)" "$own/node"

# So would building images: that Debian's programs do it on this host's kernel.
build='mount --bind . . && cd "$PWD" && mount --rbind /dev dev && mount --rbind /sys sys && mount -t proc proc proc &&
  pivot_root . mnt && umount -l /mnt && exec /opt/drydock/node /opt/drydock/programs/seed.js'
(cd "$tree" && DRYDOCK_PROOF_STATE=$state unshare --mount --net sh -c "$build")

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
