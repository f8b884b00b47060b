/**
 * The initial contents of a node's disk: the well-known files of Debian 12 with Docker installed. An
 * executable is a single line that names a simulated program.
 */
import type { MachineConfig } from '../../api/index.ts';
import { assert, encodeUtf8, Fingerprint, NO_BYTES, oncePer } from '../../lib/base/index.ts';
import {
  attempt,
  MemoryFileSystem,
  removeTree,
  SysError,
  type Inode,
  type Kernel,
  type SharedFiles,
} from '../../linux/kernel/index.ts';

/** An executable's path and the simulated program it runs. */
export interface ToolFile {
  readonly path: string;
  readonly program: string;
}

const DIRECTORIES: readonly (readonly [string, number])[] = [
  ['/boot', 0o755],
  ['/etc', 0o755],
  ['/etc/apt/sources.list.d', 0o755],
  ['/etc/default', 0o755],
  ['/etc/docker', 0o755],
  ['/etc/profile.d', 0o755],
  ['/etc/systemd/system', 0o755],
  ['/home', 0o755],
  ['/media', 0o755],
  ['/mnt', 0o755],
  ['/opt', 0o755],
  ['/root', 0o700],
  ['/srv', 0o755],
  ['/tmp', 0o1777],
  ['/usr/bin', 0o755],
  ['/usr/lib', 0o755],
  ['/usr/lib/systemd/system', 0o755],
  ['/usr/local/bin', 0o755],
  ['/usr/sbin', 0o755],
  ['/usr/share', 0o755],
  ['/var/lib/apt/lists', 0o755],
  ['/var/lib/docker', 0o710],
  ['/var/log', 0o755],
  ['/var/tmp', 0o1777],
];

/** The top-level directories that are symlinks into /usr, as in Debian 12 and later. */
const MERGED = ['bin', 'lib', 'sbin'];

const OS_RELEASE = `PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
NAME="Debian GNU/Linux"
VERSION_ID="12"
VERSION="12 (bookworm)"
VERSION_CODENAME=bookworm
ID=debian
HOME_URL="https://www.debian.org/"
SUPPORT_URL="https://www.debian.org/support"
BUG_REPORT_URL="https://bugs.debian.org/"
`;

/**
 * The docker.service unit file. Unlike Debian's, it omits `-H fd://`, because released labs set `hosts`
 * in daemon.json. Setting `hosts` there raises a notice.
 */
const DOCKER_UNIT = `[Unit]
Description=Docker Application Container Engine
Documentation=https://docs.docker.com
After=network-online.target containerd.service

[Service]
Type=notify
EnvironmentFile=-/etc/default/docker
ExecStart=/usr/sbin/dockerd --containerd=/run/containerd/containerd.sock $DOCKER_OPTS
ExecReload=/bin/kill -s HUP $MAINPID
Restart=on-failure

[Install]
WantedBy=multi-user.target
`;

/** The contents of /etc/default/docker, which the systemd unit reads. */
const DOCKER_DEFAULTS = `# Docker SysVinit and systemd configuration file

# Use DOCKER_OPTS to modify the daemon startup options.
#DOCKER_OPTS="--dns 8.8.8.8 --dns 8.8.4.4"
`;

const PASSWD = `root:x:0:0:root:/root:/bin/bash
daemon:x:1:1:daemon:/usr/sbin:/usr/sbin/nologin
www-data:x:33:33:www-data:/var/www:/usr/sbin/nologin
nobody:x:65534:65534:nobody:/nonexistent:/usr/sbin/nologin
`;

/** Debian's default groups, plus those that Docker adds. */
const GROUPS =
  'root:0 daemon:1 bin:2 sys:3 adm:4 tty:5 disk:6 lp:7 mail:8 man:12 cdrom:24 sudo:27 audio:29 www-data:33 ' +
  'shadow:42 utmp:43 video:44 plugdev:46 staff:50 users:100 docker:103 nogroup:65534';
