/** The whereabouts of the simulated clients' requests, for the picture. Nothing here affects a run. */
import { TRAVEL_US, WAITING_US, spotAlong, waitingAmong } from '../../../api/index.ts';
import type {
  FailureReason,
  InFlightReport,
  RequestSpot,
  SentRequest,
} from '../../../api/index.ts';
import type { Lan } from '../lan.ts';
import type { NodeEntry } from '../node-table.ts';
import type { Request } from './request.ts';

/** The answered requests per second that are listed. */
const SAMPLE_RATE = 20;
/** Multiples of the golden ratio don't fall in step with a round-robin over nodes or tasks. */
const GOLDEN = 0x9e3779b9;

export class Whereabouts {
  private readonly cluster: { readonly now: number; readonly nodes: readonly NodeEntry[] };
  private readonly lan: Lan;
  /** The failed attempts of the last `TRAVEL_US`, and a sample of the answered ones. */
  private readonly ended: SentRequest[] = [];
  private attempts = 0;

  constructor(cluster: { readonly now: number; readonly nodes: readonly NodeEntry[] }, lan: Lan) {
    this.cluster = cluster;
    this.lan = lan;
  }

  /** Decides when an attempt is sent whether it is in the sample, so that its dot can leave at once. */
  sent(request: Request, rate: number): void {
    request.isSampled = (Math.imul(++this.attempts, GOLDEN) >>> 16) * rate < 0x10000 * SAMPLE_RATE;
  }

  finished(request: Request, failure: FailureReason | undefined): void {
    if (!failure && !request.isSampled) return;
    const { ended } = this;
    const endedAt = this.cluster.now;
    ended.push(Object.freeze({ ...this.describe(request), endedAt, failure }));
    while (endedAt - ended[0]!.endedAt! >= TRAVEL_US) ended.shift();
  }

  spotOf({ trail }: Request): RequestSpot {
    const { nodes } = this.cluster;
    const { network } = this.lan;
    const isCut = (from: string, to: string) => {
      const { cut, lossPermille } = network.settings(from, to);
      return cut || lossPermille >= 1000;
    };
    return spotAlong(trail.entry, trail.spot(), {
      isAlive: (name) =>
        nodes.some(({ config, isHostUp, frozen }) => config.name === name && isHostUp && !frozen),
      areLinked: (a, b) => !isCut(a, b) && !isCut(b, a),
    });
  }

  report(connections: Iterable<Request>): Pick<InFlightReport, 'traveling' | 'waiting'> {
    const { now } = this.cluster;
    const open = [...connections]
      .filter(({ isOpen, isSampled, ticket }) => {
        return isOpen && (isSampled || now - ticket.sentAt >= WAITING_US);
      })
      .map((request) => this.describe(request));
    const traveling = [...this.ended, ...open]
      .filter(({ sentAt, endedAt = sentAt }) => now - endedAt < TRAVEL_US)
      .sort((a, b) => a.sentAt - b.sentAt);
    return { traveling, waiting: waitingAmong(open, now) };
  }

  private describe(request: Request): SentRequest {
    const { id, ticket, deadline, trail } = request;
    const spot = this.spotOf(request);
    return { id, sentAt: ticket.sentAt, deadline, entry: trail.entry, spot };
  }
}
