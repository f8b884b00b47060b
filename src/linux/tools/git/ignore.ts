/** `.gitignore` rules. Models git 2.39 `dir.c`. */
import { LinearRegExp } from '../../../lib/base/index.ts';
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { escapeRegExp } from '../../shell/index.ts';
import type { Repository } from './repository.ts';

interface Rule {
  readonly pattern: RegExp;
  readonly isFolder: boolean;
  readonly isKept: boolean;
}

/** `*` and `?` stop at slashes, `**` does not. */
function source(glob: string): string {
  let text = '';
  for (const [piece] of glob.matchAll(
    /\*\*\/|\/\*\*$|\*+|\?|\[!?\]?[^\]]*\]|\\.|[^*?[\\/]+|[^]/g,
  )) {
    if (piece === '**/') text += '(?:[^]*/)?';
    else if (piece === '/**') text += '/[^]*';
    else if (piece.startsWith('*')) text += '[^/]*';
    else if (piece === '?') text += '[^/]';
    else if (/^\[.+\]$/.test(piece)) text += piece.replace(/^\[!/, '[^');
    else text += escapeRegExp(piece.replace(/^\\(.)/, '$1'));
  }
  return text;
}

/** Parses the rules of one file. `folder` is its directory, with a trailing slash. */
function rulesOf(text: string, folder: string): Rule[] {
  return text.split('\n').flatMap((line) => {
    const glob = line.replace(/\r$/, '').replace(/(?<!\\)\s+$/, '');
    if (glob === '' || glob.startsWith('#')) return [];
    const isKept = glob.startsWith('!');
    const plain = glob.replace(/^!/, '').replace(/\/$/, '');
    const isAnchored = plain.includes('/');
    const start = escapeRegExp(folder) + (isAnchored ? '' : '(?:[^]*/)?');
    try {
      const pattern = new LinearRegExp(`^${start}${source(plain.replace(/^\//, ''))}$`);
      return [{ pattern, isFolder: glob.endsWith('/'), isKept }];
    } catch {
      return [];
    }
  });
}

/** For one pattern of a `.gitattributes` file in `folder`. */
export const matchesPattern = (pattern: string, folder: string, path: string): boolean =>
  rulesOf(pattern, folder).some(
    (rule) => !rule.isFolder && !rule.isKept && rule.pattern.test(path),
  );

export class Ignored {
  private rules: Rule[] = [];

  /**
   * Reads a directory's `.gitignore`. Its rules are added after those of the parent directories, and so override
   * them.
   */
  *enter(repo: Repository, folder: string): Sys<void> {
    if (folder === '') yield* this.read(`${repo.gitDir}/info/exclude`, '');
    yield* this.read(`${repo.top}/${folder}.gitignore`, folder);
  }

  private *read(path: string, folder: string): Sys<void> {
    const text = yield* sys.attempt(sys.readText(path));
    if (!(text instanceof SysError)) this.rules = [...this.rules, ...rulesOf(text, folder)];
  }

  has(path: string, isFolder: boolean): boolean {
    const last = this.rules.findLast(
      (rule) => (isFolder || !rule.isFolder) && rule.pattern.test(path),
    );
    return last !== undefined && !last.isKept;
  }
}
