/**
 * The regex matcher: backtracking with memoization. Whether the rest of the pattern matches from a given
 * branch and text position doesn't depend on how the matcher got there. So no such pair is tried twice, and
 * the time is bounded by the length of the text times the length of the pattern.
 */
import { EndlessMatch } from './endless-match.ts';
import type { Program, Step } from './program.ts';

/** Maximum number of backtracking branches that one search may try, which takes about one second. */
const EFFORT_MAX = 1 << 26;
/**
 * Maximum number of backtracking branches for a pattern that can't be memoized. Real regex engines are slow
 * on these patterns too.
 */
const BLIND_EFFORT_MAX = 1 << 23;

/** State shared by one search and all of its lookarounds. */
export class Search {
  readonly text: string;
  readonly unicode: boolean;
  /** Find the longest match instead of the first one, as POSIX requires. */
  readonly longest: boolean;
  private effort: number;

  constructor(text: string, unicode: boolean, longest: boolean, remembers: boolean) {
    this.text = text;
    this.unicode = unicode;
    this.longest = longest;
    this.effort = remembers ? EFFORT_MAX : BLIND_EFFORT_MAX;
  }

  spend(effort: number): void {
    this.effort -= effort;
    if (this.effort < 0) throw new EndlessMatch();
  }
}

export class Matcher {
  private readonly program: Program;
  private readonly search: Search;
  /** Start of the searched range of the text. */
  private readonly from: number;
  /** The text position at which a match must end, or -1 if it may end anywhere. */
  private readonly end: number;
  /**
   * A bit set of the pairs of branch instruction and text position that were already tried. It is allocated
   * lazily, in pages of 32 positions.
   */
  private readonly been: Uint32Array[] = [];
  private readonly slots: number[] = [];
  /**
   * The backtracking stack, in pairs. A pair is either an instruction and the text position to try it at, or
   * a slot number (bitwise negated) and the value to restore to that slot.
   */
  private readonly pending: number[] = [];

  constructor(program: Program, search: Search, from: number, end = -1) {
    this.program = program;
    this.search = search;
    this.from = from;
    this.end = end;
    for (let i = 0; i < program.slots; i++) this.slots.push(-1);
  }

  /** Returns the group boundaries of the match that starts at `start`. */
  matchAt(start: number): readonly number[] | undefined {
    const { search, slots, pending } = this;
    const longest = search.longest && this.program.remembers;
    let best: number[] | undefined;
    pending.push(0, start);
    // Backtracking restores the capture slots, so they have their original values again once all paths have
    // been tried.
    while (pending.length > 0) {
      const at = pending.pop()!;
      const step = pending.pop()!;
      if (step < 0) {
        slots[~step] = at;
        continue;
      }
      const end = this.follow(step, at);
      if (end < 0 || (this.end >= 0 && end !== this.end) || (best && end <= best[1]!)) continue;
      best = slots.slice();
      best[0] = start;
      best[1] = end;
      if (!longest || end === search.text.length) break;
    }
    return best;
  }

  /**
   * Follows one backtracking path through the compiled regex. Returns the text position where the match ends,
   * or -1 if the path fails.
   */
  private follow(first: number, from: number): number {
    const { slots, pending, search } = this;
    const { steps } = this.program;
    const { text, unicode } = search;
    let at = from;
    let i = first;
    for (;;) {
      const step = steps[i]!;
      switch (step.does) {
        case 'letter': {
          if (at >= text.length) return -1;
          const code = unicode ? text.codePointAt(at)! : text.charCodeAt(at);
          if (!step.letters!.has(code)) return -1;
          at += code > 0xffff ? 2 : 1;
          i++;
          break;
        }
        case 'fork':
          if (!this.isNew(step.slot, at)) return -1;
          pending.push(step.other, at);
          i = step.next;
          break;
        case 'jump':
          i = step.next;
          break;
        case 'keep':
          pending.push(~step.slot, slots[step.slot]!);
          slots[step.slot] = at;
          i++;
          break;
        case 'end':
          return at;
        default:
          at = this.condition(step, at);
          if (at < 0) return -1;
          i++;
      }
    }
  }

  /**
   * Runs an assertion, backreference or progress check. Returns the text position after it, or -1 if it
   * doesn't match.
   */
  private condition(step: Step, at: number): number {
    const { search, slots } = this;
    const { text } = search;
    if (step.does === 'moved') return at > slots[step.slot]! ? at : -1;
    if (step.does === 'ahead' || step.does === 'behind')
      return this.looks(step, at) === step.flag ? at : -1;
    if (step.does !== 'again') return isAt(step, text, at) ? at : -1;
    const end = slots[step.slot + 1]!;
    const said = end < 0 ? '' : text.slice(slots[step.slot], end);
    const here = text.slice(at, at + said.length);
    const alike = step.flag ? here.toLowerCase() === said.toLowerCase() : here === said;
    return alike ? at + said.length : -1;
  }

  private looks(step: Step, at: number): boolean {
    const { search } = this;
    const inner = step.inner!;
    if (step.does === 'ahead') return new Matcher(inner, search, at).matchAt(at) !== undefined;
    for (let from = at - step.next; from >= Math.max(0, at - step.other); from--) {
      search.spend(1);
      if (new Matcher(inner, search, from, at).matchAt(from)) return true;
    }
    return false;
  }

  /**
   * Returns true if the matcher has not yet tried this branch point (`fork`) at this text position, and marks
   * it as tried.
   */
  private isNew(fork: number, at: number): boolean {
    this.search.spend(1);
    const { forks, remembers } = this.program;
    if (!remembers) return true;
    const place = at - this.from;
    let page = this.been[place >>> 5];
    if (!page) {
      this.search.spend(forks);
      page = this.been[place >>> 5] = new Uint32Array(forks);
    }
    const marks = page[fork]!;
    const mask = 1 << (place & 31);
    if ((marks & mask) !== 0) return false;
    page[fork] = marks | mask;
    return true;
  }
}

/** Line terminators per ECMAScript (12.3), which has more of them than just line feed. */
const isLineEnd = (text: string, at: number) => '\n\r\u2028\u2029'.includes(text[at]!);

function isAt(step: Step, text: string, at: number): boolean {
  switch (step.does) {
    case '^':
      return at === 0 || (step.flag && isLineEnd(text, at - 1));
    case '$':
      return at === text.length || (step.flag && isLineEnd(text, at));
    default:
      return (isWord(text, at - 1) !== isWord(text, at)) === (step.does === 'b');
  }
}

function isWord(text: string, at: number): boolean {
  const code = text.charCodeAt(at);
  const letter = code | 32;
  return (letter >= 97 && letter <= 122) || (code >= 48 && code <= 57) || code === 95;
}
