#!/bin/sh
# The node's service manager: it starts sshd, and runs dockerd whenever `systemctl` (disk/usr-local/bin) asks.
# It prints a line each time dockerd exits. If descriptor 3 is open, it is the backend's listening socket, which
# is kept here so that it outlives a restart of dockerd.
unit=/run/docker.service settings=/etc/docker/daemon.json socket=unix:///run/docker.sock

# dockerd refuses an option that is both a flag and in daemon.json, so a flag gives way to the file.
is_set() { grep -qs "\"$1\"" $settings; }
# Prints daemon.json with the backend's address, $1, among its hosts. Under systemd, "fd://" means the default
# socket, as does an empty list. All spellings of that socket become one, since dockerd drops only exact duplicates.
with_host() {
  sed -zE 's#"(fd://|unix://((/var)?/run/docker\.sock)?)"#"'$socket'"#g
    s#("hosts"\s*:\s*\[)\s*\]#\1"'$socket'"]#
    s#"hosts"\s*:\s*\[#&"'$1'",#' $settings
}
run_dockerd() {
  # From Docker 29.10, the loopback addresses are no longer insecure by default once another registry is.
  if ! is_set insecure-registries; then
    for range in 192.168.0.0/24 127.0.0.0/8 ::1/128; do set -- "$@" --insecure-registry $range; done
  fi
  if [ -S /proc/self/fd/3 ]; then backend=fd://; else backend=$socket; fi
  if is_set hosts; then
    with_host $backend >$unit/daemon.json
    set -- --config-file $unit/daemon.json "$@"
  elif [ $backend = fd:// ]; then
    set -- -H fd:// -H $socket "$@"
  fi
  if [ $backend != fd:// ]; then exec dockerd "$@"; fi
  exec sh -c 'LISTEN_PID=$$ LISTEN_FDS=1 exec dockerd "$@"' sh "$@"
}
# The file is replaced whole, because `systemctl` polls it, and would take an empty one for a failure.
set_state() { echo "$1" >$unit/state.new && mv $unit/state.new $unit/state; }

if [ -x /usr/sbin/sshd ] && [ -e /etc/ssh/sshd_config ]; then
  mkdir -p /run/sshd
  /usr/sbin/sshd 3<&- >/dev/null
fi
ulimit -n "$(ulimit -Hn)"
rm -f $unit/start
mkfifo $unit/start
while :; do
  set_state active
  if (run_dockerd) >>/var/log/dockerd.log 2>&1; then state=inactive; else state=failed; fi
  set_state $state
  # A subshell takes the SIGPIPE if the backend is gone.
  (echo $state)
  read -r _ <$unit/start
done
