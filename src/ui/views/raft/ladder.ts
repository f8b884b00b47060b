/**
 * Layout of the ladder diagram. On a LAN, an election takes two milliseconds between seconds of silence, so
 * positions on the ladder are ranks, not times.
 */
import { formatList, t } from '../../../i18n';
import type { Flight } from '../../../host';

export interface Rung {
  readonly flight: Flight;
  /** The ranks of sending and arrival. A lost message ends one rank after it was sent. */
  readonly from: number;
  readonly to: number;
  /** Of identical messages that are sent together, only the first has a label. */
  readonly hasLabel: boolean;
}

export interface Ladder {
  readonly rungs: readonly Rung[];
  /** The number of distinct instants. */
  readonly ranks: number;
}

export function ladderOf(flights: readonly Flight[]): Ladder {
  const instants = new Set<number>();
  for (const { sentAt, arrivesAt } of flights) {
    instants.add(sentAt);
    if (arrivesAt !== undefined) instants.add(arrivesAt);
  }
  const order = [...instants].sort((a, b) => a - b);
  const rank = new Map(order.map((at, i) => [at, i]));
  const labeled = new Set<string>();
  const rungs = flights.map((flight) => {
    const words = `${flight.from} ${flight.sentAt} ${flight.label}`;
    const hasLabel = !labeled.has(words) && flight.kind !== 'heartbeat-answer';
    labeled.add(words);
    const from = rank.get(flight.sentAt)!;
    const to = flight.arrivesAt === undefined ? from + 1 : rank.get(flight.arrivesAt)!;
    return { flight, from, to, hasLabel };
  });
  return { rungs, ranks: Math.max(order.length, ...rungs.map(({ to }) => to + 1)) };
}

export interface Election {
  readonly at: number;
  readonly title: string;
  readonly flights: readonly Flight[];
}

/** The minimum silence between two elections. */
const QUIET_US = 2_500_000;

/** Groups vote requests and responses into elections, newest first. */
export function electionsOf(votes: readonly Flight[], managers: number): readonly Election[] {
  const groups: Flight[][] = [];
  for (const flight of votes) {
    const last = groups.at(-1);
    if (last && flight.sentAt - last.at(-1)!.sentAt < QUIET_US) last.push(flight);
    else groups.push([flight]);
  }
  return groups.toReversed().map((flights) => {
    const at = flights[0]!.sentAt;
    const candidates = [...new Set(flights.filter((f) => f.kind === 'vote').map((f) => f.from))];
    // A candidate votes for itself without a message.
    const counts = candidates.map((name) => {
      const yes = flights.filter((f) => f.to === name && f.kind === 'vote-granted' && f.arrivesAt);
      return `${name} ${new Set(yes.map((f) => f.from)).size + 1}`;
    });
    return { at, title: t`${formatList(counts)} of ${managers} votes`, flights };
  });
}

/** The drawn part of a message that hasn't arrived. Halfway across an even number of rows is another node's line. */
export const unfinishedPart = (rows: number): number => 1 - 0.5 / Math.max(1, Math.abs(rows));
