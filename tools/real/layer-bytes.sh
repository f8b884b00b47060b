#!/bin/sh
# Real layer sizes for package-sizes.test.ts. Runs a command on an overlay of a Debian root with the apt settings of
# Docker's images, and prints the size of the changes in bytes, and then gzipped. Needs root.
#
#   mmdebstrap --variant=minbase --hook-dir=/usr/share/mmdebstrap/hooks/merged-usr bookworm ROOT
#   unshare --mount --pid --fork sh layer-bytes.sh ROOT 'apt-get update && apt-get install -y git'
set -eu
root=$(realpath "$1")
work=$(mktemp -d)
trap 'umount -R "$work/merged"; rm -rf --one-file-system "$work"' EXIT
cd "$work"
mkdir -p upper work merged docker/etc/apt/apt.conf.d docker/usr/sbin
cat >docker/etc/apt/apt.conf.d/docker-clean <<'END'
DPkg::Post-Invoke { "rm -f /var/cache/apt/archives/*.deb /var/cache/apt/*.bin || true"; };
Dir::Cache::pkgcache "";
Dir::Cache::srcpkgcache "";
END
cat >docker/etc/apt/apt.conf.d/docker-others <<'END'
Acquire::GzipIndexes "true";
Acquire::Languages "none";
Apt::AutoRemove::SuggestsImportant "false";
DPkg::Options { "--force-unsafe-io"; };
END
# No server starts during a build.
printf '#!/bin/sh\nexit 101\n' >docker/usr/sbin/policy-rc.d
chmod +x docker/usr/sbin/policy-rc.d
cp /etc/hosts /etc/resolv.conf docker/etc
mount -t overlay -o "lowerdir=docker:$root,upperdir=upper,workdir=work" overlay merged
mount -t proc proc merged/proc
DEBIAN_FRONTEND=noninteractive chroot merged sh -ec "$2" >&2 </dev/null
find upper ! -type d -printf '%i %s\n' | sort -u | awk '{ sum += $2 } END { printf "%.0f ", sum }'
tar -C upper -cz . | wc -c
