#!/bin/sh
# Builds the labs' images inside a node from the host's programs, without network access, and prints which
# software each image really contains. Run it from the folder that contains this script.
set -e
exec 3>&1 >/dev/null
tell() { echo "  $*" >&3; }
# Copies programs and their shared libraries into the folder $1, preserving their paths.
copy_with_libraries() {
  to=$1
  shift
  cp -L --parents "$@" "$to"
  ldd "$@" 2>/dev/null | grep -o '/lib[^ ]*' | grep -v ':$' | sort -u | xargs -r cp -L --parents -t "$to"
}
# Gives the image `built` each of these names. A last instruction records the name, so that the page can tell
# where a built-in base image ends (api/built-in-images.ts).
name_built() {
  for image in "$@"; do
    printf 'FROM built\nLABEL drydock.image=%s\n' "${image%:latest}" | docker build -q -t "$image" -
  done
  docker rmi built
}
# Builds the folder $1 as the image `built`, with the other arguments as flags. Files that the base image already
# has are left out, because they would only hide its own.
build() {
  folder=$1
  shift
  (cd "$root" && find . -type f) | while read -r file; do
    if cmp -s "$root/$file" "$folder/root/$file"; then rm "$folder/root/$file"; fi
  done
  docker build -q -t built "$@" "$folder"
}
# Runs make_NAME to build an optional image. A failure is reported but doesn't stop the script.
try() {
  set +e
  (set -e; "make_$1") 2>why
  failed=$?
  set -e
  if [ $failed != 0 ]; then tell "could not build $1: $(tail -n 1 why)"; fi
}

root=$(mktemp -d)
mkdir -p "$root/bin" "$root/dev" "$root/etc" "$root/home" "$root/proc" "$root/root" "$root/sbin" "$root/sys" \
  "$root/run" "$root/tmp" "$root/usr/bin" "$root/usr/sbin" "$root/var/log" "$root/var/tmp"
chmod 1777 "$root/tmp" "$root/var/tmp"
cp "$(command -v busybox)" "$root/bin/busybox"
for tool in $(busybox --list); do
  if [ "$tool" != busybox ]; then ln -s busybox "$root/bin/$tool"; fi
done
ln -s ../../bin/busybox "$root/usr/bin/env"
ln -s ../run "$root/var/run"
echo 'root:x:0:0:root:/root:/bin/sh' >"$root/etc/passwd"
echo 'nobody:x:65534:65534:nobody:/:/bin/false' >>"$root/etc/passwd"
printf 'root:x:0:\nnobody:x:65534:\n' >"$root/etc/group"
tar -C "$root" -c . | docker import -m BusyBox --change 'CMD ["sh"]' - built
name_built busybox:1.35 busybox:latest

# Build a placeholder for Alpine from BusyBox plus getent and adduser, which Alpine also has. The image has no
# package manager.
echo 'Welcome to Alpine!' >"$root/etc/motd"
printf 'Welcome to Alpine Linux 3.18\nKernel \\r on an \\m (\\l)\n\n' >"$root/etc/issue"
printf 'NAME="Alpine Linux"\nID=alpine\nVERSION_ID=3.18.0\nPRETTY_NAME="Alpine Linux v3.18"\n' >"$root/etc/os-release"
copy_with_libraries "$root" /usr/bin/getent
if [ ! -e "$root/bin/adduser" ]; then install -m 755 alpine/adduser "$root/usr/sbin"; fi
tar -C "$root" -c . | docker import -m 'BusyBox and getent' --change 'CMD ["/bin/sh"]' \
  --change 'LABEL drydock.stand-in="made from busybox, without apk"' - built
name_built alpine:3.18 alpine:latest

echo "The local Docker Hub serves these images, built from this host's programs:" >&3
tell "busybox:1.35 and alpine:3.18 are $(busybox | head -n 1 | cut -d ' ' -f 1,2)"

# Builds the folder $1 once for each version of nginx. The command $2 prepares the folder for a version.
build_nginx() {
  for version in 1.12 1.13 1.14 1.15 1.16 1.24 1.25 1.27 1.28 1.29; do
    "$2" $version
    build "$1" --build-arg "VERSION=$version"
    case $version in
      1.13) name_built nginx:1.13 nginx:latest ;;
      1.25) name_built nginx:1.25 nginx:alpine ;;
      1.28) name_built nginx:1.28 nginx:1.28-alpine ;;
      *) name_built "nginx:$version" ;;
    esac
  done
}
# Labs tell versions apart by the Server header, so each tag's program reports that tag, such as "1.29.x". The
# new name must have the old one's length.
rename_nginx() {
  name=$(echo "nginx/$1.xxxx" | cut -c "1-${#real}")
  LC_ALL=C sed "s#$real#$name#g" host-nginx >nginx/nginx
  chmod 755 nginx/nginx
}
tags='nginx (1.12 to 1.16, 1.24, 1.25, 1.27 to 1.29, alpine)'
# Nodes can't see the host's nginx (cluster/root.sh), so cluster/seed.ts copies it here.
if [ -e host-nginx ]; then
  real=$(./host-nginx -v 2>&1 | grep -o 'nginx/[0-9.]*')
  copy_with_libraries nginx/root host-nginx
  rm nginx/root/host-nginx
  page=/usr/share/nginx/html/index.html
  if ! [ -e $page ]; then page=nginx-placeholder/index.html; fi
  install -D -m 644 $page nginx/root/usr/share/nginx/html/index.html
  # nginx doesn't start if it can't open a listed address.
  if ! [ -e /proc/net/if_inet6 ]; then sed -i '/\[::\]/d' nginx/root/etc/nginx/conf.d/default.conf; fi
  build_nginx nginx rename_nginx
  tell "$tags is $real, but reports its tag's version"
