/**
 * A container's mount namespace, as runc sets it up from Docker's default spec: the union filesystem, /proc,
 * /dev, /sys, /etc/resolv.conf, /etc/hostname and /etc/hosts, then the container's own mounts.
 */
import { isApiError } from '../../../api/index.ts';
import { SECOND_US, descend, down, type Descent } from '../../../lib/base/index.ts';
import {
  attempt,
  find,
  SysError,
  type FileSystem,
  type Inode,
  type Kernel,
  type MountNamespace,
  type VfsPath,
  type TerminalRegistry,
} from '../../../linux/kernel/index.ts';
import { LayerBuilder, type LayerNode } from '../../content/index.ts';
import { findIn } from '../build/dockerfile/source.ts';
import { containerFolder, type EngineCore } from '../core.ts';
import { shortLink } from '../files/short-link.ts';
import type { UnionFs } from '../files/union-fs.ts';
import { SSHFS } from '../plugins/sshfs-files.ts';
import { mountpointOf } from '../volumes/volumes.ts';
import { errnoWords } from '../errno-words.ts';
import type { Container, ContainerMount } from './container.ts';
import {
  MountFailure,
  mountKernelFiles,
  protectKernelFiles,
  type SeenNamespaces,
} from './kernel-mounts.ts';
import {
  MS_BIND_REC,
  MS_RDONLY,
  MS_TMPFS,
  makePointIn,
  mountCall,
  mountRefusal,
} from './mount-points.ts';
import { cleanPath } from '../../../lib/go-compat/index.ts';
import { newTmpfs, parseTmpfsOptions } from './tmpfs.ts';
import { overlayOptions } from '../containerd/rootfs.ts';

/**
 * Creates the `-init` layer: mount points that every container has, so that its own layer stays clean (moby
 * `daemon/initlayer`). Its timestamps are the container's creation time.
 */
export function initLayer(madeUs: number): LayerNode {
  const at = Math.floor(madeUs / SECOND_US) * SECOND_US;
  if (latestInit?.at !== at) latestInit = { at, layer: buildInitLayer(at) };
  return latestInit.layer;
}

/** The most recent `-init` layer, cached so that containers created in the same second share it. */
let latestInit: { readonly at: number; readonly layer: LayerNode } | undefined;

function buildInitLayer(at: number): LayerNode {
  return new LayerBuilder(at)
    .dir('/dev')
    .dir('/dev/pts')
    .dir('/dev/shm')
    .dir('/proc')
    .dir('/sys')
    .file('/.dockerenv', '', 0o755)
    .file('/dev/console', '', 0o755)
    .file('/etc/hostname', '', 0o755)
    .file('/etc/hosts', '', 0o755)
    .file('/etc/resolv.conf', '', 0o755)
    .symlink('/etc/mtab', '/proc/mounts')
    .build();
}

/** The binary that `docker run --init` runs as PID 1, and its path on the host. */
export const CONTAINER_INIT = '/sbin/docker-init';
const MACHINE_INIT = '/usr/bin/docker-init';

export interface ContainerMounts {
  readonly namespace: MountNamespace;
  /** The terminals in the container's /dev/pts. */
  readonly terminals: TerminalRegistry;
}

/** overlay2 refers to lower directories by short links, so that the mount option fits in a memory page. */
function lowerLinks({ layerId, lowerFolders }: Container): string {
  const folders = [`${layerId}-init`, ...lowerFolders.map((path) => path.split('/')[5] ?? path)];
  return folders.map((folder) => `/var/lib/docker/overlay2/l/${shortLink(folder)}`).join(':');
}

export function mountContainer(
  core: EngineCore,
  container: Container,
  seen: SeenNamespaces,
): ContainerMounts {
  const { kernel } = core;
  const { fs, hostConfig } = container;
  const folder = `${core.disk.root}/overlay2/${container.layerId}`;
  const namespace = kernel.newMountNamespace(fs, {
    source: 'overlay',
    options: container.snapshot
      ? overlayOptions(container.snapshot.numbers)
      : `relatime,lowerdir=${lowerLinks(container)},upperdir=${folder}/diff,workdir=${folder}/work`,
    readOnly: hostConfig.ReadonlyRootfs,
  });
  const terminals = mountKernelFiles(kernel, namespace, seen, hostConfig);
  bindOwnFiles(core, namespace, container.filesOf, hostConfig.ReadonlyRootfs);
  if (hostConfig.Init ?? core.settings.init) {
    makeMountPoint(fs, CONTAINER_INIT, 'file');
    const place = kernel.find(MACHINE_INIT);
    kernel.bindMount(namespace, place, CONTAINER_INIT, { source: '/dev/sda1', readOnly: true });
  }
  for (const mount of mountsByDepth(container)) mountOne(core, container, namespace, mount);
  mountFiles(kernel, container, namespace);
  protectKernelFiles(kernel, namespace, hostConfig);
  return { namespace, terminals };
}

