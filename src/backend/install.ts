/** `--install`: prepares a Debian or Ubuntu host for a class and installs the backend as a service. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { replaceFileSync } from '../host/node/write-file.ts';
import { messageOf } from './faults.ts';
import { checkHost, missingPackages } from './host-check.ts';
import { LAB_MACHINES, hostLimits, settingsFor } from './host-limits.ts';
import { SERVICE_FILES, movePassword, writeService, type Call } from './systemd.ts';

/**
 * The systemd units of each package. Debian starts them when the package is installed, which exposes the
 * registry, nginx and SSH to the whole network. Drydock needs only the packages' programs.
 */
const SERVICES: Readonly<Record<string, readonly string[]>> = {
  'docker.io': ['docker.service', 'docker.socket'],
  containerd: ['containerd.service'],
  nginx: ['nginx.service'],
  postgresql: ['postgresql.service', 'postgresql@.service'],
  'openssh-server': ['ssh.service', 'ssh.socket'],
  'redis-server': ['redis-server.service'],
  'docker-registry': ['docker-registry.service'],
};

/** Packages that the host already has are left unchanged. */
export function packageCommands(packages: readonly string[]): string[][] {
  if (packages.length === 0) return [];
  const services = packages.flatMap((name) => SERVICES[name] ?? []);
  return [
    ['apt-get', 'update'],
    ...(services.length > 0 ? [['systemctl', 'mask', '--quiet', ...services]] : []),
    ['apt-get', 'install', '--yes', '--no-install-recommends', ...packages],
  ];
}

/** Installs the backend as a service. On failure, throws an Error with a message for the user. */
export async function install(call: Call, clusters: number, driver: string): Promise<void> {
  if (!['/usr/bin/apt-get', '/run/systemd/system'].every((path) => existsSync(path)))
    throw new Error(
      '--install requires apt and a running systemd. On other systems, use --check to list what is missing.',
    );
  if (process.getuid?.() !== 0)
    throw new Error('--install requires root. Run this command with sudo.');
  // Check for the busybox-static package itself, because an installed BusyBox may be dynamically linked.
  const more = existsSync('/var/lib/dpkg/info/busybox-static.list') ? [] : ['busybox-static'];
  packageCommands([...new Set([...missingPackages(), ...more])]).forEach(must);
  const { missing } = await checkHost(clusters);
  if (missing.length > 0) throw new Error(missing.join('\n'));
  raiseLimits(clusters);
  for (const note of (await checkHost(clusters, driver)).notes) console.log(`- ${note}`);
  for (const path of writeService(call)) console.log(`+ write ${path}`);
  must(['systemctl', 'daemon-reload']);
  must(['systemctl', 'enable', 'drydock']);
  must(['systemctl', 'restart', 'drydock']);
  console.log(
    'Drydock is starting. The first start takes a few minutes. To see the join links, run: journalctl -fu drydock',
  );
}

/** Protects a proxy's password when the service starts. An upgrade only restarts it, and leaves its unit as is. */
export function upgradeService(): void {
  // systemd sets this variable for its services.
  if (!process.env['INVOCATION_ID']) return;
  const { unit, secrets } = SERVICE_FILES;
  try {
    if (!movePassword()) return;
    console.log(`Moved the proxy's password from ${unit} to ${secrets}, which only root can read.`);
    must(['systemctl', 'daemon-reload']);
  } catch (error) {
    console.error(
      `Warning: other users may be able to read the proxy's password. ${messageOf(error)}`,
    );
  }
}

function raiseLimits(clusters: number): void {
  const settings = settingsFor(hostLimits(), { clusters, machines: LAB_MACHINES });
  for (const { setting, least } of settings) {
    // Write one file per setting. A later `--install` for more students may raise only some settings, and
    // must not drop the others.
    write(`/etc/sysctl.d/60-drydock-${setting}.conf`, `${setting} = ${least}\n`);
    // Load the nf_conntrack module at boot, because the conntrack setting doesn't exist without it.
    if (setting.includes('conntrack')) write('/etc/modules-load.d/drydock.conf', 'nf_conntrack\n');
    must(['sysctl', '-w', `${setting}=${least}`]);
  }
}

function write(path: string, text: string): void {
  console.log(`+ write ${path}`);
  replaceFileSync(path, text);
}

function must([program, ...words]: readonly string[]): void {
  const line = [program, ...words].join(' ');
  console.log(`+ ${line}`);
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  const { status } = spawnSync(program!, words, { stdio: 'inherit', env });
  if (status !== 0) throw new Error(`Installation stopped because this command failed: ${line}`);
}
