/** Git information about the checkout's files. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import { root } from '../install.ts';

/** A file named on the command line of an npm script, as Git would name it. */
export const pathInCheckout = (name: string): string =>
  relative(root, resolve(process.env['INIT_CWD'] ?? root, name)).replaceAll(sep, '/');

function git(...args: readonly string[]): string[] {
  try {
    const output = execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe' });
    return output.split(/[\0\n]/).filter(Boolean);
  } catch {
    return [];
  }
}

const since = (commit: string) => git('diff', '--name-only', '-z', commit);
const untracked = () => git('ls-files', '-z', '--others', '--exclude-standard');

/** The files with changes that the upstream branch lacks or, if there are none, those of the last commit. */
export function changedFiles(): string[] {
  const [base = 'HEAD'] = git('merge-base', 'HEAD', '@{upstream}');
  const unpushed = [...since(base), ...untracked()];
  return unpushed.length > 0 ? unpushed : since('HEAD~1');
}

/** A digest of the contents of every file that git doesn't ignore. */
export function checkoutDigest(): string {
  const hash = createHash('sha256');
  for (const file of [...git('ls-files', '-z'), ...untracked()].sort()) {
    const path = join(root, file);
    if (statSync(path, { throwIfNoEntry: false })?.isFile())
      hash.update(`${file}\0`).update(readFileSync(path));
  }
  return hash.digest('hex');
}
