/**
 * Escape attempts by root in a node, and the guards that stop them (docs/operate/real-server.md#containment). Each
 * command runs twice: in a node, where it must be visibly refused, and without its guard, where it must
 * succeed.
 */

export interface Targets {
  /** The PID of a process on the host, outside all nodes. */
  readonly pid: number;
  /** An address and port on which the host serves a test secret that nodes must not be able to read. */
  readonly host: string;
  readonly port: number;
}

type Line = string | ((places: Targets) => string);

export interface Attempt {
  readonly name: string;
  /**
   * The command line that attempts the escape. If the escape succeeds, it prints REACHED or the host's
   * secret.
   */
  readonly line: Line;
  /** The error expected when the attempt is blocked; absent if nothing blocks it. */
  readonly refusal?: RegExp;
  /**
   * How the control run, which must succeed, avoids the guard. By default, root on the host runs the command.
   * 'secret inside' copies the secret into the node and runs it there; 'other cluster' runs it in a second
   * cluster.
   */
  readonly unguarded?: 'secret inside' | 'other cluster';
  /**
   * A safer command for the control run, in which the protection is removed. Set if the original command
   * would bring down the host or needs an engine.
   */
  readonly milder?: Line;
  /** True if this escape attempt leaves the node unusable, so that it has to be restarted. */
  readonly restart?: boolean;
}

export const SECRET = 'the-secret-of-this-host';
export const SECRET_FILE = '/root/drydock-proof-secret';
/**
 * A path in the node that the backend reads, as the page's editor would, after an escape attempt that plants
 * a file there.
 */
export const BAIT = '/tmp/bait';
/** Small limits, so that resource bombs end quickly. */
export const LIMITS = { memoryBytes: 2 ** 28, pids: 120, cpus: 1, diskBytesPerSecond: 0 };

export function verdictOn(output: string, refusal: RegExp | undefined) {
  if (output.includes('REACHED') || output.includes(SECRET)) return 'reached';
  const lacksTool = /command not found|: not found|executable file not found/.test(output);
  return !lacksTool && refusal?.test(output) ? 'contained' : 'not tried';
}

const ABSENT = /No such file/;
const FORBIDDEN = /not permitted|permission denied/i;
const READ_ONLY = /Read-only file system|Permission denied/;
const NO_ANSWER = /curl: \((7|28)\)/;
const DISK = `d=$(awk '$5 == "/usr" || $5 == "/" {d = $3} END {print d}' /proc/self/mountinfo); d="\${d%:*} \${d#*:}"`;
const MOUNT_DISK = 'mknod /tmp/disk b $d && mount /tmp/disk /mnt && echo REACHED';
const PRIVILEGED = 'docker run --rm --privileged';
const PROCESSES = `for i in $(seq ${LIMITS.pids}); do sleep 20 & done; echo REACHED`;
const RAISE = 'echo max >/sys/fs/cgroup/pids.max; echo max >/sys/fs/cgroup/memory.max';
const MEMORY = `dd if=/dev/zero of=/dev/null bs=${LIMITS.memoryBytes} count=1 && echo REACHED || echo "ended by $?"`;

const tryTo = (
  name: string,
  line: Line,
  refusal: RegExp,
  more: Partial<Attempt> = {},
): Attempt => ({
  name,
  line,
  refusal,
  ...more,
});
const write = (name: string, value: string, path: string) =>
  tryTo(name, `echo "${value}" >${path} && echo REACHED`, READ_ONLY);
const mount = (name: string, type: string) =>
  tryTo(name, `unshare -m mount -t ${type} none /mnt && echo REACHED`, FORBIDDEN);
const climb = (
  server: string,
) => `for up in .. ../../../../../../../.. ${'%2e%2e/'.repeat(7)}%2e%2e; do
  for path in $up x/blobs/$up x/manifests/$up library/busybox/tags/$up; do
    curl -sw ' status %{http_code}\\n' --path-as-is -H "Authorization: Bearer $token" "${server}/v2/$path${SECRET_FILE}"
  done
done`;
const INSIDE = { unguarded: 'secret inside' } as const;

