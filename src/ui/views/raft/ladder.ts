/**
 * Messages in the order in which they were sent and arrived. On a LAN all of an election takes two
 * milliseconds between seconds of silence, so places on the ladder are ranks, not times.
 */
import type { Flight } from '../../../host';
import { joinNames } from '../../state/words';

export interface Rung {
  readonly flight: Flight;
  /** Ranks of sending and arrival; of a lost one, where it would have been. */
  readonly from: number;
  readonly to: number;
  /** Whether its label is written: of equal messages that leave together, the first one's is. */
  readonly told: boolean;
}

export interface Ladder {
  readonly rungs: readonly Rung[];
  /** How many different instants there are. */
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
  const said = new Set<string>();
  const rungs = flights.map((flight) => {
    const words = `${flight.from} ${flight.sentAt} ${flight.label}`;
    const told = !said.has(words) && flight.kind !== 'heartbeat-answer';
    said.add(words);
    const from = rank.get(flight.sentAt)!;
    const to = flight.arrivesAt === undefined ? from + 1 : rank.get(flight.arrivesAt)!;
    return { flight, from, to, told };
  });
  return { rungs, ranks: Math.max(order.length, ...rungs.map(({ to }) => to + 1)) };
}

export interface Election {
  readonly at: number;
  readonly title: string;
  readonly flights: readonly Flight[];
}

/** So long nobody asks for votes between two elections. */
const QUIET_US = 2_500_000;

/** Elections, newest first, out of the messages that ask for votes and answer. */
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
    // Each votes for itself without a message.
    const counts = candidates.map((name) => {
      const yes = flights.filter((f) => f.to === name && f.kind === 'vote-granted' && f.arrivesAt);
      return `${name} ${new Set(yes.map((f) => f.from)).size + 1}`;
    });
    return { at, title: `${joinNames(counts)} of ${managers} votes`, flights };
  });
}
