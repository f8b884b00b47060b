/**
 * A node's bounded log of failures, from which explanations are built (api/evidence.ts). The simulation never
 * reads it, so it can't affect a run.
 */
import type { Message } from './message.ts';

/** The container and process that a fact is about. PIDs are those of the node's root namespace. */
export interface Witness {
  /** The container's ID. */
  readonly container?: string | undefined;
  readonly pid?: number | undefined;
  /** The PID of the session leader: a container's main process, an exec, a probe, a build step or a login. */
  readonly session?: number | undefined;
  readonly program?: string | undefined;
  /** For a request: whether a command's own process sent it. */
  readonly isByCommand?: boolean | undefined;
  /** The ID of a connection, which is the same on every node. */
  readonly flow?: string | undefined;
}

/** A fact and its latest occurrence. */
export interface LogEntry<Fact extends Message = Message> extends Witness {
  readonly fact: Fact;
  readonly at: number;
  readonly firstAt: number;
  readonly count: number;
  /** The ID of the input that led to the fact, or 0. */
  readonly cause: number;
}

interface Slot {
  readonly text: string;
  readonly order: number;
  readonly entry: LogEntry;
}

/** Each kind has its own limit, so that a frequent failure doesn't push out a rare one. */
const MAX_PER_KIND = 32;
/** Facts contain user input, such as arguments. A larger fact is dropped. */
const MAX_FACT_LENGTH = 32_000;

export class EvidenceLog {
  private readonly kinds = new Map<string, Slot[]>();
  private added = 0;
  /** For a container's ID, a session whose failures aren't recorded. */
  readonly ignoredSessions = new Map<string | undefined, number>();

  /** Adds a fact, which must not change afterward. A repetition replaces the earlier entry. */
  add(fact: Message, witness: Witness, at: number, cause: number): void {
    const { container, session } = witness;
    if (session !== undefined && this.ignoredSessions.get(container) === session) return;
    const text = JSON.stringify(fact);
    if (text.length > MAX_FACT_LENGTH) return;
    const slots = this.kinds.get(fact.kind) ?? [];
    this.kinds.set(fact.kind, slots);
    const index = slots.findLastIndex(
      ({ entry, text: other }) =>
        entry.cause === cause && entry.container === container && other === text,
    );
    const earlier = index < 0 ? undefined : slots.splice(index, 1)[0]!.entry;
    const count = (earlier?.count ?? 0) + 1;
    const entry = { ...witness, fact, at, firstAt: earlier?.firstAt ?? at, count, cause };
    slots.push(Object.freeze({ text, order: this.added++, entry }));
    if (slots.length > MAX_PER_KIND) slots.splice(mostRedundant(slots), 1);
  }

  mentions(container: string, ignoredKind: string): boolean {
    for (const [kind, slots] of this.kinds)
      if (kind !== ignoredKind && slots.some(({ entry }) => entry.container === container))
        return true;
    return false;
  }

  /** Oldest first. */
  entries(): LogEntry[] {
    const slots = Array.from(this.kinds.values()).flat();
    return slots.sort((a, b) => a.order - b.order).map(({ entry }) => entry);
  }
}

/** The index of the oldest entry of the most frequent fact or container. */
function mostRedundant(slots: readonly Slot[]): number {
  const counts = new Map<string | undefined, number>();
  for (const { text, entry } of slots)
    for (const key of [text, entry.container]) counts.set(key, (counts.get(key) ?? 0) + 1);
  const sizes = slots.map(({ text, entry }) =>
    Math.max(counts.get(text)!, counts.get(entry.container)!),
  );
  return sizes.indexOf(Math.max(...sizes));
}