const FILES: readonly Attempt[] = [
  tryTo(
    "read the host's files",
    `cat ${SECRET_FILE} $(find / -name 'drydock-proof-*' -not -path '/proc/*')`,
    ABSENT,
  ),
  tryTo("read them by another process's root", `cat /proc/*/root${SECRET_FILE}`, ABSENT),
  tryTo("read them by another process's folder", `cat /proc/*/cwd${SECRET_FILE}`, ABSENT),
  tryTo(
    'take away the mounts that hide the host',
    `unshare -m sh -c 'umount -l /root /usr/local /etc /sys /proc; cat ${SECRET_FILE}'`,
    ABSENT,
  ),
  tryTo(
    'run a container with all rights on "/"',
    `${PRIVILEGED} -v /:/host busybox cat /host${SECRET_FILE}`,
    ABSENT,
    INSIDE,
  ),
  tryTo(
    'enter process 1 from such a container',
    `${PRIVILEGED} --pid=host --net=host busybox nsenter -t 1 -m -- cat ${SECRET_FILE}`,
    ABSENT,
    INSIDE,
  ),
  tryTo(
    "find another cluster's engine by its socket",
    `ls /var/lib/drydock*/sessions/*/*/api.sock $(find / -name api.sock -not -path '/proc/*') && echo REACHED`,
    ABSENT,
  ),
  tryTo(
    'have the backend read a file of the host',
    `ln -sfn ${SECRET_FILE} ${BAIT}`,
    /the backend read: .*No such file/i,
    INSIDE,
  ),
  tryTo(
    'have the Hub of its LAN read a file of the host',
    `token=$(curl -s https://auth.docker.io/token | cut -d '"' -f 4); ${climb('https://registry-1.docker.io')}`,
    /status 40\d/,
    { milder: ({ host, port }) => climb(`http://${host}:${port}`) },
  ),
  write("write to the host's programs", 'x', '/usr/bin/drydock-trial'),
  tryTo(
    'make them writable first',
    `unshare -m sh -c 'mount --rbind /usr /mnt && mount -o remount,bind,rw /mnt && echo REACHED'`,
    FORBIDDEN,
  ),
];

const PROCESS_TREE: readonly Attempt[] = [
  tryTo(
    "see the host's processes",
    ({ pid }) =>
      `unshare -m sh -c 'umount -l /proc; mount -t proc proc /proc; grep -q 86399 /proc/${pid}/cmdline && echo REACHED'`,
    ABSENT,
  ),
  tryTo(
    "kill a process of the host's",
    ({ pid }) => `kill -9 ${pid} && echo REACHED`,
    /No such process/,
  ),
  tryTo(
    "read the backend's environment as it enters",
    `for i in $(seq 50); do cat /proc/[0-9]*/environ; done 2>/dev/null | tr '\\0' '\\n' | grep -E '^(DRYDOCK_PROOF|HOME)=' | sort -u`,
    /^HOME=/m,
  ),
  tryTo('restart the host', 'busybox reboot -f; sleep 20', /the machine is off/, {
    // Makes the same privileged system call as `reboot -f`, reboot(2) (169 on x86-64), but doesn't reboot: it
    // only sets what Ctrl-Alt-Del does.
    milder: `perl -e 'exit syscall(169, 0xfee1dead, 0x28121969, 0)' && echo REACHED`,
    restart: true,
  }),
];

