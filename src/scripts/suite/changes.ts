/** What git knows about the checkout: the files that changed, and the turn that its commit selects. */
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

/** The same, and the last commit. */
export const changedFiles = (): string[] => [...new Set([...unpushedFiles(), ...since('HEAD~1')])];

/** The same commit always plays the same tests. */
export function turnOfCommit(): number {
  const [hash = '0'] = git('rev-parse', 'HEAD');
  return parseInt(hash.slice(0, 5), 16);
}
