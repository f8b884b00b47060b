/**
 * A linear-time RegExp for user-supplied patterns. The browser's own RegExp backtracks through every path and
 * can block its thread forever (`(a+)+$`). This one finishes in bounded time, and optionally follows POSIX
 * leftmost-longest rules. It works wherever a RegExp does, because `replace`, `matchAll` and `split` call its
 * `exec`. When little backtracking is possible, it delegates to the faster native matcher.
 */
import { power } from '../elementary.ts';
import { compileProgram, varies, countPaths, type Program, type PathCount } from './program.ts';
import { Matcher, Search } from './search.ts';
import { SyntaxReader, portable, type Node } from './syntax.ts';

/** JavaScript's built-in RegExp is used only if the estimated number of backtracking paths is at most this. */
const PATHS_MAX = 10_000;

/** The parsed and analyzed form of a pattern, shared by all copies of the regular expression. */
interface Plan {
  readonly tree: Node;
  readonly names: readonly string[];
  readonly ways: PathCount;
  /** Whether the first match found for this pattern is always also the longest. */
  readonly oneLength: boolean;
  program?: Program;
}

export class LinearRegExp extends RegExp {
  private readonly longest: boolean;
  private readonly plan: Plan;

  /** `longest`: use leftmost-longest matching, as grep, sed and awk do. */
  constructor(pattern: string | RegExp, flags?: string, longest = false) {
    // Validate the pattern before the native RegExp parses it, because deep nesting would overflow that
    // parser's stack.
    super(typeof pattern === 'string' ? portable(pattern) : pattern, flags);
    if (pattern instanceof LinearRegExp && bare(pattern.flags) === bare(this.flags)) {
      this.longest = pattern.longest;
      this.plan = pattern.plan;
      return;
    }
    const reader = new SyntaxReader(this.source, this.unicode);
    const tree = reader.whole();
    this.longest = longest;
    this.plan = { tree, names: reader.names, ways: countPaths(tree), oneLength: varies(tree) <= 1 };
  }

  get groupCount(): number {
    return this.plan.names.length;
  }

  override test(text: string): boolean {
    // `test` needs the end of the match only to update `lastIndex` for the `g` and `y` flags. Without them, the
    // native matcher's result will do even if it isn't the longest match.
    if (!this.global && !this.sticky && this.isQuick(text)) return super.exec(text) !== null;
    return this.exec(text) !== null;
  }

  override exec(text: string): RegExpExecArray | null {
    const moves = this.global || this.sticky;
    let from = moves ? this.lastIndex : 0;
    let only = this.sticky;
    if (this.isQuick(text)) {
      const first = super.exec(text);
      const end = first ? first.index + first[0].length : 0;
      if (!first || !this.longest || this.plan.oneLength || end === text.length) return first;
      // The longest match starts where the native match does, so search only from there.
      from = first.index;
      only = true;
    }
    const found = this.find(text, from, only);
    if (moves) this.lastIndex = found ? found[1]! : 0;
    return found ? this.result(text, found) : null;
  }

  private isQuick(text: string): boolean {
    const { choices, loops } = this.plan.ways;
    return loops === 0 ? choices <= 8 : choices * power(text.length + 1, loops + 1) <= PATHS_MAX;
  }

  private find(text: string, from: number, only: boolean): readonly number[] | undefined {
    if (from > text.length) return undefined;
    const { plan } = this;
    const program = (plan.program ??= compileProgram(plan.tree, plan.names.length, this.flags));
    const search = new Search(text, this.unicode, this.longest, program.remembers);
    const matcher = new Matcher(program, search, from);
    const first = program.steps.find((step) => step.does !== 'keep')!;
    const atStart = first.does === '^' && !first.flag;
    const last = only || atStart ? from : text.length;
    for (let at = from; at <= last; at++) {
      if (first.does === 'letter' && !this.unicode && !first.letters!.has(text.charCodeAt(at)))
        continue;
      const found = matcher.matchAt(at);
      if (found) return found;
    }
    return undefined;
  }

  private result(text: string, found: readonly number[]): RegExpExecArray {
    const { names } = this.plan;
    const of = (i: number) =>
      found[2 * i + 1]! < 0 ? undefined : text.slice(found[2 * i], found[2 * i + 1]);
    const array = Array.from({ length: names.length + 1 }, (_, i) => of(i)!);
    const result: RegExpExecArray = Object.assign(array as [string, ...string[]], {
      index: found[0]!,
      input: text,
    });
    if (this.hasIndices)
      result.indices = array.map((_, i): [number, number] | undefined =>
        found[2 * i + 1]! < 0 ? undefined : [found[2 * i]!, found[2 * i + 1]!],
      ) as RegExpIndicesArray;
    const named = names.flatMap((name, i) => (name === '' ? [] : [[name, of(i + 1)!] as const]));
    if (named.length > 0) result.groups = Object.fromEntries(named);
    return result;
  }
}

/** Keeps only the regex flags that affect which text matches. */
function bare(flags: string): string {
  return flags.replace(/[dgy]/g, '');
}
