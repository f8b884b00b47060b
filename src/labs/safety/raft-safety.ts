/**
 * Raft safety checker. Verifies the five safety properties (Ongaro and Ousterhout 2014, figure 3), and that a
 * member keeps its term and vote across a crash. It observes managers from outside, on demand: the fuzzer
 * passes it whole logs after each step, and the page passes the tail of each log ten times a second.
 *
 * Log matching is checked by induction: a given index and term has one command and one predecessor in every
 * log that ever held it.
 * Untranslated: the names of properties are keys.
 */
import { english } from '../../lib/base/index.ts';
export type SafetyProperty =
  | 'election safety'
  | 'leader append-only'
  | 'log matching'
  | 'leader completeness'
  | 'state machine safety'
  | 'vote kept';

export interface LogEntry {
  readonly index: number;
  readonly term: number;
}

/** A manager's observed state at one point in time. */
export interface MemberView<E extends LogEntry> {
  readonly name: string;
  readonly raftId: string;
  readonly role: string;
  readonly term: number;
  readonly votedFor: string;
  /**
   * Whether this manager's term and vote are on disk. Until they are, it has not sent them to any other
   * manager.
   */
  readonly durable: boolean;
  readonly committed: number;
  readonly applied: number;
  /** The range of the member's Raft log that the checker can read. */
  readonly firstIndex: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** Term of the log entry just before `firstIndex`; undefined if that term is unknown. */
  readonly termBefore: number | undefined;
  readonly at: (index: number) => E | undefined;
}

/** A member's state as remembered between observations. */
interface Known<E> {
  raftId: string;
  role: string;
  term: number;
  votedFor: string;
  committed: number;
  applied: number;
  lastIndex: number;
  lastTerm: number;
  /** The log as last observed, by index. */
  entries: Map<number, E>;
}

interface Fact {
  readonly term: number;
  /**
   * The lowest term in which any member considered the entry committed. Leaders of later terms must have the
   * entry. The entry's own term can't serve as this bound, because an entry can be committed in a later term than
   * the one it was created in.
   */
  readonly committedIn: number;
  readonly text: string;
}

export class RaftSafety<E extends LogEntry> {
  /**
   * Converts a log entry to text for comparison. Two entries with the same text count as the same command.
   */
  private readonly textOf: (entry: E) => string;
  private readonly report: (property: SafetyProperty, detail: string) => void;
  /** The highest term that had a leader. */
  latestReign = 0;
  private readonly members = new Map<string, Known<E>>();
  private readonly leaders = new Map<number, string>();
  /** The highest term that each member has made durable. */
  private readonly terms = new Map<string, number>();
  private readonly votes = new Map<string, string>();
  private readonly commands = new Map<string, { before: number | undefined; text: string }>();
  private readonly committed = new Map<number, Fact>();
  private readonly applied = new Map<number, Fact>();
  private highestCommitted = 0;

  constructor(
    textOf: (entry: E) => string,
    report: (property: SafetyProperty, detail: string) => void,
  ) {
    this.textOf = textOf;
    this.report = report;
  }

  look(view: MemberView<E>): void {
    const { name, raftId, role, term, votedFor, committed, applied, lastIndex, lastTerm } = view;
    let known = this.members.get(name);
    if (!known || known.raftId !== raftId) {
      known = fresh(raftId);
      this.members.set(name, known);
    }
    if (view.durable) this.checkWord(view);
    const sameLog = known.lastIndex === lastIndex && known.lastTerm === lastTerm;
    if (
      sameLog &&
      known.role === role &&
      known.term === term &&
      known.votedFor === votedFor &&
      known.committed === committed &&
      known.applied === applied
    )
      return;
    const reigned = known.role === 'leader' && known.term === term;
    if (!sameLog || role === 'leader') this.takeLog(view, known, reigned && role === 'leader');
    if (role === 'leader' && !reigned) this.checkElected(view);
    this.checkCommitted(view, known);
    Object.assign(known, { role, term, votedFor, committed, applied, lastIndex, lastTerm });
  }

  /** Checks that a member's term never decreases, and that it votes only once per term. */
  private checkWord({ name, raftId, term, votedFor }: MemberView<E>): void {
    const before = this.terms.get(raftId) ?? 0;
    if (term < before)
      this.report('vote kept', english`${name} went back from term ${before} to ${term}`);
    this.terms.set(raftId, term);
    if (votedFor === '') return;
    const key = `${raftId}/${term}`;
    const vote = this.votes.get(key);
    if (vote !== undefined && vote !== votedFor)
      this.report('vote kept', english`${name} voted twice in term ${term}`);
    this.votes.set(key, votedFor);
  }

