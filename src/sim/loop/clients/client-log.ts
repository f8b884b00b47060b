/** The records of the clients' requests that a user may follow. Nothing here affects a run. */
import { WAITING_US, type ClientCall, type RequestFailure } from '../../../api/index.ts';
import { decodeUtf8 } from '../../../lib/base/index.ts';
import type { Request } from './request.ts';

const MAX_KEPT = 256;
const MAX_SINGLES = 10;

function callOf(request: Request, endedAt?: number, failure?: RequestFailure): ClientCall {
  const { id, packet, ticket, trail, reader } = request;
  return Object.freeze({
    id,
    entry: trail.entry,
    port: packet.dstPort,
    label: /^[A-Z]+ [^\s?]+/.exec(decodeUtf8(ticket.exchange.text.subarray(0, 70)))?.[0],
    isSingle: ticket.isSingle === true,
    startedAt: ticket.sentAt,
    endedAt,
    status: reader.head?.status,
    failure,
    hops: trail.hops.map(({ at, node, hop }) => ({ ...hop, at, node })),
  });
}

export class ClientLog {
  private readonly singles: ClientCall[] = [];
  /** The latest requests that failed or waited, which are those that the picture lets a user click. */
  private readonly notable: ClientCall[] = [];

  finished(request: Request, failure: RequestFailure | undefined, now: number): void {
    const { isSingle, sentAt } = request.ticket;
    if (!isSingle && !failure && now - sentAt < WAITING_US) return;
    const list = isSingle ? this.singles : this.notable;
    if (list.push(callOf(request, now, failure)) > (isSingle ? MAX_SINGLES : MAX_KEPT))
      list.shift();
  }

  report(followed: readonly string[], connections: Iterable<Request>): ClientCall[] {
    const open = [...connections].filter(
      ({ isOpen, ticket, id }) => isOpen && (ticket.isSingle || followed.includes(id)),
    );
    return [
      ...this.singles,
      ...this.notable.filter(({ id }) => followed.includes(id)),
      ...open.map((request) => callOf(request)),
    ];
  }
}
