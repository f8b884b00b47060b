/**
 * Compiler from a regular expression's syntax tree to matcher instructions, after Thompson and Pike. Also
 * estimates how many paths a backtracking matcher may have to try.
 */
import { EndlessMatch } from './endless-match.ts';
import type { Edge, Node } from './syntax.ts';

/**
 * An instruction. All have the same fields, so that the JIT can optimize the matcher loop as monomorphic
 * code.
 */
export interface Step {
  readonly does:
    /** Consumes one character. */
    | 'letter'
    /**
     * A branch: matching continues at instruction `next`, and backtracks to `other` if that fails. `slot` is
     * this fork's index among the program's forks.
     */
    | 'fork'
    | 'jump'
    /** Saves the current position in the text. */
    | 'keep'
    /**
     * Fails if the current repetition consumed no input. Otherwise a pattern such as `(a*)*` would loop
     * forever.
     */
    | 'moved'
    /** A backreference, such as `\1`. It ignores case if `flag` is set. */
    | 'again'
    /**
     * Lookahead or lookbehind. The subpattern `inner` must match if `flag` is set, and must not match
     * otherwise. For a lookbehind, the match starts at least `next` and at most `other`
     * characters back.
     */
    | 'ahead'
    | 'behind'
    /** An anchor: `^`, `$`, `\b` or `\B`. If `flag` is set, `^` and `$` also match at line boundaries. */
    | Edge
    | 'end';
  next: number;
  other: number;
  readonly slot: number;
  readonly flag: boolean;
  readonly letters: CharacterClass | undefined;
  readonly inner: Program | undefined;
}

export interface Program {
  readonly steps: readonly Step[];
  readonly forks: number;
  readonly slots: number;
  /**
   * Whether the matcher can memoize results. With backreferences it can't, because the outcome at a text
   * position also depends on what earlier groups captured.
   */
  readonly remembers: boolean;
}

/** Maximum number of instructions. Nested repetition could otherwise expand to more than fit in memory. */
const STEPS_MAX = 50_000;

/** A character class. The native matcher decides membership, and each result is cached. */
export class CharacterClass {
  private readonly one: RegExp;
  /** Cached results by character code: 0 means not tested yet, 1 in the class, and 2 not in the class. */
  private readonly low = new Uint8Array(256);
  private readonly high = new Map<number, boolean>();

  constructor(source: string, flags: string) {
    this.one = new RegExp(`^${source}$`, flags);
  }

  has(code: number): boolean {
    if (code > 255) {
      let known = this.high.get(code);
      if (known === undefined) this.high.set(code, (known = this.ask(code)));
      return known;
    }
    const known = this.low[code]!;
    return (known === 0 ? (this.low[code] = this.ask(code) ? 1 : 2) : known) === 1;
  }

  private ask(code: number): boolean {
    return this.one.test(String.fromCodePoint(code));
  }
}

class Writer {
  private readonly flags: string;
  private slots: number;
  private readonly remembers: boolean;
  readonly steps: Step[] = [];
  forks = 0;
  private readonly sets: Map<string, CharacterClass>;
  private readonly letterFlags: string;

  constructor(
    flags: string,
    slots: number,
    remembers: boolean,
    sets = new Map<string, CharacterClass>(),
  ) {
    this.flags = flags;
    this.slots = slots;
    this.remembers = remembers;
    this.sets = sets;
    this.letterFlags = flags.replace(/[^isu]/g, '');
  }

  finish(node: Node): Program {
    this.write(node);
    this.put('end');
    const { steps, forks, slots, remembers } = this;
    return { steps, forks, slots, remembers };
  }

  private put(does: Step['does'], more: Partial<Step> = {}): Step {
    if (this.steps.length >= STEPS_MAX) throw new EndlessMatch();
    const { next = 0, other = 0, slot = 0, flag = false, letters, inner } = more;
    const step: Step = { does, next, other, slot, flag, letters, inner };
    this.steps.push(step);
    return step;
  }

  private write(node: Node): void {
    const { flags } = this;
    switch (node.kind) {
      case 'letter':
        this.put('letter', { letters: this.letters(node.source) });
        return;
      case 'sequence':
        for (const item of node.items) this.write(item);
        return;
      case 'either':
        this.either(node.items);
        return;
      case 'group':
        this.put('keep', { slot: 2 * node.index });
        this.write(node.body);
        this.put('keep', { slot: 2 * node.index + 1 });
        return;
      case 'repeat':
        this.repeat(node);
        return;
      case 'again':
        this.put('again', { slot: 2 * node.group, flag: flags.includes('i') });
        return;
      case 'edge':
        this.put(node.edge, { flag: flags.includes('m') });
        return;
      default: {
        const inner = new Writer(flags, this.slots, this.remembers, this.sets).finish(node.body);
        // A lookbehind starts no farther back than its maximum length.
        const [least, most] = node.behind ? widthOf(node.body) : [0, 0];
        const does = node.behind ? 'behind' : 'ahead';
        this.put(does, { inner, flag: !node.not, next: least, other: most });
      }
    }
  }

