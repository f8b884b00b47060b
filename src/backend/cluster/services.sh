#!/bin/sh
# The node's service manager: it starts sshd, and runs dockerd whenever `systemctl` (disk/usr-local/bin) asks.
# It prints a line each time dockerd exits. If descriptor 3 is open, it is the backend's listening socket, which
# is kept here so that it outlives a restart of dockerd.
unit=/run/docker.service settings=/etc/docker/daemon.json

# dockerd refuses an option that is both a flag and in daemon.json, so a flag gives way to the file.
is_set() { grep -qs "\"$1\"" $settings; }
run_dockerd() {
  # From Docker 29.10, the loopback addresses are no longer insecure by default once another registry is.
  if ! is_set insecure-registries; then
    for range in 192.168.0.0/24 127.0.0.0/8 ::1/128; do set -- "$@" --insecure-registry $range; done
  fi
  if ! [ -S /proc/self/fd/3 ]; then exec dockerd "$@"; fi
  if is_set hosts; then
    sed -zE 's#"fd://"\s*,|,?\s*"fd://"##; s#("hosts"\s*:\s*\[)\s*\]#\1"unix://"]#; s#"hosts"\s*:\s*\[#&"fd://",#' \
      $settings >$unit/daemon.json
    set -- --config-file $unit/daemon.json "$@"
  else
    set -- -H fd:// -H unix:///run/docker.sock "$@"
  fi
  exec sh -c 'LISTEN_PID=$$ LISTEN_FDS=1 exec dockerd "$@"' sh "$@"
}

if [ -x /usr/sbin/sshd ] && [ -e /etc/ssh/sshd_config ]; then
  mkdir -p /run/sshd
  /usr/sbin/sshd 3<&- >/dev/null
fi
ulimit -n "$(ulimit -Hn)"
rm -f $unit/start
mkfifo $unit/start
while :; do
  echo active >$unit/state
  if (run_dockerd) >>/var/log/dockerd.log 2>&1; then state=inactive; else state=failed; fi
  echo $state >$unit/state
  # A subshell takes the SIGPIPE if the backend is gone.
  (echo $state)
  read -r _ <$unit/start
done
