/** Git information about the checkout: the changed files, and the test shard that the commit selects. */
import { execFileSync } from 'node:child_process';
import { root } from '../install.mjs';

function git(...args: readonly string[]): string[] {
  try {
    const output = execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe' });
    return output.split(/[\0\n]/).filter(Boolean);
  } catch {
    return [];
  }
}

const since = (commit: string) => git('diff', '--name-only', '-z', commit);

/** Uncommitted changes, and commits that the upstream branch lacks. */
export function unpushedFiles(): string[] {
  const [base = 'HEAD'] = git('merge-base', 'HEAD', '@{upstream}');
  return [...since(base), ...git('ls-files', '-z', '--others', '--exclude-standard')];
}

/** The unpushed files, plus those changed by the last commit. */
export const changedFiles = (): string[] => [...new Set([...unpushedFiles(), ...since('HEAD~1')])];

/**
 * Derives a number from the commit hash that selects which sample of the long tests runs. The same commit always
 * runs the same tests.
 */
export function turnOfCommit(): number {
  const [hash = '0'] = git('rev-parse', 'HEAD');
  return parseInt(hash.slice(0, 5), 16);
}
