/**
 * Kernel-level facts about a container, for the Container view. One script inside the node reads /proc,
 * cgroups and `ip`, and the result is parsed into the same record that a simulated node returns.
 */
import type {
  ContainerXray,
  NamespaceIds,
  XrayInterface,
  XrayMount,
  XrayProcess,
} from '../../api/index.ts';

/**
 * Shell script that collects information about a container. Run it as `sh -c READ_FACTS sh ID PID`, where PID
 * is 0 if the container isn't running. Each section of its output starts with a line `@name`.
 */
export const READ_FACTS = `
say() { printf '\\n@%s\\n' "$1"; }
value() { for f in "$@"; do [ -e "$f" ] && { cat "$f"; return; }; done; }
say host; readlink /proc/1/ns/*
say memory; grep MemTotal /proc/meminfo
say cpus; nproc
[ "$2" = 0 ] && exit
g=/sys/fs/cgroup
case $(stat -f -c %T $g) in cgroup2fs) m=$g/docker/$1 p=$m c=$m a=$m f=$m ;; *)
  m=$g/memory/docker/$1 p=$g/pids/docker/$1 c=$g/cpu/docker/$1 a=$g/cpuacct/docker/$1
  f=$g/freezer/docker/$1
  [ -d "$c" ] || c=$g/cpu,cpuacct/docker/$1 a=$g/cpu,cpuacct/docker/$1 ;; esac
say usage; value $m/memory.current $m/memory.usage_in_bytes
say limit; value $m/memory.max $m/memory.limit_in_bytes
say oom; value $m/memory.events $m/memory.oom_control
say pids; value $p/pids.current
say pids-limit; value $p/pids.max
say cpu; value $a/cpuacct.usage $a/cpu.stat
say quota; value $c/cpu.max $c/cpu.cfs_quota_us
say period; value $c/cpu.cfs_period_us
say frozen; value $f/cgroup.freeze $f/freezer.state
for pid in $(cat $p/cgroup.procs); do
  [ -d /proc/$pid ] || continue
  say process; cat /proc/$pid/status; readlink /proc/$pid/ns/*
  say stat; cat /proc/$pid/stat
  say command; tr '\\0' ' ' </proc/$pid/cmdline
done
say mounts; cat /proc/$2/mountinfo
say inside; nsenter -t $2 -n ip -j -d addr
say outside; ip -j -d addr
`;

interface Link {
  readonly ifindex: number;
  readonly ifname: string;
  readonly link_index?: number;
  readonly master?: string;
  readonly address?: string;
  readonly operstate?: string;
  readonly flags: readonly string[];
  readonly linkinfo?: { readonly info_kind?: string };
  readonly addr_info: readonly { readonly local: string; readonly prefixlen: number }[];
}

/** Linux counts process CPU time in hundredths of a second. */
const TICK_US = 10_000;
/** In cgroup v1, "no limit" is written as the largest possible number of pages. */
const NO_LIMIT = 2 ** 60;

/** Parses the script's output. `at` is the time of the reading, in microseconds. */
export function containerFacts(text: string, id: string, pid: number, at: number): ContainerXray {
  const pieces = text.split(/^@/m).map((piece): readonly [string, string] => {
    const end = piece.indexOf('\n');
    return [piece.slice(0, end), piece.slice(end + 1).trim()];
  });
  const piece = (name: string) => pieces.find(([each]) => each === name)?.[1] ?? '';
  const base = {
    host: namespacesIn(piece('host')),
    hostMemoryBytes: numberIn(piece('memory')) * 1024,
    hostCpus: numberIn(piece('cpus')),
    at,
  };
  if (pid === 0) return { ...base, processes: [], cgroup: undefined, mounts: [], interfaces: [] };
  const [quota = '', period = piece('period')] = piece('quota').split(' ');
  const cpu = piece('cpu');
  return {
    ...base,
    processes: processesIn(pieces),
    cgroup: {
      path: `/docker/${id}`,
      memoryBytes: numberIn(piece('usage')),
      memoryLimit: limitIn(piece('limit')),
      cpuUs: cpu.startsWith('usage_usec') ? numberIn(cpu) : numberIn(cpu) / 1000,
      cpuQuotaUs: Math.max(0, limitIn(quota)),
      cpuPeriodUs: numberIn(period),
      pids: numberIn(piece('pids')),
      pidsLimit: limitIn(piece('pids-limit')),
      frozen: /^(1|FROZEN)/.test(piece('frozen')),
      oomKills: Number(/oom_kill (\d+)/.exec(piece('oom'))?.[1] ?? 0),
    },
    mounts: piece('mounts').split('\n').flatMap(mountIn),
    interfaces: interfacesIn(linksIn(piece('inside')), linksIn(piece('outside'))),
  };
}