const GROUP = GROUPS.split(' ')
  .map((group) => `${group.replace(':', ':x:')}:\n`)
  .join('');

/** No account has a password initially. */
const SHADOW = PASSWD.replace(/:.*/g, ':*:20100:0:99999:7:::');

/** Every node in a cluster accepts this key from the others. */
const SSH_KEY = `-----BEGIN OPENSSH PRIVATE KEY-----
Drydock
-----END OPENSSH PRIVATE KEY-----
`;

const SUDOERS = `Defaults\tenv_reset
Defaults\tsecure_path="/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

root\tALL=(ALL:ALL) ALL
%sudo\tALL=(ALL:ALL) ALL
@includedir /etc/sudoers.d
`;

/** The prompt shows the hostname and the directory, and turns red after a failed command. */
const BASHRC = `PS1='\\[\\e[32m\\][\\h]\\[\\e[0m\\] \\w \\$ '
HISTSIZE=2000
alias ll='ls -l'
`;

const PROFILE = `if [ "$BASH" ]; then
  if [ -f ~/.bashrc ]; then
    . ~/.bashrc
  fi
fi
`;

const hostsFile = oncePer((hosts: NonNullable<MachineConfig['hosts']>) => {
  const lan = hosts.map(({ name, address }) => `${address}\t${name}\n`).join('');
  return encodeUtf8(`127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n${lan}`);
});

type HostFile = readonly [path: string, text: string, mode?: number];

/** The files that are the same on every node, apart from executables. */
const COMMON_FILES: readonly HostFile[] = [
  ['/etc/resolv.conf', 'nameserver 192.168.0.100\n'],
  ['/etc/localtime', 'TZif2\nUTC0\n'],
  ['/etc/ssl/certs/ca-certificates.crt', ''],
  ['/etc/timezone', 'Etc/UTC\n'],
  ['/etc/os-release', OS_RELEASE],
  ['/etc/debian_version', '12.11\n'],
  ['/etc/issue', 'Debian GNU/Linux 12 \\n \\l\n\n'],
  ['/etc/passwd', PASSWD],
  ['/etc/group', GROUP],
  ['/etc/shadow', SHADOW, 0o640],
  ['/etc/shells', '/bin/sh\n/bin/bash\n/bin/dash\n'],
  ['/etc/default/docker', DOCKER_DEFAULTS],
  ['/etc/ssh/ssh_host_ed25519_key', SSH_KEY, 0o600],
  ['/etc/sudoers', SUDOERS, 0o440],
  // Make it look as if apt's package lists were downloaded when the node was set up.
  ['/var/lib/apt/lists/deb.debian.org_dists_bookworm_InRelease', ''],
  ['/usr/lib/systemd/system/docker.service', DOCKER_UNIT],
  ['/root/.bashrc', BASHRC],
  ['/root/.profile', PROFILE],
];

/** Setuid programs, which run as root whoever starts them. */
const SET_UID = new Set(['newgrp', 'sg', 'su', 'sudo']);

const executable = ({ path, program }: ToolFile) =>
  [path, `#!drydock ${program}\n`, SET_UID.has(program) ? 0o4755 : 0o755] as const;

/** The preinstalled files by directory, which all nodes with these tools share. The last file at a path wins. */
const sharedFiles = oncePer((tools: readonly ToolFile[]) => {
  const folders = new Map<string, Map<string, SharedFiles[number]>>();
  for (const [path, text, mode = 0o644] of [...COMMON_FILES, ...tools.map(executable)]) {
    const parts = path.split('/');
    const name = parts.pop()!;
    const folder = (MERGED.includes(parts[1]!) ? '/usr' : '') + parts.join('/');
    if (!folders.has(folder)) folders.set(folder, new Map());
    folders.get(folder)!.set(name, { name, mode, data: encodeUtf8(text) });
  }
  return new Map([...folders].map(([path, files]) => [path, Object.freeze([...files.values()])]));
});

