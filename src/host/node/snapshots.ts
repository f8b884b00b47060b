/** The `--repo` and `--image` options, which make snapshots of folders on this computer. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, lstatSync, readFileSync, readdirSync, readlinkSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { familiarString, isReferenceError, parseReference } from '../../api';
import { isBranchName, listingProblem, repositoryName, writeSnapshot } from '../../api';
import type { ListedFile, SourceTree } from '../../api';
import { FOLDER_MODE, omissionOf, selectFiles } from '../sources/snapshots';
import { SNAPSHOT_INDEX, SNAPSHOTS, type SourceSnapshot } from '../sources/snapshots';

export type { SourceSnapshot };

export const SNAPSHOT_OPTIONS = {
  repo: { type: 'string', multiple: true },
  image: { type: 'string', multiple: true },
} as const;

export const SNAPSHOT_USAGE = `Snapshots (repeatable):
  --repo [OWNER/NAME=]FOLDER   Let nodes clone this checkout's last commit
  --image NAME[:TAG]=FOLDER    Build this image from FOLDER on its first pull`;

const NAMED_FOLDER = /^(?:([^=]*)=)?([^]*)$/;

export interface SnapshotOptions {
  readonly repo?: readonly string[] | undefined;
  readonly image?: readonly string[] | undefined;
}

/**
 * Throws an Error with a message for the user. `base` defaults to the folder in which the user typed the command,
 * which `npm run` passes in INIT_CWD.
 */
export function readSnapshots(options: SnapshotOptions, base = process.env['INIT_CWD'] ?? '') {
  const all = new Map<string, SourceSnapshot>();
  for (const flag of ['repo', 'image'] as const)
    for (const value of options[flag] ?? [])
      try {
        const [, name, path = ''] = NAMED_FOLDER.exec(value)!;
        const folder = resolve(base, path);
        if (path === '' || !statSync(folder, { throwIfNoEntry: false })?.isDirectory())
          throw new Error(`"${path}" is not a folder`);
        const made = flag === 'repo' ? repositoryAt(folder, name) : imageAt(folder, name);
        const key = `${flag} ${made.name.toLowerCase()} ${made.branch}`;
        if (all.has(key)) throw new Error(`${made.name} is given twice`);
        all.set(key, made);
      } catch (error) {
        throw new Error(`--${flag} ${value}: ${(error as Error).message}`);
      }
  return [...all.values()];
}

/** The files that publish snapshots on a site, by path. */
export function snapshotFiles(all: readonly SourceSnapshot[]): Map<string, Uint8Array | string> {
  const files = new Map<string, Uint8Array | string>();
  const index = all.map(({ snapshot, ...named }) => {
    const file = `${createHash('sha256').update(snapshot).digest('hex').slice(0, 16)}.pack`;
    files.set(`${SNAPSHOTS}/${file}`, snapshot);
    return { ...named, file };
  });
  return files.set(SNAPSHOT_INDEX, `${JSON.stringify(index)}\n`);
}

const isCheckout = (folder: string) => existsSync(join(folder, '.git'));
const treeAt = (folder: string) => (isCheckout(folder) ? lastCommit(folder) : wholeFolder(folder));

/** The repository and the folder of each valid `--repo`. */
export const checkoutsOf = ({ repo = [] }: SnapshotOptions, base = process.env['INIT_CWD'] ?? '') =>
  repo.map((value) => {
    const [, name, path = ''] = NAMED_FOLDER.exec(value)!;
    const top = resolve(base, path);
    return { repository: nameOf(top, name), top };
  });

function nameOf(folder: string, given: string | undefined): string {
  const origin = ['config', '--default', '', 'remote.origin.url'];
  const url = given ?? (isCheckout(folder) ? git(folder, origin).toString().trim() : '');
  const name = repositoryName(/^[\w-]+\/[^/]+$/.test(url) ? `github.com/${url}` : url);
  if (name === undefined) throw new Error('name the repository, as in OWNER/NAME=FOLDER');
  return name;
}