/** Mounts secrets and configs: files on a tmpfs, each bind-mounted read-only at its target. */
function mountFiles(kernel: Kernel, container: Container, namespace: MountNamespace): void {
  if (container.files.length === 0) return;
  const tmpfs = kernel.newTmpfs(0o755);
  if (container.files.some(({ target }) => target.startsWith(`${SECRETS}/`))) {
    makeMountPoint(container.fs, SECRETS, 'dir');
    kernel.mount(namespace, SECRETS, kernel.newTmpfs(0o755), {
      source: 'tmpfs',
      options: 'relatime',
    });
  }
  container.files.forEach(({ target, data, mode, uid, gid }, i) => {
    const file = tmpfs.create(tmpfs.root, String(i), { type: 'file', mode, uid, gid });
    tmpfs.write(file, 0, data);
    makeFileIn(kernel, namespace, target);
    kernel.mount(namespace, target, tmpfs, {
      source: 'tmpfs',
      options: 'relatime',
      readOnly: true,
      root: file,
    });
  });
}

const SECRETS = '/run/secrets';

/** Creates an empty file as a mount point, anywhere in the namespace. */
function makeFileIn(kernel: Kernel, namespace: MountNamespace, path: string): void {
  const parts = path.split('/').filter((part) => part !== '');
  let at = kernel.find('/', namespace).inode;
  let known = '';
  parts.forEach((part, i) => {
    const last = i === parts.length - 1;
    if (!at.fs.lookup(at, part)) {
      const type = last ? 'file' : 'dir';
      at.fs.create(at, part, { type, mode: last ? 0o644 : 0o755, uid: 0, gid: 0 });
    }
    known += `/${part}`;
    at = kernel.find(known, namespace).inode;
  });
}

/**
 * Bind-mounts the container's /etc/resolv.conf, /etc/hostname and /etc/hosts. The daemon has not written
 * these files if the container's start failed early.
 */
export function bindOwnFiles(
  core: EngineCore,
  namespace: MountNamespace,
  id: string,
  readOnly: boolean,
): void {
  const { kernel } = core;
  for (const name of ['resolv.conf', 'hostname', 'hosts']) {
    const from = `${containerFolder(core.disk.root, id)}/${name}`;
    const options = { source: '/dev/sda1', readOnly, from };
    const place = attempt(() => kernel.find(from));
    if (!(place instanceof SysError)) kernel.bindMount(namespace, place, `/etc/${name}`, options);
  }
}

/** The container's mounts, including those from `--tmpfs`, sorted by depth. */
export function mountsByDepth({ mounts, hostConfig }: Container): MountOrder[] {
  const tmpfs = Object.entries(hostConfig.Tmpfs ?? {}).map(
    ([Destination, source]) => ({ kind: 'tmpfs', source, point: { Destination } }) as const,
  );
  return [...tmpfs, ...mounts].sort(
    (a, b) => depth(a.point.Destination) - depth(b.point.Destination),
  );
}

type MountOrder =
  | ContainerMount
  | {
      readonly kind: 'tmpfs';
      readonly source: string;
      readonly point: { readonly Destination: string };
    };

function depth(path: string): number {
  return path.split('/').length;
}

function mountTmpfs(
  kernel: Kernel,
  container: Container,
  namespace: MountNamespace,
  target: string,
  options: string,
): void {
  const parsed = parseTmpfsOptions(options);
  if (isApiError(parsed)) throw new MountFailure(parsed);
  const { flags: shownFlags, readOnly, data } = parsed;
  const flags = readOnly ? MS_TMPFS | MS_RDONLY : MS_TMPFS;
  const place = { container, path: target };
  // runc gives a tmpfs the mode of the directory that it covers, but not the owner.
  const below = attempt(() => kernel.find(target, namespace).inode);
  const mode = below instanceof SysError ? 0o1777 : below.fs.stat(below).mode & 0o7777;
  makePointIn(kernel, namespace, place, { source: 'tmpfs', type: 'dir', flags });
  const failed = attempt(() => {
    const { fs, shown } = newTmpfs(kernel, `mode=${mode.toString(8)},${data}`);
    const mounting = { source: 'tmpfs', options: `${shownFlags}${shown}`, readOnly };
    kernel.mount(namespace, target, fs, mounting);
  });
  if (failed instanceof SysError) {
    const call = `${mountCall('tmpfs', target, flags)}, data: ${data}`;
    throw mountRefusal('tmpfs', target, `${call}: ${errnoWords(failed.errno)}`, 128);
  }
}