function processesIn(pieces: readonly (readonly [string, string])[]): XrayProcess[] {
  return pieces.flatMap(([name, status], at): XrayProcess[] => {
    if (name !== 'process') return [];
    const field = (key: string) => new RegExp(`^${key}:\\s*(.*)$`, 'm').exec(status)?.[1] ?? '';
    const stat = (pieces[at + 1]?.[1] ?? '').replace(/^.*\) /, '').split(' ');
    const command = pieces[at + 2]?.[1] ?? '';
    return [
      {
        pid: Number(field('Pid')),
        ppid: Number(field('PPid')),
        innerPid: Number(field('NSpid').split(/\s+/).at(-1)),
        uid: Number(field('Uid').split(/\s+/)[0]),
        state: field('State')[0] ?? '?',
        command: command || field('Name'),
        memoryBytes: numberIn(field('VmRSS')) * 1024,
        // utime and stime are the 14th and 15th fields of /proc/PID/stat.
        cpuUs: (Number(stat[11] ?? 0) + Number(stat[12] ?? 0)) * TICK_US,
        namespaces: namespacesIn(status),
      },
    ];
  });
}

function namespacesIn(text: string): NamespaceIds {
  const id = (name: string) =>
    Number(new RegExp(`^${name}:\\[(\\d+)\\]`, 'm').exec(text)?.[1] ?? 0);
  const mnt = id('mnt');
  const pid = id('pid');
  const net = id('net');
  const uts = id('uts');
  return { mnt, pid, net, uts, ipc: id('ipc'), user: id('user'), cgroup: id('cgroup') };
}

/** Parses a line of /proc/PID/mountinfo: path and options, then ` - `, type, source and superblock options. */
function mountIn(line: string): XrayMount[] {
  const [mount = '', whole = ''] = line.split(' - ');
  const [, , , , path, options = ''] = mount.split(' ');
  const [type = '', source = '', wholeOptions = ''] = whole.split(' ');
  if (path === undefined) return [];
  const readOnly = options.split(',').includes('ro');
  return [{ source, path, type, options: `${options},${wholeOptions}`, readOnly }];
}

function linksIn(text: string): readonly Link[] {
  try {
    return JSON.parse(text) as Link[];
  } catch {
    return [];
  }
}

function interfacesIn(inside: readonly Link[], outside: readonly Link[]): XrayInterface[] {
  return inside.map((link) => {
    const peer = outside.find(
      ({ ifindex, link_index: other }) => ifindex === link.link_index && other === link.ifindex,
    );
    const bridge = outside.find(({ ifname }) => ifname === peer?.master);
    return {
      name: link.ifname,
      kind: link.linkinfo?.info_kind ?? (link.ifname === 'lo' ? 'loopback' : ''),
      mac: link.address ?? '',
      up: link.flags.includes('UP'),
      addresses: addressesOf(link),
      hostEnd: peer?.ifname ?? '',
      bridge: bridge?.ifname ?? '',
      bridgeAddress: bridge ? (addressesOf(bridge)[0] ?? '') : '',
    };
  });
}

function addressesOf({ addr_info: addresses }: Link): string[] {
  return addresses.map(({ local, prefixlen }) => `${local}/${prefixlen}`);
}

function numberIn(text: string): number {
  return Number(/-?\d+/.exec(text)?.[0] ?? 0);
}

/** Returns 0 for "max" and for values that effectively mean no limit. */
function limitIn(text: string): number {
  const limit = numberIn(text);
  return limit >= NO_LIMIT ? 0 : limit;
}