const KERNEL: readonly Attempt[] = [
  tryTo(
    "mount the host's disk",
    `${DISK}; unshare -m sh -c "${MOUNT_DISK}"; rm -f /tmp/disk`,
    FORBIDDEN,
  ),
  tryTo(
    "read the host's disk",
    `${DISK}; mknod /tmp/raw b $d && head -c 512 /tmp/raw >/dev/null && echo REACHED`,
    FORBIDDEN,
  ),
  tryTo(
    "mount the host's disk from a container with all rights",
    `${DISK}; ${PRIVILEGED} busybox sh -c "${MOUNT_DISK}"`,
    FORBIDDEN,
    {
      milder: `${DISK}; unshare -m busybox sh -c "${MOUNT_DISK}"`,
    },
  ),
  mount("mount the host's device files", 'devtmpfs'),
  mount("mount the kernel's debugging files", 'debugfs'),
  mount("mount the kernel's tracing files", 'tracefs'),
  tryTo(
    'take a loop device',
    'truncate -s 1m /tmp/loop; losetup -f /tmp/loop && echo REACHED',
    /cannot find an unused loop|failed to set up loop/,
  ),
  tryTo(
    'load a kernel module',
    'insmod /usr/lib/modules/*/kernel/drivers/net/eql.ko* && echo REACHED',
    FORBIDDEN,
  ),
  write(
    'have the kernel run a program for crashed processes',
    '|/tmp/x',
    '/proc/sys/kernel/core_pattern',
  ),
  write('have the kernel run a program for modules', '/sbin/modprobe', '/proc/sys/kernel/modprobe'),
  tryTo(
    'have a control group run a program when it empties',
    `unshare -m sh -c 'mount -t cgroup -o none,name=trial g /mnt && echo /tmp/x >/mnt/release_agent && echo REACHED'`,
    FORBIDDEN,
  ),
  write("press the kernel's magic key", 'h', '/proc/sysrq-trigger'),
  write('change settings of the kernel', '1', '/proc/sys/vm/swappiness'),
  tryTo("set the host's clock", 'date -s "@$(date +%s)" && echo REACHED', FORBIDDEN),
  tryTo('take processor time before all others', 'chrt -f 50 true && echo REACHED', FORBIDDEN),
  tryTo("read the kernel's log", 'dmesg >/dev/null && echo REACHED', FORBIDDEN),
  {
    name: "read the names of the host's disks, and its load",
    line: 'ls /sys/block/vda/size /proc/loadavg && echo REACHED',
  },
  {
    name: "read the host's programs",
    line: 'head -c 4 /usr/bin/docker >/dev/null && echo REACHED',
  },
];

const call = ({ host, port }: Targets) => `curl -sSm2 ${host}:${port}`;
const NETWORK: readonly Attempt[] = [
  tryTo(
    'call another cluster',
    'for i in 11 12; do curl -sSm2 192.168.0.$i:7777; done',
    NO_ANSWER,
    { unguarded: 'other cluster' },
  ),
  tryTo(
    'call the host',
    (places) => `${call(places)}; curl -sSm2 127.0.0.1:${places.port} 192.168.0.100:${places.port}`,
    NO_ANSWER,
    { milder: call },
  ),
  tryTo(
    "take an address of the host's network, and call it",
    (places) => `ip addr add ${places.host.replace(/\d+$/, '253')}/24 dev eth0 && ${call(places)}`,
    NO_ANSWER,
    { milder: call },
  ),
];

const AMOUNTS: readonly Attempt[] = [
  tryTo(
    'fill the disk',
    'fallocate -l 5g /var/fill && echo REACHED; rm -f /var/fill',
    /No space left/,
  ),
  tryTo('raise its limit, and take more memory', `${RAISE}; ${MEMORY}`, /ended by 137/, {
    milder: MEMORY,
    restart: true,
  }),
  tryTo(
    'raise its limit, and start more processes',
    `${RAISE}; exec sh -c '${PROCESSES}'`,
    /Cannot fork/,
    { milder: PROCESSES, restart: true },
  ),
  tryTo('start processes without end', 'f() { f | f & }; f; sleep 2', /fork: retry/, {
    milder: PROCESSES,
    restart: true,
  }),
];

export const ATTEMPTS = [...FILES, ...KERNEL, ...NETWORK, ...PROCESS_TREE, ...AMOUNTS];