export function mountOne(
  core: EngineCore,
  container: Container,
  namespace: MountNamespace,
  mount: MountOrder,
): void {
  const { kernel } = core;
  const target = cleanPath(`/${mount.point.Destination}`);
  if (mount.kind === 'tmpfs') {
    mountTmpfs(kernel, container, namespace, target, mount.source);
    return;
  }
  const { files, subpath = '' } = mount;
  if (files) return mountImage(kernel, container, namespace, { ...mount, files });
  const whole = mount.kind === 'volume' ? mountpointOf(core.disk.root, mount.source) : mount.source;
  const path = subpath === '' ? whole : `${whole}/${cleanPath(subpath)}`;
  const place = subpath === '' ? kernel.find(path) : partOf(kernel, whole, cleanPath(subpath));
  const isDir = place.inode.type === 'dir';
  const flags = mount.readOnly ? MS_BIND_REC | MS_RDONLY : MS_BIND_REC;
  const type = isDir ? 'dir' : 'file';
  const point = { container, path: target };
  // Don't copy the image's files into an SSHFS volume. The copy is synchronous, so it can't wait for the remote
  // host that stores the volume.
  if (mount.copyUp && place.inode.fs.type !== SSHFS)
    copyImageContent(container.fs, target, place.inode);
  makePointIn(kernel, namespace, point, { source: path, type, flags });
  kernel.bindMount(namespace, place, target, { readOnly: mount.readOnly, from: path });
}

/** Resolves a volume subpath. Symlinks cannot escape the volume (moby `internal/safepath`). */
function partOf(kernel: Kernel, whole: string, subpath: string): VfsPath {
  const root = kernel.find(whole);
  const walker = { ...kernel.walker(kernel.namespaces.mnt), root, cwd: root };
  const place = attempt(() => find(walker, `/${subpath}`));
  if (!(place instanceof SysError)) return place;
  const isOutside = !(attempt(() => kernel.find(`${whole}/${subpath}`)) instanceof SysError);
  if (!isOutside) throw notThere(`${whole}/${subpath}`);
  const message = `path concatenation escapes the base directory, base: ${whole}, subpath: ${subpath}`;
  throw new MountFailure({ status: 400, message });
}

function notThere(path: string): MountFailure {
  const message = `cannot access path ${path}: lstat ${path}: no such file or directory`;
  return new MountFailure({ status: 404, message }, 127);
}

/** Mounts an image's files read-only. */
function mountImage(
  kernel: Kernel,
  container: Container,
  namespace: MountNamespace,
  { point, files, subpath = '' }: ContainerMount & { readonly files: UnionFs },
): void {
  const from = `${point.Source}/${subpath}`.replace(/\/$/, '');
  const found = findIn(files, subpath);
  if (!found) throw notThere(from);
  const type = found.inode.type === 'dir' ? 'dir' : 'file';
  const target = { container, path: point.Destination };
  makePointIn(kernel, namespace, target, { source: from, type, flags: MS_BIND_REC | MS_RDONLY });
  const mounting = { source: 'overlay', options: 'relatime', readOnly: true, root: found.inode };
  kernel.mount(namespace, point.Destination, files, mounting);
}

/** Creates the mount point in the container's layer if the image lacks it. */
export function makeMountPoint(fs: UnionFs, path: string, type: 'dir' | 'file'): void {
  const parts = path.split('/').filter((part) => part !== '');
  let at: Inode = fs.root;
  parts.forEach((part, i) => {
    const last = i === parts.length - 1;
    at = followLink(fs, fs.lookup(at, part), at, part, last && type === 'file' ? 'file' : 'dir');
  });
}

function followLink(
  fs: UnionFs,
  found: Inode | undefined,
  parent: Inode,
  name: string,
  type: 'dir' | 'file',
): Inode {
  if (!found) {
    const mode = type === 'dir' ? 0o755 : 0o644;
    return fs.create(parent, name, { type, mode, uid: 0, gid: 0 });
  }
  if (found.type !== 'symlink') return found;
  const target = fs.readlink(found);
  let at: Inode = target.startsWith('/') ? fs.root : parent;
  for (const part of target.split('/').filter((text) => text !== '' && text !== '.')) {
    const next = part === '..' ? fs.parentOf(at) : fs.lookup(at, part);
    if (!next) throw new SysError('ENOENT');
    at = next;
  }
  return at;
}

/** Populates an empty volume with the image's contents at that path (moby `copyExistingContents`). */
function copyImageContent(fs: UnionFs, path: string, into: Inode): void {
  if (into.type !== 'dir' || into.fs.entries(into).length > 0) return;
  let at: Inode = fs.root;
  for (const part of path.split('/').filter((text) => text !== '')) {
    const next = fs.lookup(at, part);
    if (!next || next.type !== 'dir') return;
    at = next;
  }
  descend(copyTree(fs, at, into.fs, into));
  const { mode, uid, gid } = fs.stat(at);
  into.fs.setAttributes(into, { mode, uid, gid });
}

function* copyTree(fromFs: FileSystem, from: Inode, toFs: FileSystem, to: Inode): Descent<void> {
  for (const { name } of fromFs.entries(from)) {
    const source = fromFs.lookup(from, name)!;
    const { mode, uid, gid, rdev, size, mtimeUs } = fromFs.stat(source);
    const target = source.type === 'symlink' ? { target: fromFs.readlink(source) } : {};
    const made = toFs.create(to, name, { type: source.type, mode, uid, gid, rdev, ...target });
    if (source.type === 'dir') yield* down(copyTree(fromFs, source, toFs, made));
    else if (source.type === 'file') toFs.write(made, 0, fromFs.read(source, 0, size));
    if (source.type !== 'symlink') toFs.setAttributes(made, { mtimeUs });
  }
}