  private takeLog(view: MemberView<E>, known: Known<E>, appendOnly: boolean): void {
    const { name, firstIndex, lastIndex } = view;
    const now = new Map<number, E>();
    let before = view.termBefore;
    for (let index = firstIndex; index <= lastIndex; index++) {
      const entry = view.at(index);
      if (!entry) continue;
      if (entry.index !== index)
        this.report(
          'log matching',
          english`${name} has entry ${entry.index} at log index ${index}`,
        );
      now.set(index, entry);
      const old = known.entries.get(index);
      if (old !== entry) {
        if (appendOnly && old && old.term !== entry.term) this.overwritten(name, index);
        this.checkMatch(name, entry, before);
      }
      before = entry.term;
    }
    if (appendOnly && lastIndex < known.lastIndex) this.overwritten(name, known.lastIndex);
    known.entries = now;
  }

  private overwritten(name: string, index: number): void {
    this.report('leader append-only', english`${name} changed its own entry ${index}`);
  }

  private checkMatch(name: string, entry: E, before: number | undefined): void {
    const key = `${entry.index}/${entry.term}`;
    const text = this.textOf(entry);
    const known = this.commands.get(key);
    if (!known) this.commands.set(key, { before, text });
    else if (known.text !== text || (known.before ?? before) !== (before ?? known.before))
      this.report(
        'log matching',
        english`${name} has "${text}" at index ${entry.index}, term ${entry.term}, after term ${before}, but another node had "${known.text}" after term ${known.before}`,
      );
    else known.before ??= before;
  }

  private checkElected({ name, raftId, term, firstIndex, at }: MemberView<E>): void {
    const other = this.leaders.get(term);
    if (other !== undefined && other !== raftId)
      this.report('election safety', english`two leaders in term ${term}, one is ${name}`);
    if (other !== undefined) return;
    this.leaders.set(term, raftId);
    this.latestReign = Math.max(this.latestReign, term);
    for (let index = firstIndex; index <= this.highestCommitted; index++) {
      const fact = this.committed.get(index);
      if (!fact || fact.committedIn >= term) continue;
      const own = at(index);
      if (!own || own.term !== fact.term || this.textOf(own) !== fact.text)
        this.report(
          'leader completeness',
          english`${name}, leader of term ${term}, lacks committed entry ${index} of term ${fact.term}`,
        );
    }
  }

  private checkCommitted(view: MemberView<E>, known: Known<E>): void {
    const { committed, applied } = view;
    if (committed < known.committed && applied < known.applied) {
      // The member restarted, so check its log from the beginning.
      known.committed = 0;
      known.applied = 0;
    }
    this.compare(view, this.committed, known.committed, committed, 'committed');
    this.compare(view, this.applied, known.applied, applied, 'applied');
    this.highestCommitted = Math.max(this.highestCommitted, committed);
  }

  private compare(
    { name, firstIndex, at, term }: MemberView<E>,
    facts: Map<number, Fact>,
    from: number,
    to: number,
    verb: 'committed' | 'applied',
  ): void {
    for (let index = Math.max(from + 1, firstIndex); index <= to; index++) {
      const entry = at(index);
      if (!entry) continue;
      const text = this.textOf(entry);
      const fact = facts.get(index);
      if (!fact) facts.set(index, { term: entry.term, committedIn: term, text });
      else if (fact.term !== entry.term || fact.text !== text)
        this.report(
          'state machine safety',
          verb === 'applied'
            ? english`${name} applied "${text}" from term ${entry.term} at index ${index}, but another node had "${fact.text}" from term ${fact.term}`
            : english`${name} committed "${text}" from term ${entry.term} at index ${index}, but another node had "${fact.text}" from term ${fact.term}`,
        );
      else if (term < fact.committedIn) facts.set(index, { ...fact, committedIn: term });
    }
  }
}

function fresh<E>(raftId: string): Known<E> {
  const none = { committed: 0, applied: 0, lastIndex: 0, lastTerm: 0 };
  return { raftId, role: 'follower', term: 0, votedFor: '', ...none, entries: new Map() };
}
