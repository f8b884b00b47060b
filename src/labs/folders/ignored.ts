/** The rules of `.gitignore` files. Letter case doesn't count, as on macOS and Windows. */
import ignore, { type Ignore } from 'ignore';
import { pathIn } from './folder.ts';

const literal = (path: string) => path.replace(/[\\*?[\]]/g, '\\$&');

/** The rules that hold in one folder. Paths start at the checkout's top. */
export class IgnoreRules {
  private readonly rules: Ignore;

  constructor(rules: Ignore = ignore({ allowRelativePaths: true })) {
    this.rules = rules;
  }

  /** Adds the `.gitignore` of `folder`. In one list, a deeper file can override what a higher one says. */
  with(folder: string, text: string): IgnoreRules {
    const patterns = text.split(/\r\n?|\n/).flatMap((line) => {
      const [, not, pattern = ''] = /^(!?)(.*)$/s.exec(line)!;
      if (line.startsWith('#') || /^\/?\s*$/.test(pattern)) return [];
      const inside = /\/./.test(pattern.trimEnd()) ? pattern.replace(/^\//, '') : `**/${pattern}`;
      return `${not}/${pathIn(literal(folder), inside)}`;
    });
    return this.plus(patterns);
  }

  /** Lifts the rules that hide `folder` as a whole, and keeps those for the files in it. */
  opened(folder: string): IgnoreRules {
    const names = literal(folder).split('/').filter(Boolean);
    return this.plus(names.map((_, i) => `!/${names.slice(0, i + 1).join('/')}/`));
  }

  ignores(path: string, isFolder: boolean): boolean {
    return this.rules.ignores(isFolder ? `${path}/` : path);
  }

  private plus(patterns: readonly string[]): IgnoreRules {
    return new IgnoreRules(ignore({ allowRelativePaths: true }).add(this.rules).add(patterns));
  }
}
