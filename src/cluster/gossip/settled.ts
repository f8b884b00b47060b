/**
 * The accusations that can tell a node nothing new. When a rack of a large swarm fails, each node hears the same
 * ones dozens of times. These bits fit in the CPU's cache, and the records that they summarize don't.
 */
import type { Roster } from './roster.ts';

/** What a node has finished hearing about a member, as bits. A dead member can't be suspected either. */
const BITS = { suspect: 0b01, dead: 0b10 } as const;
const ALL = BITS.suspect | BITS.dead;
/** Two bits for each member, in an integer that JavaScript engines store without boxing. */
const MEMBERS_PER_WORD = 15;

export class Settled {
  private readonly roster: Roster;
  private readonly words: number[] = [];

  constructor(roster: Roster) {
    this.roster = roster;
  }

  has(node: string, accusation: keyof typeof BITS): boolean {
    if (this.words.length === 0) return false;
    const at = this.positionOf(node);
    if (at === undefined) return false;
    const word = this.words[Math.floor(at / MEMBERS_PER_WORD)]!;
    return ((word >> shiftOf(at)) & (accusation === 'dead' ? BITS.dead : BITS.suspect)) !== 0;
  }

  /** Records that the member is gone, that its suspicion needs no more confirmations, or neither. */
  set(node: string, state: 'gone' | 'confirmed' | 'open'): void {
    const at = this.positionOf(node);
    if (at === undefined) return;
    const { words } = this;
    while (words.length * MEMBERS_PER_WORD < this.roster.byName.base!.keys.length) words.push(0);
    const bits = state === 'gone' ? ALL : state === 'confirmed' ? BITS.suspect : 0;
    const i = Math.floor(at / MEMBERS_PER_WORD);
    words[i] = (words[i]! & ~(ALL << shiftOf(at))) | (bits << shiftOf(at));
  }

  /** Only the members of the baseline have bits. */
  private positionOf(node: string): number | undefined {
    return this.roster.byName.base?.positions.get(node);
  }
}

const shiftOf = (position: number) => 2 * (position % MEMBERS_PER_WORD);