else
  build_nginx nginx-placeholder true
  tell "$tags is a placeholder that only serves files, and some labs need more. Run: apt-get install nginx"
fi

site=/usr/lib/python3/dist-packages
make_python() {
  python=$(readlink -f /usr/bin/python3)
  library=/usr/lib/${python##*/}
  mkdir -p "python/root$site" python/root/usr/bin python/root/usr/share/wheels
  copy_with_libraries python/root "$python" "$library"/lib-dynload/*.so
  tar -C / --exclude test --exclude idlelib --exclude 'config-*' --exclude ensurepip \
    --exclude EXTERNALLY-MANAGED -c "$library" 2>/dev/null | tar -C python/root -x
  ln -s "${python##*/}" python/root/usr/bin/python3
  ln -s python3 python/root/usr/bin/python
  "$python" -m zipfile -e /usr/share/python-wheels/pip-*.whl "python/root$site"
  printf '#!/usr/bin/python3\nfrom pip._internal.cli.main import main\nraise SystemExit(main())\n' \
    >python/root/usr/bin/pip
  chmod 755 python/root/usr/bin/pip
  # Add CA certificates, because pip 25 doesn't start without any.
  mkdir -p python/root/etc/ssl/certs
  cat /usr/share/ca-certificates/mozilla/*.crt >python/root/etc/ssl/certs/ca-certificates.crt
  wheels=$("$python" python/wheels.py python/root/usr/share/wheels)
  build python
  name_built python:3.10.5-alpine python:3.13-alpine python:latest
  tell "python:3.13-alpine is $("$python" --version); its pip works offline and can install $wheels"
  docker build -q -t lab/shop shop
}
if [ -d "$site/flask" ] && ls /usr/share/python-wheels/pip-*.whl; then try python
else
  tell 'python is missing, and the image and capacity labs need it. Run: apt-get install python3-flask python3-pip-whl'
fi

make_redis() {
  mkdir redis/root
  copy_with_libraries redis/root /usr/bin/redis-server /usr/bin/redis-cli
  build redis
  name_built redis:7 redis:7-alpine redis:latest
  tell "redis is $(redis-server --version | cut -d ' ' -f 1-3)"
}
if [ -x /usr/bin/redis-server ]; then try redis
else
  tell 'redis is missing, and the stack lab needs it. Run: apt-get install redis-server'
fi

postgres=$(ls -dv /usr/lib/postgresql/*/bin/postgres 2>/dev/null | tail -n 1)
make_postgres() {
  home=${postgres%/bin/*}
  major=${home##*/}
  mkdir postgres/root
  # Leave out the JIT compiler and the procedural languages other than PL/pgSQL, whose libraries are large.
  copy_with_libraries postgres/root /usr/bin/setpriv \
    $(ls "$home"/lib/*.so | grep -vE 'llvmjit|plperl|plpython|pltcl') \
    $(for name in postgres initdb pg_ctl psql pg_isready pg_dump pg_dumpall pg_restore createdb createuser dropdb; do
      echo "$home/bin/$name"
    done)
  tar -C / --exclude man --ignore-failed-read -c "usr/share/postgresql/$major" usr/share/zoneinfo usr/lib/locale/C.utf8 |
    tar -C postgres/root -x
  build postgres --build-arg "MAJOR=$major"
  name_built postgres:17 postgres:17-alpine postgres:latest
  tell "postgres (17, 17-alpine) is $("$postgres" --version | cut -d ' ' -f 2,3 | tr -d '()')"
}
if [ -n "$postgres" ]; then try postgres
else
  tell 'postgres is missing, and the database labs need it. Run: apt-get install postgresql'
fi

make_registry() {
  mkdir registry/root
  copy_with_libraries registry/root /usr/bin/docker-registry
  build registry
  name_built registry:2 registry:latest
  tell "registry:2 is $(docker-registry --version | sed 's/^[^ ]* //')"
}
if [ -x /usr/bin/docker-registry ]; then try registry
else
  tell 'registry:2 is missing. Run: apt-get install docker-registry'
fi
rm -rf "$root"
