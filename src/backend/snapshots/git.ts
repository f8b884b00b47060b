/** Questions to git: a checkout's last commit, its origin, and what it ignores. */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { isBranchName, type ListedFile } from '../../api/index.ts';

export const isCheckout = (folder: string): boolean => existsSync(join(folder, '.git'));

/** The top of the checkout that a folder is in. */
export function checkoutOf(folder: string): string | undefined {
  if (isCheckout(folder)) return folder;
  return dirname(folder) === folder ? undefined : checkoutOf(dirname(folder));
}

function run(top: string, args: readonly string[], { input = '', cwd = top, env = {} } = {}) {
  const place = { GIT_DIR: join(top, '.git'), GIT_WORK_TREE: top, GIT_INDEX_FILE: undefined };
  // With no protocol allowed, a partial clone can't download the files that it lacks.
  const all = { ...process.env, ...place, GIT_ALLOW_PROTOCOL: '', ...env };
  // A checkout's settings can name a program as its monitor, and the checkout may be a student's.
  const words = ['-c', 'core.fsmonitor=', ...args];
  return execFileSync('git', words, { cwd, env: all, input, stdio: 'pipe', maxBuffer: Infinity });
}

const LIST_IGNORED = [
  'ls-files',
  '-z',
  '--others',
  '--ignored',
  '--exclude-standard',
  '--directory',
];

function isIgnoredFolder(top: string, folder: string): boolean {
  try {
    return folder !== top && run(top, ['check-ignore', '.'], { cwd: folder }).length > 0;
  } catch {
    return false;
  }
}

/**
 * Returns a test for the paths below a folder, or undefined if it is in no checkout, or git fails. The test's
 * answer is undefined where the ignore files must decide.
 */
export function ignoredByGit(folder: string) {
  const top = checkoutOf(folder);
  if (top === undefined) return undefined;
  // The user has named this folder, so it isn't hidden as a whole. Git then knows only some of its rules.
  const isOpened = isIgnoredFolder(top, folder);
  const env = isOpened ? { GIT_WORK_TREE: folder, GIT_INDEX_FILE: join(top, '.git/no-index') } : {};
  try {
    const listed = run(top, LIST_IGNORED, { cwd: folder, env }).toString().split('\0');
    const paths = new Set(listed.map((path) => resolve(folder, path).normalize()));
    return (path: string) => paths.has(path.normalize()) || (isOpened ? undefined : false);
  } catch {
    return undefined;
  }
}

function git(folder: string, args: readonly string[], input = ''): Buffer {
  try {
    return run(folder, args, { input });
  } catch (error) {
    const { code, stderr } = error as { code?: string; stderr?: Buffer };
    const why = code === 'ENOENT' ? 'git is not installed' : String(stderr).trim();
    throw new Error(`its last commit can't be read: ${why}`);
  }
}

export const originOf = (folder: string): string =>
  git(folder, ['config', '--default', '', 'remote.origin.url']).toString().trim();

export function branchOf(folder: string): string {
  const branch = git(folder, ['branch', '--show-current']).toString().trim();
  return isBranchName(branch) ? branch : 'main';
}

interface Committed extends ListedFile {
  readonly id: string;
}

export function committedFiles(folder: string): Committed[] {
  const lines = git(folder, ['ls-tree', '-rlz', '--full-tree', 'HEAD']).toString();
  return [...lines.matchAll(/(\d+) \w+ (\w+) +(\S+)\t([^\0]*)\0/g)].map(
    ([, mode = '', id = '', size, path = '']) => ({ path, mode, id, size: Number(size) }),
  );
}

export function readCommitted(folder: string, files: readonly Committed[]) {
  const blobs = git(folder, ['cat-file', '--batch'], files.map(({ id }) => `${id}\n`).join(''));
  let at = 0;
  return files.map(({ path, mode, size }) => {
    // A header line comes before each blob, and a newline after it.
    const start = blobs.indexOf('\n', at) + 1;
    at = start + size + 1;
    return { path, mode, data: blobs.subarray(start, start + size) };
  });
}
