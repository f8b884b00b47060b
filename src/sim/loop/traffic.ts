/**
 * A size-limited record of LAN traffic for the visualization: messages in flight and message counts. Only the
 * message IDs affect the simulation: they identify a message that is to be dropped.
 */
import type { Channel, MessageContent, MessageKind } from '../../api/index.ts';

/** A message on the LAN, for the visualization. */
export interface Flight {
  readonly id: number;
  readonly from: string;
  readonly to: string;
  readonly channel: Channel;
  readonly label: string;
  readonly kind?: MessageKind | undefined;
  /** Unset for health checks, NetworkDB's messages, other channels, real engines and older simulator builds. */
  readonly content?: MessageContent | undefined;
  /** Set if a `chaos` command dropped or delayed this very message. */
  readonly touched?: 'dropped' | 'delayed' | undefined;
  readonly sentAt: number;
  /** When the message arrives; undefined if it is lost. */
  readonly arrivesAt: number | undefined;
  readonly cause: number;
}

export type ChannelCounts = Record<Channel, number>;

/** Maximum number of messages that the page draws between two updates. */
const MAX_FLIGHTS = 300;
const MIN_PRUNED = 32;

const NO_TRAFFIC: Readonly<ChannelCounts> = Object.freeze({
  raft: 0,
  gossip: 0,
  dispatcher: 0,
  control: 0,
  request: 0,
});

export class Traffic {
  private flights: Flight[] = [];
  /** The messages that may still be in flight, and those that a command touched. */
  private open: Flight[] = [];
  private pruneAt = MIN_PRUNED;
  /** The ID of each channel's latest message that has a description, and of the latest Raft append. */
  readonly described = { ...NO_TRAFFIC, append: 0 };
  private counts: ChannelCounts = { ...NO_TRAFFIC };
  private totals: ChannelCounts = { ...NO_TRAFFIC };
  /** The ID for the next message that is recorded. */
  nextId = 1;
  /** If set, only messages between these nodes are kept, so that a large cluster's gossip can't crowd them out. */
  only: ReadonlySet<string> | undefined;

  /** Records a message and returns its ID in the visualization. */
  record(flight: Flight): number {
    this.counts[flight.channel]++;
    this.totals[flight.channel]++;
    if (this.only && !(this.only.has(flight.from) && this.only.has(flight.to)))
      return this.nextId++;
    if (this.flights.length >= 2 * MAX_FLIGHTS) this.flights.splice(0, MAX_FLIGHTS);
    this.flights.push(flight);
    if (flight.content) this.described[flight.channel] = flight.id;
    if (flight.content?.kind === 'append') this.described.append = flight.id;
    if (this.open.push(flight) > this.pruneAt) {
      this.open = this.open.filter(
        ({ arrivesAt = 0, touched }) => touched || arrivesAt >= flight.sentAt,
      );
      this.pruneAt = MIN_PRUNED + 2 * this.open.length;
    }
    return this.nextId++;
  }

  /** Changes the fate of a message in flight, and reports it again under the same ID. */
  revise(id: number, arrivesAt: number | undefined, touched: Flight['touched']): void {
    const index = this.open.findIndex((flight) => flight.id === id);
    if (index < 0) return;
    this.open[index] = { ...this.open[index]!, arrivesAt, touched };
    this.flights = [...this.flights.filter((flight) => flight.id !== id), this.open[index]];
  }

  /** Reports the earlier arrival times of messages in flight, given by their IDs. */
  hurry(arrivals: ReadonlyMap<number, number>): void {
    const isHurried = ({ id, arrivesAt }: Flight) => arrivesAt !== undefined && arrivals.has(id);
    this.open = this.open.map((flight) =>
      isHurried(flight) ? { ...flight, arrivesAt: arrivals.get(flight.id) } : flight,
    );
    this.flights = [
      ...this.flights.filter((each) => !isHurried(each)),
      ...this.open.filter(isHurried),
    ];
  }

  /** Reports the messages in flight again, for a page that has forgotten them in a seek. */
  repeat(now: number): void {
    const waiting = new Set(this.open.filter(({ arrivesAt = -1 }) => arrivesAt >= now));
    this.flights = [...this.flights.filter((flight) => !waiting.has(flight)), ...waiting];
  }

  /** Returns the messages sent on the LAN since the last call, and their counts. */
  take(): { flights: Flight[]; counts: ChannelCounts } {
    const taken = { flights: this.flights.slice(-MAX_FLIGHTS), counts: this.counts };
    this.flights = [];
    this.counts = { ...NO_TRAFFIC };
    return taken;
  }

  /** Message counts since the run started. */
  total(): Readonly<ChannelCounts> {
    return this.totals;
  }
}
