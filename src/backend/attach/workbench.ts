/**
 * Terminals for an attached swarm. The shell runs on the backend's host, not on the swarm's nodes, in a
 * bubblewrap sandbox that has only a docker client and the proxy socket of one engine. The sandbox has no
 * network and no host files except programs, and runs under a UID that has no account on the host.
 */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { IPty } from '@lydell/node-pty';
import { HOST_ENVIRONMENT } from '../cluster/command.ts';
import type { ControlGroups } from '../cluster/control-groups.ts';
import { openPty } from '../cluster/pty.ts';
import { NODE_ROOT } from '../cluster/user-namespace.ts';

export interface Bench {
  readonly name: string;
  /** The Unix socket of the Engine API proxy. Its owner is the unprivileged host UID `NODE_ROOT`. */
  readonly proxy: string;
  /** The text printed before the first shell prompt. */
  readonly greeting: string;
}

const FILES = fileURLToPath(new URL('../disk', import.meta.url));
/**
 * Files in the host's /etc that programs in the sandbox need, for example to determine which editor `vi`
 * runs.
 */
const SETTINGS = ['alternatives', 'bash.bashrc', 'bash_completion.d', 'localtime', 'profile'];
const ENVIRONMENT = {
  PATH: HOST_ENVIRONMENT.PATH,
  HOME: '/root',
  USER: 'root',
  TERM: 'xterm-256color',
};
const LIMITS = { memoryBytes: 2 ** 30, pids: 300, cpus: 0 };
const FILES_MAX_BYTES = String(64 << 20);
const GROUP = 'terminals';
const GREETING_SCRIPT = 'printf "\\033[2m%s\\033[0m\\n" "$1"; exec bash --login';

/**
 * Creates one cgroup whose resource limits all terminals share. That is enough, since they only run a docker
 * client.
 */
export async function prepareBenches(groups: ControlGroups): Promise<void> {
  await groups.makeNode(GROUP, LIMITS, 0);
}

export function openBench(
  groups: ControlGroups,
  { name, proxy, greeting }: Bench,
  cols: number,
  rows: number,
): IPty {
  const nobody = ['--reuid', String(NODE_ROOT), '--regid', String(NODE_ROOT), '--clear-groups'];
  const links = ['bin', 'sbin', 'lib', 'lib64'].flatMap((to) => [
    '--symlink',
    `usr/${to}`,
    `/${to}`,
  ]);
  const settings = SETTINGS.flatMap((file) => ['--ro-bind-try', `/etc/${file}`, `/etc/${file}`]);
  const own = ['etc/passwd', 'etc/group', 'root/.bashrc', 'root/.profile'].flatMap((file) => [
    '--ro-bind',
    join(FILES, file),
    `/${file}`,
  ]);
  const cluster = (path: string) => ['--size', FILES_MAX_BYTES, '--tmpfs', path];
  const command = groups.within(`${GROUP}/box`, [
    'setpriv',
    ...nobody,
    'bwrap',
    '--unshare-all',
    '--uid',
    '0',
    '--gid',
    '0',
    '--hostname',
    name,
    '--die-with-parent',
    '--as-pid-1',
    '--clearenv',
    ...Object.entries(ENVIRONMENT).flatMap((variable) => ['--setenv', ...variable]),
    '--ro-bind',
    '/usr',
    '/usr',
    '--tmpfs',
    '/usr/local',
    ...links,
    '--proc',
    '/proc',
    '--dev',
    '/dev',
    ...cluster('/tmp'),
    ...cluster('/root'),
    ...settings,
    ...own,
    '--bind',
    proxy,
    '/run/docker.sock',
    '--symlink',
    '/run',
    '/var/run',
    '--chdir',
    '/root',
    'sh',
    '-c',
    GREETING_SCRIPT,
    'sh',
    greeting,
  ]);
  return openPty(command, cols, rows);
}

/** Creates a terminal that prints this text and exits. */
export function printAndExit(cols: number, rows: number, text: string): IPty {
  return openPty(['printf', '%s', text], cols, rows);
}

/** Creates a folder for proxy sockets. The host user that is root inside a node (NODE_ROOT) can access it. */
export function makeSocketFolder(path: string): void {
  mkdirSync(path, { recursive: true, mode: 0o711 });
}
