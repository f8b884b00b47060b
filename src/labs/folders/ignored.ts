/** The rules of `.gitignore` files. Letter case doesn't count, as on macOS and Windows. */
import ignore, { type Ignore } from 'ignore';
import { pathIn } from './folder.ts';
import { PatternIndex } from './pattern-index.ts';

const literal = (path: string) => path.replace(/[\\*?[\]]/g, '\\$&');

const noRules = () => ignore({ allowRelativePaths: true });

/** With more candidates, putting their rules together for one path costs more than trying them all. */
const MAX_CANDIDATES = 300;

/** The patterns of one file. Each is compiled when a path first needs it. */
class Patterns {
  private readonly patterns: readonly string[];
  private readonly index: PatternIndex;
  private readonly compiled: Ignore[] = [];
  private whole: Ignore | undefined;

  constructor(patterns: readonly string[]) {
    // Of equal patterns, only the last one can decide.
    this.patterns = [...new Set(patterns.toReversed())].reverse();
    this.index = new PatternIndex(this.patterns);
  }

  all(): Ignore {
    return (this.whole ??= noRules().add(this.patterns));
  }

  /** The rules that may match the path. Undefined if there are too many. */
  rulesFor(path: string): Ignore[] | undefined {
    const { patterns, compiled } = this;
    const found = this.index.candidates(path);
    if (found.length > MAX_CANDIDATES) return undefined;
    return found.map((at) => (compiled[at] ??= noRules().add([patterns[at]!])));
  }
}

/** The rules that hold in one folder. Paths start at the checkout's top. */
export class IgnoreRules {
  private readonly files: readonly Patterns[];
  private whole: Ignore | undefined;

  constructor(files: readonly Patterns[] = []) {
    this.files = files;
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
    const found = this.files.map((file) => file.rulesFor(path));
    const rules = found.every((each) => each !== undefined)
      ? noRules().add(found.flat())
      : (this.whole ??= noRules().add(this.files.map((file) => file.all())));
    return rules.ignores(isFolder ? `${path}/` : path);
  }

  private plus(patterns: readonly string[]): IgnoreRules {
    return new IgnoreRules([...this.files, new Patterns(patterns)]);
  }
}
