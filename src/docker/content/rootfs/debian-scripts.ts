/**
 * Debian's small admin tools that Dockerfiles call, reimplemented as scripts that cover only their visible
 * behavior.
 */

const SERVICE = `#!/bin/sh
if [ $# -lt 2 ]; then
  echo "Usage: service < option > | --status-all | [ service_name [ command | --full-restart ] ]" >&2
  exit 1
fi
name=$1; shift
[ -x "/etc/init.d/$name" ] && exec "/etc/init.d/$name" "$@"
echo "$name: unrecognized service" >&2
exit 1
`;

const ALTERNATIVES = `#!/bin/sh
[ "$1" = --quiet ] && shift
mkdir -p /etc/alternatives
case "$1" in
  --install)
    [ -e "$4" ] || { echo "update-alternatives: error: alternative path $4 doesn't exist" >&2; exit 2; }
    ln -sf "$4" "/etc/alternatives/$3" && ln -sf "/etc/alternatives/$3" "$2" &&
      echo "update-alternatives: using $4 to provide $2 ($3) in auto mode" ;;
  --set)
    [ -L "/etc/alternatives/$2" ] || { echo "update-alternatives: error: no alternatives for $2" >&2; exit 2; }
    ln -sf "$3" "/etc/alternatives/$2" ;;
  *) echo >&2 not simulated: other verbs of update-alternatives
    exit 125 ;;
esac
`;

/** A minimal `dpkg-reconfigure`. It does nothing for any package except tzdata. */
const RECONFIGURE = `#!/bin/sh
case " $* " in *" tzdata "*)
  zone=$(readlink /etc/localtime | sed 's,.*/zoneinfo/,,')
  [ -n "$zone" ] || zone=$(cat /etc/timezone)
  echo "$zone" > /etc/timezone
  ln -sf "/usr/share/zoneinfo/$zone" /etc/localtime
  printf "\\nCurrent default time zone: '%s'\\n" "$zone" >&2
esac
`;

/** A minimal `apt-mark`. Marks have no effect: `autoremove` keeps what `apt-get install` named. */
const MARK = `#!/bin/sh
verb=$1; shift
case "$verb" in
  hold) for name; do echo "$name set on hold."; done ;;
  unhold|auto|manual|showmanual) ;;
  *) echo >&2 not simulated: other verbs of apt-mark
    exit 125 ;;
esac
`;

export const DEBIAN_SCRIPTS: Readonly<Record<string, string>> = {
  '/usr/sbin/service': SERVICE,
  '/usr/bin/update-alternatives': ALTERNATIVES,
  '/usr/sbin/dpkg-reconfigure': RECONFIGURE,
  '/usr/bin/apt-mark': MARK,
  '/usr/bin/debconf-set-selections':
    '#!/bin/sh\nmkdir -p /var/cache/debconf && cat "$@" >> /var/cache/debconf/config.dat\n',
};

/** The init script that `service NAME start` runs in a Debian image. It can't rely on procps. */
export const initScript = (name: string, start: string, reload = ''): string => `#!/bin/sh
pids() {
  for each in /proc/[0-9]*; do
    case "$(tr '\\0' ' ' 2>/dev/null <$each/cmdline)" in
      ${name}* | /usr/bin/${name}* | /usr/sbin/${name}*) echo "\${each#/proc/}" ;;
    esac
  done
}
runs() { [ -n "$(pids)" ]; }
case "$1" in
  start) runs || ${start} || exit; echo "Starting ${name}: ${name}." ;;
  stop)
    runs && kill $(pids) && while runs; do sleep 0.1; done
    echo "Stopping ${name}: ${name}." ;;
  restart|force-reload${reload === '' ? '|reload' : ''}) "$0" stop && "$0" start ;;${reload === '' ? '' : `\n  reload) ${reload} && echo "Reloading ${name}: ${name}." ;;`}
  status)
    runs && echo "${name} is running." && exit
    echo "${name} is not running ... failed!"; exit 3 ;;
  *) echo "Usage: $0 {start|stop|restart|reload|status}" >&2; exit 3 ;;
esac
`;
