/**
 * Gossip membership parsed from an engine's log: which peers joined, are suspected or were declared dead
 * (lines from memberlist and libnetwork's `networkdb`). A refuted suspicion isn't logged.
 */
import type { GossipScreen } from '../../api/index.ts';

type Member = GossipScreen['members'][number];

interface Entry extends Member {
  /** When the peer entered its state, in milliseconds since 1970. */
  readonly since: number;
}

/**
 * The state of each gossip peer, keyed by its memberlist name. That name changes each time the peer's engine
 * starts.
 */
export type GossipState = ReadonlyMap<string, Entry>;

/**
 * The maximum suspicion timeout (6 times 4 s in memberlist). If a peer was suspected longer ago than this and
 * hasn't been declared dead, it must have refuted the suspicion.
 */
const SUSPICION_MAX_MS = 24_000;

const STARTED = /^New memberlist node - .* will use memberlist nodeID:/;
const JOINED = /^Node (\w+)\/([\d.]+), joined gossip cluster/;
const SUSPECTED = /^memberlist: Suspect (\w+) has failed/;
const CHANGED = /^Node (\w+) change state \w+ --> Node(Active|Left|Failed)/;
const STATES = { Active: 'alive', Left: 'left', Failed: 'dead' } as const;

/** Applies one log line to the state. Returns the same object if the line is irrelevant. */
export function readGossipLine(state: GossipState, line: string): GossipState {
  const [, time = '', message = ''] = /^time="([^"]+)" level=\w+ msg="(.*)"/.exec(line) ?? [];
  if (STARTED.test(message)) return new Map();
  const since = Date.parse(time);
  const [, joined, address] = JOINED.exec(message) ?? [];
  if (joined !== undefined) {
    const entry = { name: joined, address: address!, state: 'alive', since } as const;
    return new Map(state).set(joined, entry);
  }
  const [, suspect] = SUSPECTED.exec(message) ?? [];
  const [, changed, to] = CHANGED.exec(message) ?? [];
  const entry = state.get(suspect ?? changed ?? '');
  if (!entry || (suspect !== undefined && entry.state !== 'alive')) return state;
  const next = suspect === undefined ? STATES[to as keyof typeof STATES] : 'suspect';
  return new Map(state).set(entry.name, { ...entry, state: next, since });
}

/**
 * The engine's view of the members at `now` (milliseconds since 1970). If an address has had several gossip
 * names, the last one counts.
 */
export function membersOf(state: GossipState, now: number): readonly Member[] {
  const latest = new Map<string, Member>();
  for (const { since, ...member } of [...state.values()].toSorted((a, b) => a.since - b.since)) {
    const denied = member.state === 'suspect' && now - since > SUSPICION_MAX_MS;
    latest.set(member.address, denied ? { ...member, state: 'alive' } : member);
  }
  return [...latest.values()];
}