  private letters(source: string): CharacterClass {
    let set = this.sets.get(source);
    if (!set) this.sets.set(source, (set = new CharacterClass(source, this.letterFlags)));
    return set;
  }

  private either(items: readonly Node[]): void {
    const jumps: Step[] = [];
    items.forEach((item, i) => {
      if (i === items.length - 1) return this.write(item);
      const fork = this.put('fork', { slot: this.forks++, next: this.steps.length + 1 });
      this.write(item);
      jumps.push(this.put('jump'));
      fork.other = this.steps.length;
    });
    for (const jump of jumps) jump.next = this.steps.length;
  }

  private repeat({ body, min, max, lazy }: Node & { kind: 'repeat' }): void {
    for (let i = 0; i < min; i++) this.write(body);
    const forks: Step[] = [];
    const loop = this.steps.length;
    // An unbounded repeat loops back to a single fork (branch) instruction. In a bounded repeat, each
    // optional iteration has its own fork.
    for (let i = min; i < (max === Infinity ? min + 1 : max); i++) {
      const inside = this.steps.length + 1;
      forks.push(this.put('fork', { slot: this.forks++, next: inside, other: inside }));
      if (max === Infinity) this.round(body, loop);
      else this.write(body);
    }
    for (const fork of forks) fork[lazy ? 'next' : 'other'] = this.steps.length;
  }

  private round(body: Node, loop: number): void {
    if (this.remembers) this.write(body);
    else {
      const slot = this.slots++;
      this.put('keep', { slot });
      this.write(body);
      this.put('moved', { slot });
    }
    this.put('jump', { next: loop });
  }
}

export function compileProgram(node: Node, groups: number, flags: string): Program {
  return new Writer(flags, 2 * groups + 2, !refersBack(node)).finish(node);
}

/** Minimum and maximum match length. Characters above U+FFFF count as two. */
function widthOf(node: Node): readonly [least: number, most: number] {
  if (node.kind === 'letter') return [1, 2];
  if (node.kind === 'again') return [0, Infinity];
  if (node.kind === 'edge' || node.kind === 'look') return [0, 0];
  const inner = parts(node).map(widthOf);
  if (node.kind === 'either')
    return [Math.min(...inner.map((w) => w[0])), Math.max(...inner.map((w) => w[1]))];
  const least = inner.reduce((sum, w) => sum + w[0], 0);
  const most = inner.reduce((sum, w) => sum + w[1], 0);
  if (node.kind !== 'repeat') return [least, most];
  return [least * node.min, most === 0 ? 0 : most * node.max];
}

function parts(node: Node): readonly Node[] {
  if (node.kind === 'sequence' || node.kind === 'either') return node.items;
  return 'body' in node ? [node.body] : [];
}

function refersBack(node: Node): boolean {
  return node.kind === 'again' || parts(node).some(refersBack);
}

/** An estimate of the number of backtracking paths, as `choices * textLength ** loops`. */
export interface PathCount {
  readonly choices: number;
  readonly loops: number;
}

const MANY: PathCount = { choices: 1, loops: Infinity };

/** Upper bound on the paths that a backtracking matcher tries from one position. */
export function countPaths(node: Node): PathCount {
  if (node.kind === 'again' || node.kind === 'look') return MANY;
  const inner = parts(node).map(countPaths);
  const loops = inner.reduce((sum, w) => sum + w.loops, 0);
  if (node.kind === 'either')
    return { choices: inner.reduce((sum, w) => sum + w.choices, 0), loops };
  const choices = inner.reduce((product, w) => product * w.choices, 1);
  if (node.kind !== 'repeat') return { choices, loops };
  if (node.min === node.max && choices === 1 && loops === 0) return { choices, loops };
  // If the repeated expression can match in several ways, each repetition multiplies the number of paths to
  // try.
  if (choices > 1 || loops > 0) return node.max === 1 ? { choices: choices + 1, loops } : MANY;
  return node.max === Infinity
    ? { choices, loops: 1 }
    : { choices: node.max - node.min + 1, loops };
}

/**
 * Scores a pattern's ambiguity: 1 for each variable repetition, such as `a*`, and 2 for each alternation.
 * With a score of at most 1, the pattern's first match is assumed to be its longest too.
 */
export function varies(node: Node): number {
  const own = node.kind === 'either' ? 2 : node.kind === 'repeat' && node.min < node.max ? 1 : 0;
  return parts(node).reduce((sum, part) => sum + varies(part), own);
}