function repositoryAt(folder: string, given: string | undefined): SourceSnapshot {
  const name = nameOf(folder, given);
  const tree = treeAt(folder);
  return { source: 'repository', name, branch: tree.branch, snapshot: writeSnapshot(tree) };
}

function imageAt(folder: string, given = ''): SourceSnapshot {
  const reference = parseReference(given);
  if (isReferenceError(reference) || reference.digest !== undefined)
    throw new Error('name the image, as in owner/app:1.0=FOLDER');
  const tree = treeAt(folder);
  if (!tree.files.some(({ path }) => path === 'Dockerfile'))
    throw new Error(`its ${isCheckout(folder) ? 'last commit' : 'folder'} has no Dockerfile`);
  const name = familiarString(reference);
  return { source: 'image', name, branch: '', snapshot: writeSnapshot(tree) };
}

function git(folder: string, args: readonly string[], input = ''): Buffer {
  // With no protocol allowed, a partial clone can't download the files that it lacks.
  const env = { ...process.env, GIT_DIR: join(folder, '.git'), GIT_ALLOW_PROTOCOL: '' };
  try {
    return execFileSync('git', args, { env, input, stdio: 'pipe', maxBuffer: Infinity });
  } catch (error) {
    const { code, stderr } = error as { code?: string; stderr?: Buffer };
    const why = code === 'ENOENT' ? 'git is not installed' : String(stderr).trim();
    throw new Error(`its last commit can't be read: ${why}`);
  }
}

function checked<T extends ListedFile>(entries: readonly T[]) {
  const selected = selectFiles(entries);
  const problem = selected.files.length === 0 ? 'it has no files' : listingProblem(selected.files);
  if (problem !== undefined) throw new Error(problem);
  return selected;
}

/** Unlike the working tree, a commit has no untracked secrets, and no line endings that Windows converted. */
function lastCommit(folder: string): SourceTree {
  const lines = git(folder, ['ls-tree', '-rlz', '--full-tree', 'HEAD']).toString();
  const entries = [...lines.matchAll(/(\d+) \w+ (\w+) +(\S+)\t([^\0]*)\0/g)].map(
    ([, mode = '', id = '', size, path = '']) => ({ path, mode, id, size: Number(size) }),
  );
  const { files, omitted } = checked(entries);
  const blobs = git(folder, ['cat-file', '--batch'], files.map(({ id }) => `${id}\n`).join(''));
  const branch = git(folder, ['branch', '--show-current']).toString().trim();
  let at = 0;
  return {
    branch: isBranchName(branch) ? branch : 'main',
    omitted,
    files: files.map(({ path, mode, size }) => {
      // A header line comes before each blob, and a newline after it.
      const start = blobs.indexOf('\n', at) + 1;
      at = start + size + 1;
      return { path, mode, data: blobs.subarray(start, start + size) };
    }),
  };
}

/** Symbolic links are stored, never followed. */
function wholeFolder(top: string): SourceTree {
  const list = (prefix: string): ListedFile[] =>
    readdirSync(join(top, prefix))
      .filter((name) => name !== '.git')
      .sort()
      .flatMap((name) => {
        const path = prefix + name;
        const stat = lstatSync(join(top, path));
        const entry = { path, mode: FOLDER_MODE, size: stat.size };
        if (stat.isDirectory()) return omissionOf(entry) ? entry : list(`${path}/`);
        if (stat.isSymbolicLink()) return { ...entry, mode: '120000' };
        return stat.isFile() ? { ...entry, mode: stat.mode & 0o100 ? '100755' : '100644' } : [];
      });
  const { files, omitted } = checked(list(''));
  const read = ({ path, mode }: ListedFile) =>
    mode === '120000' ? readlinkSync(join(top, path), 'buffer') : readFileSync(join(top, path));
  return { branch: 'main', omitted, files: files.map((file) => ({ ...file, data: read(file) })) };
}
