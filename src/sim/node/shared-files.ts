/**
 * Files that this node shares with the computer that runs the cluster (api/shared-files.ts). Changes from
 * that computer arrive as requests to the daemon, so a saved run can be replayed without the original files.
 * A rewritten file keeps its inode, so containers that have it mounted or open see the new contents.
 */
import type { ApiCall, SharingRequest, TreeEntry } from '../../api/index.ts';
import {
  attempt,
  SysError,
  type FileStat,
  type Inode,
  type Kernel,
} from '../../linux/kernel/index.ts';
import { removeHostTree } from './host-files.ts';

interface Below {
  readonly path: string;
  readonly inode: Inode;
}

/** Walks a directory tree or a single file; pipes and other special files are not shared. */
function* treeAt(kernel: Kernel, path: string): Generator<Below & { readonly stat: FileStat }> {
  const open: Below[] = [{ path, inode: kernel.find(path).inode }];
  for (let next = open.pop(); next; next = open.pop()) {
    const { inode } = next;
    const { fs } = inode;
    yield { ...next, stat: fs.stat(inode) };
    if (inode.type !== 'dir') continue;
    for (const { name } of fs.entries(inode)) {
      const child = fs.lookup(inode, name);
      if (child) open.push({ path: `${next.path}/${name}`, inode: child });
    }
  }
}

/**
 * Returns a file's stamp: a string that changes when the file changes. A directory's stamp ignores its
 * contents, which are reported separately.
 */
function stampOf({ type, mode, ino, size, ctimeUs }: FileStat): string {
  return type === 'dir' ? `dir ${mode}` : `${ino} ${ctimeUs} ${size}`;
}

function entryOf({ path, inode, stat }: Below & { readonly stat: FileStat }): TreeEntry[] {
  const { type, mode, mtimeUs, size } = stat;
  if (type !== 'file' && type !== 'dir' && type !== 'symlink') return [];
  const target = type === 'symlink' ? inode.fs.readlink(inode) : '';
  const known = { path, type, mode: mode & 0o7777, mtimeUs, target };
  return [{ ...known, size: type === 'file' ? size : 0, stamp: stampOf(stat) }];
}

export function answerTree(kernel: Kernel, call: ApiCall): void {
  const path = call.query.get('path') ?? '/';
  const failed = attempt(() => {
    // Compute an ETag from the files' metadata first. Most polls find no change, and get a 304 without a listing.
    let sum = 0;
    let count = 0;
    for (const { stat } of treeAt(kernel, path)) {
      const { ino, ctimeUs, size } = stat;
      for (const part of [ino, ctimeUs % 0x1_0000_0000, size])
        sum = (Math.imul(sum, 31) + part) >>> 0;
      count++;
    }
    const tag = `"${count}-${sum}"`;
    if (call.headers['if-none-match'] === tag) return call.empty(304);
    call.begin(200, { 'Content-Type': 'application/json', ETag: tag });
    call.write(JSON.stringify([...treeAt(kernel, path)].flatMap(entryOf)));
    call.end();
  });
  if (failed instanceof SysError) call.fail({ status: 404, message: `${path}: ${failed.errno}` });
}

type Given = SharingRequest['files'][number];

/** Writes a file as root and returns its new stamp (the string used to detect changes). */
function put(kernel: Kernel, given: Given, data: Uint8Array): string {
  const { path, type, mode, uid, gid, mtimeUs, target } = given;
  const slash = path.lastIndexOf('/');
  const folder = path.slice(0, slash) || '/';
  const name = path.slice(slash + 1);
  if (['', '.', '..'].includes(name)) throw new SysError('EINVAL');
  kernel.makeDirectories(folder);
  const { inode: dir } = kernel.find(folder);
  const { fs } = dir;
  let file = fs.lookup(dir, name);
  if (file && (file.type !== type || type === 'symlink')) {
    removeHostTree(kernel, path);
    file = undefined;
  }
  file ??= fs.create(dir, name, { type, mode, uid, gid, ...(target === '' ? {} : { target }) });
  if (type === 'file') {
    fs.truncate(file, 0);
    fs.write(file, 0, data);
  }
  if (type !== 'symlink') fs.setAttributes(file, { mode, mtimeUs });
  return stampOf(fs.stat(file));
}

function take(kernel: Kernel, { gone, files }: SharingRequest, body: Uint8Array): string[] {
  for (const path of gone) attempt(() => removeHostTree(kernel, path));
  let at = 0;
  return files.map((file) => {
    const data = body.subarray(at, (at += file.size));
    const stamp = attempt(() => put(kernel, file, data));
    return stamp instanceof SysError ? '' : stamp;
  });
}

/**
 * Parses a request to share files; returns undefined if the text is not in the format that `serve` writes. It
 * is validated because saved runs are untrusted.
 */
function sharingOf(text: string): SharingRequest | undefined {
  try {
    const { gone, files } = JSON.parse(text) as SharingRequest;
    const isFile = ({ path, type, target, ...numbers }: Given) =>
      [path, target].every((word) => typeof word === 'string') &&
      ['file', 'dir', 'symlink'].includes(type) &&
      [numbers.mode, numbers.uid, numbers.gid, numbers.mtimeUs, numbers.size].every(
        Number.isFinite,
      );
    const isGood = gone.every((path) => typeof path === 'string') && files.every(isFile);
    return isGood ? { gone, files } : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Handles `PUT /_drydock/files`; returns false for any other request. The response has each file's new stamp
 * (the string used to detect changes), or '' for a file that could not be written.
 */
export function takeSharedFiles(kernel: Kernel, call: ApiCall): boolean {
  if (call.path !== '/_drydock/files' || call.method !== 'PUT') return false;
  const request = sharingOf(call.headers['x-files'] ?? '');
  if (request) call.json(200, take(kernel, request, call.body));
  else call.fail({ status: 400, message: 'missing or invalid X-Files header' });
  return true;
}
