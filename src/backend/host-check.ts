/** Host checks for real mode: required and optional dependencies, each reported in plain words with a fix. */
import { existsSync, mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { LAB_MACHINES, adviceOn, hostLimits } from './host-limits.ts';
import { attempt } from './cluster/command.ts';
import { foldersIn } from './cluster/handover.ts';
import { hasNetem } from './cluster/links.ts';

export interface HostCheck {
  /** Missing requirements that prevent real mode from running. */
  readonly missing: readonly string[];
  /** Notes on features that won't work on this host, or will work differently. */
  readonly notes: readonly string[];
}

/** Nodes see the host's programs in these folders. Each node has its own /usr/local. */
const FOLDERS = ['/usr/sbin', '/usr/bin', '/sbin', '/bin'];

/**
 * Kernel modules that engines normally load themselves, which they aren't allowed to do inside a node. If
 * IPVS is unavailable, cluster/mesh.ts does the load balancing instead.
 */
const MODULES = ['br_netfilter', 'nf_conntrack', 'ip_vs', 'ip_vs_rr', 'xt_ipvs'];

/** Programs (or absolute path prefixes) and the packages that provide them. */
type Needs = readonly (readonly [program: string, pack: string])[];

const PROGRAMS: Needs = [
  ['dockerd', 'docker.io'],
  ['docker', 'docker.io'],
  ['containerd', 'containerd'],
  ['runc', 'runc'],
  ['iptables', 'iptables'],
  ['nft', 'nftables'],
  ['ip', 'iproute2'],
  ['ps', 'procps'],
  ['mkfs.ext4', 'e2fsprogs'],
  ['curl', 'curl'],
  ['busybox', 'busybox-static'],
  ['openssl', 'openssl'],
];

/** The host packages that the labs' images and commands are built from. Real mode can start without them. */
const FOR_LABS: Needs = [
  ['/usr/lib/python3/dist-packages/flask', 'python3-flask'],
  ['/usr/share/python-wheels/pip-', 'python3-pip-whl'],
  ['/usr/lib/python3/dist-packages/redis', 'python3-redis'],
  ['nginx', 'nginx'],
  ['pg_ctlcluster', 'postgresql'],
  ['sshd', 'openssh-server'],
  ['redis-server', 'redis-server'],
  ['docker-registry', 'docker-registry'],
  ['killall', 'psmisc'],
  ['nc', 'netcat-openbsd'],
];

/** The programs needed to attach to a remote swarm. Each terminal then runs in a sandbox on this host. */
const VISITOR_PROGRAMS: Needs = [
  ['docker', 'docker.io'],
  ['bwrap', 'bubblewrap'],
  ['setpriv', 'util-linux'],
];

/** The facts about the host that determine which package provides a program. */
export interface Distribution {
  readonly has: (program: string) => boolean;
  /**
   * Whether Docker's own packages (docker-ce) are installed. Installing Debian's Docker packages would remove
   * them.
   */
  readonly hasDockerCe: boolean;
  /** The Debian version; 0 on other systems. */
  readonly debian: number;
}

const DOCKER_CE: Readonly<Record<string, string>> = {
  dockerd: 'docker-ce',
  docker: 'docker-ce-cli',
  containerd: 'containerd.io',
  runc: 'containerd.io',
};

/** The packages that provide the missing programs. */
export function packagesFor(needs: Needs, { has, hasDockerCe, debian }: Distribution): string[] {
  const missing = needs.filter(([program]) => !has(program));
  const packages = missing.map(([program, pack]) => {
    if (hasDockerCe && program in DOCKER_CE) return DOCKER_CE[program]!;
    return program === 'docker' && debian >= 13 ? 'docker-cli' : pack;
  });
  return [...new Set(packages)];
}

function thisHost(): Distribution {
  const release = existsSync('/etc/os-release') ? readFileSync('/etc/os-release', 'utf8') : '';
  const version = /^VERSION_ID="?(\d+)/m.exec(release)?.[1] ?? '0';
  return {
    has: (program) =>
      program.startsWith('/')
        ? foldersIn(dirname(program)).some((name) => name.startsWith(basename(program)))
        : FOLDERS.some((folder) => existsSync(join(folder, program))),
    hasDockerCe: existsSync('/var/lib/dpkg/info/containerd.io.list'),
    debian: /^ID=debian$/m.test(release) ? Number(version) : 0,
  };
}

/** Lists the packages that the host lacks, including those that only the labs need. */
export function missingPackages(): string[] {
  return packagesFor([...PROGRAMS, ...FOR_LABS], thisHost());
}

/** Checks the requirements for attaching to an existing swarm. */
export function checkVisitor(): HostCheck {
  return lacking(VISITOR_PROGRAMS, []);
}

/**
 * Checks for missing host packages. The message has one `apt-get` command for all of them, so that the user
 * installs only once.
 */
export function checkPackages(host: Distribution, needs = PROGRAMS, forLabs = FOR_LABS): HostCheck {
  const all = packagesFor([...needs, ...forLabs], host).join(' ');
  const remedy = `${all}. On Debian: apt-get install --no-install-recommends ${all}`;
  if (packagesFor(needs, host).length > 0)
    return { missing: [`Required packages are missing: ${remedy}`], notes: [] };
  return { missing: [], notes: all === '' ? [] : [`Some labs need these packages: ${remedy}`] };
}

function lacking(needs: Needs, forLabs: Needs): HostCheck {
  if (process.platform !== 'linux') return { missing: ['Real mode requires Linux.'], notes: [] };
  const root =
    process.getuid?.() === 0 ? [] : ['Real mode requires root. Run this command with sudo.'];
  const { missing, notes } = checkPackages(thisHost(), needs, forLabs);
  return { missing: [...root, ...missing], notes };
}

/** Whether the host's BusyBox is statically linked. The labs' images are built from it and have no libraries. */
async function isBusyboxStatic(): Promise<boolean> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'drydock-'));
  const trial = 'cp "$(command -v busybox)" "$1/busybox" && chroot "$1" /busybox true';
  const { code } = await attempt(['sh', '-c', trial, 'sh', folder.path]);
  return code === 0;
}

