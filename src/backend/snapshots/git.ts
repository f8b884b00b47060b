/** The last commit of a checkout, and its origin. */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isBranchName, type ListedFile } from '../../api';

export const isCheckout = (folder: string): boolean => existsSync(join(folder, '.git'));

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
