/**
 * A regular expression's tree as steps for the matcher, after Thompson and Pike, and how many ways through
 * a text a backtracking matcher may have to try for it.
 */
import { EndlessMatch } from './endless-match';
import type { Edge, Node } from './syntax';

/** All have the same fields, which lets the browser make one fast function of the matcher's loop. */
export interface Step {
  readonly does:
    /** Takes one character. */
    | 'letter'
    /** Goes on at `next`; where that fails, at `other`. Forks are counted in `slot`. */
    | 'fork'
    | 'jump'
    /** Keeps the place in the text. */
    | 'keep'
    /** Fails where nothing was matched since `keep`: a loop around nothing never ends. */
    | 'moved'
    /** The text of a group once more; `flag`: in either case. */
    | 'again'
    /**
     * Looks ahead or behind with `inner`, which has to match or, without `flag`, must not; behind, it
     * begins between `next` and `other` characters back.
     */
    | 'ahead'
    | 'behind'
    /** Edges of the text or of words; `flag`: lines have them, too. */
    | Edge
    | 'end';
  next: number;
  other: number;
  readonly slot: number;
  readonly flag: boolean;
  readonly letters: Letters | undefined;
  readonly inner: Program | undefined;
}

export interface Program {
  readonly steps: readonly Step[];
  readonly forks: number;
  readonly slots: number;
  /** With back-references a place's outcome depends on the way there, so it cannot be remembered. */
  readonly remembers: boolean;
}

/** A pattern that repeats repeats can unfold to more than a machine would hold. */
const STEPS_MAX = 50_000;

/** One character out of a set. The browser's own matcher says which; each answer is asked for once. */
export class Letters {
  private readonly one: RegExp;
  /** By code: 0 not asked yet, 1 in the set, 2 not in it. */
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
  readonly steps: Step[] = [];
  forks = 0;
  private readonly sets: Map<string, Letters>;
  private readonly letterFlags: string;

  constructor(
    private readonly flags: string,
    private slots: number,
    private readonly remembers: boolean,
    sets = new Map<string, Letters>(),
  ) {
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
        // Behind, what may match begins no farther back than it can be long.
        const [least, most] = node.behind ? widthOf(node.body) : [0, 0];
        const does = node.behind ? 'behind' : 'ahead';
        this.put(does, { inner, flag: !node.not, next: least, other: most });
      }
    }
  }

  private letters(source: string): Letters {
    let set = this.sets.get(source);
    if (!set) this.sets.set(source, (set = new Letters(source, this.letterFlags)));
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
    // An open end is one fork that is come back to; otherwise each round more has its own.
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

/** How many characters it takes, at least and at most; above U+FFFF one counts as two. */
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

/** Ways to match: `choices` times the text's length to the power of `loops`. */
export interface Ways {
  readonly choices: number;
  readonly loops: number;
}

const MANY: Ways = { choices: 1, loops: Infinity };

/** How many ways a backtracking matcher has, at most, from one place of a text. */
export function waysOf(node: Node): Ways {
  if (node.kind === 'again' || node.kind === 'look') return MANY;
  const inner = parts(node).map(waysOf);
  const loops = inner.reduce((sum, w) => sum + w.loops, 0);
  if (node.kind === 'either')
    return { choices: inner.reduce((sum, w) => sum + w.choices, 0), loops };
  const choices = inner.reduce((product, w) => product * w.choices, 1);
  if (node.kind !== 'repeat') return { choices, loops };
  if (node.min === node.max && choices === 1 && loops === 0) return { choices, loops };
  // What has ways of its own has them again in each round.
  if (choices > 1 || loops > 0) return node.max === 1 ? { choices: choices + 1, loops } : MANY;
  return node.max === Infinity
    ? { choices, loops: 1 }
    : { choices: node.max - node.min + 1, loops };
}

/** How many things in it may match more or less text; an alternative counts as two. */
export function varies(node: Node): number {
  const own = node.kind === 'either' ? 2 : node.kind === 'repeat' && node.min < node.max ? 1 : 0;
  return parts(node).reduce((sum, part) => sum + varies(part), own);
}