export async function checkHost(clusters = 1, driver = 'local'): Promise<HostCheck> {
  const packages = lacking(PROGRAMS, FOR_LABS);
  if (packages.missing.length > 0) return packages;
  const missing: string[] = [];
  const notes = [...packages.notes];
  const users = readFileSync('/proc/sys/user/max_user_namespaces', 'utf8').trim();
  if (users === '0') {
    missing.push('User namespaces are disabled. Run: sysctl user.max_user_namespaces=10000');
  }
  if (!(await isBusyboxStatic())) {
    missing.push('busybox is not statically linked. Run: apt-get install busybox-static');
  }
  await attempt(['modprobe', 'loop']).catch(() => undefined);
  const { code: noLoop, stderr } = await attempt(['losetup', '--find']);
  if (noLoop !== 0)
    missing.push(`No loop device is available (try "modprobe loop"): ${stderr.trim()}`);
  if (!readFileSync('/proc/filesystems', 'utf8').includes('overlay')) {
    const { code } = await attempt(['modprobe', 'overlay']).catch(() => ({ code: 1 }));
    if (code !== 0)
      missing.push("This kernel doesn't support overlayfs, which Docker images require.");
  }
  await attempt(['modprobe', '-a', ...MODULES]).catch(() => undefined);
  if (!(await hasNetem())) {
    notes.push(
      "This kernel doesn't support netem. You can cut links and drop packets, but not add delay.",
    );
  }
  if (!existsSync('/proc/net/nf_conntrack')) {
    notes.push("This kernel has no /proc/net/nf_conntrack, so the page can't show request paths.");
  }
  notes.push(
    ...adviceOn(hostLimits(), { clusters, machines: LAB_MACHINES, isRemote: driver !== 'local' }),
  );
  return { missing, notes };
}
