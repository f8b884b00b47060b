#!/bin/sh
# debian.sh 12|13: creates a Debian root filesystem with its own kernel and Docker engine, and prints its path.
# The filesystem is cached. Each run copies Node.js, the backend and the integration tests to its /opt/drydock.
set -e
root=$(cd "$(dirname "$0")/../.." && pwd)
case $1 in
  12) suite=bookworm more= ;;
  13) suite=trixie more=,docker-cli,docker-buildx,docker-compose ;;
  *) echo "unsupported Debian version $1: expected 12 or 13" >&2; exit 2 ;;
esac
command -v mmdebstrap >/dev/null || { echo 'mmdebstrap is missing: apt-get install mmdebstrap' >&2; exit 1; }
tree=/var/lib/drydock-kernel/$1/tree

packages=linux-image-amd64,kmod,iproute2,procps,e2fsprogs,libstdc++6,libatomic1
packages=$packages,docker.io,nftables,busybox-static,curl,openssl$more
packages=$packages,psmisc,netcat-openbsd,python3-flask,python3-pip-whl,redis-server,docker-registry
packages=$packages,python3-redis,nginx,postgresql,openssh-server
if [ "$(cat "$tree/packages" 2>/dev/null)" != "$packages" ]; then
  rm -rf "$tree" "$tree.new"
  mkdir -p "${tree%/*}"
  mmdebstrap --quiet --variant=minbase --include="$packages" --dpkgopt=force-unsafe-io $suite "$tree.new" >&2
  echo "$packages" >"$tree.new/packages"
  mv "$tree.new" "$tree"
fi

# Bundle the programs now, because compiling TypeScript would take minutes on an emulated CPU.
own=$tree/opt/drydock
rm -rf "$own"
cd "$root"
node node_modules/vite/bin/vite.js build --configLoader native --logLevel error -c tools/build/real-tests.ts --outDir "$own/programs" >&2
tar -c src/backend node_modules/@lydell | tar -C "$own" --no-same-owner -x
mkdir "$own/dist"
echo '<html>' >"$own/dist/index.html"
echo '{ "type": "module" }' >"$own/package.json"
cp "$(command -v node)" "$own/node"
echo "$tree"