/** Populates the disk of a new node. */
export function installHostFiles(
  kernel: Kernel,
  config: MachineConfig,
  tools: readonly ToolFile[],
): void {
  const { rootFs } = kernel;
  assert(rootFs instanceof MemoryFileSystem, "a node's disk is in memory");
  for (const [path, mode] of DIRECTORIES) kernel.makeDirectories(path, mode);
  for (const name of MERGED) link(kernel, name, `usr/${name}`);
  writeHostFile(kernel, '/etc/hostname', encodeUtf8(`${config.name}\n`), 0o644);
  const id = [1, 2].map((half) =>
    new Fingerprint().data([half, config.seed, config.name]).digest(),
  );
  writeHostFile(kernel, '/etc/machine-id', encodeUtf8(`${id.join('')}\n`), 0o444);
  writeHostFile(kernel, '/etc/hosts', hostsFile(config.hosts ?? []), 0o644);
  for (const [path, files] of sharedFiles(tools)) {
    kernel.makeDirectories(path);
    rootFs.preinstall(kernel.find(path).inode, files);
  }
}

/** Installs an executable, replacing any file at its path. */
export function installTool(kernel: Kernel, tool: ToolFile): void {
  const [path, text, mode] = executable(tool);
  writeHostFile(kernel, path, encodeUtf8(text), mode);
}

function link(kernel: Kernel, name: string, target: string): void {
  const { inode: root } = kernel.find('/');
  if (root.fs.lookup(root, name)) return;
  root.fs.create(root, name, { type: 'symlink', mode: 0o777, uid: 0, gid: 0, target });
}

/** Creates or replaces a file as root, creating its parent directories. */
export function writeHostFile(kernel: Kernel, path: string, data: Uint8Array, mode: number): void {
  const slash = path.lastIndexOf('/');
  const folder = path.slice(0, slash) || '/';
  const name = path.slice(slash + 1);
  const found = attempt(() => kernel.find(folder).inode);
  const exists = !(found instanceof SysError) && found.type === 'dir';
  if (!exists) kernel.makeDirectories(folder);
  const dir = exists ? found : kernel.find(folder).inode;
  const { fs } = dir;
  let file = fs.lookup(dir, name);
  file ??= fs.create(dir, name, { type: 'file', mode, uid: 0, gid: 0 });
  if (file.type === 'file') fill(file, data, mode);
}

export function fill(file: Inode, data: Uint8Array, mode: number): void {
  const open = file.fs.openInode(file, true);
  if (open.fs instanceof MemoryFileSystem) open.fs.share(open, data);
  else {
    open.fs.truncate(open, 0);
    open.fs.write(open, 0, data);
  }
  file.fs.setAttributes(file, { mode });
}

/**
 * Writes a file from outside the node, following symlinks. Writes nothing if a directory or similar is in the
 * way.
 */
export function takeHostFile(kernel: Kernel, path: string, data: Uint8Array, mode: number): void {
  attempt(() => {
    const found = attempt(() => kernel.find(path).inode);
    if (found instanceof SysError) {
      if (found.errno === 'ENOENT') writeHostFile(kernel, path, data, mode);
    } else if (found.type === 'file') fill(found, data, mode);
  });
}

/** A file's contents; empty if it does not exist. */
export function readHostBytes(kernel: Kernel, path: string): Uint8Array {
  const bytes = attempt(() => {
    const { inode } = kernel.find(path);
    if (inode.type !== 'file') return NO_BYTES;
    const open = inode.fs.openInode(inode, false);
    return open.fs.read(open, 0, open.fs.stat(open).size);
  });
  return bytes instanceof SysError ? NO_BYTES : bytes;
}

/** rm -rf as root. */
export function removeHostTree(kernel: Kernel, path: string): void {
  const slash = path.lastIndexOf('/');
  removeTree(kernel.find(path.slice(0, slash) || '/').inode, path.slice(slash + 1));
}
