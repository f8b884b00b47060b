/**
 * The division of a call's time. Each instant gets one kind and one owner, from the records of both ends:
 *
 *     starts ── network ── arrives ── queue ── is read ── work, calls ── is answered ── network ── ends
 *
 * - Network time belongs to the container or link that held the call's packets, at whichever end that is.
 * - Time in a further call is divided in the same way. Of calls that overlap, the last to end counts.
 * - Time in a queue is passed on if all the requests ahead were waiting for calls of their own, because the
 *   cause is behind that server. So is time in which an idle server had only other requests' calls open, as with a
 *   full pool.
 */
import { isFailedCall, type Hold, type Span } from '../../api/index.ts';
import { MILLISECOND_US } from '../../lib/base/index.ts';
import type { CallRow, Part, Party } from './facts.ts';
import type { CallRecords, OnNode, Served } from './records.ts';
import { divide, endOf, lengthOf, overlaps, type Stretch } from './spans.ts';

/** A call, and the one that waited for it. */
export interface Step {
  readonly call: CallRow;
  readonly above?: Step;
  readonly via?: Part['via'];
}

export type Piece = Pick<Part, 'kind' | 'party' | 'link' | 'us'> & { readonly step: Step };

type Waiting = Span & Pick<Served, 'id' | 'abandonedAt' | 'isAnswered'>;

/** A shorter stretch isn't worth a search through the records of other requests. */
const SEARCH_US = MILLISECOND_US;

const isLong = (stretch: Stretch) => lengthOf(stretch) >= SEARCH_US;

export const hasFailed = ({ outcome }: Pick<CallRow, 'outcome'>): boolean =>
  outcome !== 'lost' && isFailedCall(outcome);

/** The caller got an error, rather than nothing. */
export const isRejected = (call: CallRow): boolean =>
  hasFailed(call) && call.outcome !== 'silent' && call.outcome !== 'timeout';

export const isOwed = ({ kind }: Pick<CallRow, 'kind'>): boolean =>
  kind === 'request' || kind === 'setup';

const isUnknown = ({ kind }: CallRow) => kind === 'unknown';

export function piecesOf(records: CallRecords, first: Step): Piece[] {
  const { startedAt, endedAt = records.now } = first.call;
  const divider = new Divider(records);
  divider.todo.push([first, { startedAt, endedAt }]);
  // A chain of calls can be longer than the stack is deep.
  for (const [step, stretch] of divider.todo) divider.call(step, stretch);
  return divider.pieces;
}

class Divider {
  readonly todo: [Step, Stretch][] = [];
  readonly pieces: Piece[] = [];
  private readonly records: CallRecords;

  constructor(records: CallRecords) {
    this.records = records;
  }

  private add(step: Step, kind: Part['kind'], party: Party | undefined, all: readonly Stretch[]) {
    for (const stretch of all) this.pieces.push({ step, kind, party, us: lengthOf(stretch) });
  }

  private follow(above: Step, call: CallRow, stretch: Stretch, via = above.via): void {
    // Servers that wait for each other lead back to the same call.
    for (let at: Step | undefined = via && above; at; at = at.above)
      if (at.call.id === call.id) return this.add(above, 'unknown', above.call.to, [stretch]);
    this.todo.push([{ call, above, via }, stretch]);
  }

  call(step: Step, stretch: Stretch): void {
    const { call } = step;
    const served = this.records.served(call.id);
    const outside = divide([stretch], served ? [served] : [], (_, inside) =>
      this.inServer(step, served!, inside),
    );
    const moving = divide(outside, call.pause ? [call.pause] : [], (_, part) =>
      this.add(step, 'work', call.from, [part]),
    );
    const holds = this.records.holdsOf(call);
    const give = (hold: OnNode<Hold>, part: Stretch) => this.held(step, hold, part);
    // A packet that was dropped explains only the time in which none was known to be on its way.
    const delayed = holds.filter(({ endedAt }) => endedAt !== undefined);
    const rest = this.inBacklog(step, divide(divide(moving, delayed, give), holds, give));
    if (served && this.isOnlyNetwork(call, served)) this.add(step, 'network', undefined, rest);
    else this.add(step, 'unknown', call.to, rest);
  }

  /** Without holds, a call that is late to arrive may have found a full backlog. Takes its server's waits. */
  private inBacklog(step: Step, stretches: Stretch[]): Stretch[] {
    const { records } = this;
    const { id, from, to, host, startedAt, endedAt } = step.call;
    if (records.hasHolds) return stretches;
    const others = from ? records.callsBy(from) : [];
    const party = to ?? others.findLast((other) => other.host === host && other.to)?.to;
    const waiting = { id, startedAt, endedAt, abandonedAt: undefined, isAnswered: false };
    return party ? this.inOthersCalls(step, party, waiting, stretches) : stretches;
  }

  /** Whether the server had no part in the time that no hold explains. */
  private isOnlyNetwork(call: CallRow, { startedAt, endedAt }: Served): boolean {
    // The clients of `chaos traffic` wait for the whole answer, which the server may send slowly.
    if (!call.from) return false;
    if (this.records.hasHolds) return true;
    // Without holds, a late answer may have been held in the server's container.
    const backUs = (call.endedAt ?? this.records.now) - (endedAt ?? Infinity);
    return endedAt !== undefined && 4 * backUs < startedAt - call.startedAt;
  }

  private held(step: Step, hold: OnNode<Hold>, stretch: Stretch): void {
    if (hold.by === 'link') {
      const link = { from: hold.from, to: hold.to };
      this.pieces.push({ step, kind: 'link', party: undefined, link, us: lengthOf(stretch) });
      return;
    }
    const party = this.records.party(hold.node, hold.container);
    if (hold.by === 'backlog') this.inQueue(step, party, stretch);
    else this.add(step, hold.by === 'stop' ? 'stopped' : 'delay', party, [stretch]);
  }

  private inServer(step: Step, served: Served, stretch: Stretch): void {
    const party = this.records.party(served.node, served.container);
    const stop = this.records.stopOf(served);
    const running = divide([stretch], stop ? [stop] : [], (_, part) =>
      this.add(step, 'stopped', party, [part]),
    );
    const unread = { startedAt: served.startedAt, endedAt: served.readAt };
    const read = divide(running, this.records.hasHolds ? [unread] : [], (_, part) =>
      this.inQueue(step, party, part),
    );
    const own = this.inCalls(step, served, read);
    const rest = served.isBusy ? own : this.inOthersCalls(step, party, served, own);
    // An idle server may have waited for an answer in a protocol that Drydock doesn't know.
    const unclear = served.isBusy ? [] : this.records.callsBy(party).filter(isUnknown);
    const kept = divide(rest, [this.records.droppedOn(served.node), ...unclear], (_, part) =>
      this.add(step, 'unknown', party, [part]),
    );
    if (!this.records.hasHolds) return this.add(step, 'unknown', party, kept);
    const alone = served.isBusy ? this.sharingCpu(step, party, served, kept) : kept;
    this.add(step, 'work', party, alone);
  }

  /** Data of an unknown protocol is a call if it got an answer, or if its server was in no state to give one. */
  private isAwaited({ id, kind, outcome }: CallRow): boolean {
    if (kind !== 'unknown' || outcome === 'answered') return true;
    const served = this.records.served(id);
    return served !== undefined && this.records.stopOf(served) !== undefined;
  }

  /** Takes the time in a request's own calls, and returns the rest. */
  private inCalls(step: Step, served: Served, stretches: Stretch[], via = step.via): Stretch[] {
    const made = this.records.childrenOf(served.id);
    const calls = made.filter((call) => this.isAwaited(call));
    const give = (call: CallRow, part: Stretch) => this.follow(step, call, part, via);
    // A server needn't have waited for a call that outlasts its answer.
    const awaited = calls.filter((call) => endOf(call) <= endOf(served));
    const rest = divide(divide(stretches, awaited, give), calls, give);
    if (!rest.some(isLong)) return rest;
    // A call ends with the first byte of its answer, but the caller also waits for the others.
    const holds = made.flatMap((call) =>
      this.records.holdsOf(call).flatMap((hold) => (hold.endedAt ? { ...hold, call } : [])),
    );
    const received = divide(rest, holds, (hold, part) =>
      this.held({ call: hold.call, above: step, via }, hold, part),
    );
    return this.betweenTries({ ...step, via }, served, calls, received);
  }

  /** Takes the time from each error until the next try, or until the client left. */
  private betweenTries(
    step: Step,
    served: Waiting,
    calls: readonly CallRow[],
    stretches: Stretch[],
  ) {
    const pauses = calls.filter(isRejected).flatMap((call) => {
      const startedAt = endOf(call);
      const next = calls.find((each) => each.host === call.host && each.startedAt >= startedAt);
      const isStuck = served.abandonedAt !== undefined || !served.isAnswered;
      return next || isStuck ? { call, startedAt, endedAt: next?.startedAt } : [];
    });
    return divide(stretches, pauses, ({ call }, part) =>
      this.add({ call, above: step, via: step.via }, 'failed', call.to, [part]),
    );
  }

  /** Takes the time in which the server waited for calls that aren't known to be this request's. */
  private inOthersCalls(step: Step, party: Party, served: Waiting, stretches: Stretch[]) {
    if (!stretches.some(isLong)) return stretches;
    const via = step.via ?? { party, isQueue: false };
    const calls = this.records
      .callsBy(party)
      .filter((call) => call.parent !== served.id && overlaps(call, served))
      .filter((call) => isOwed(call) || (isUnknown(call) && this.isAwaited(call)))
      .filter((call) => !this.isStanding(call, served));
    const rest = divide(stretches, calls, (call, part) => this.follow(step, call, part, via));
    // A driver may reconnect in the background, and keep requests waiting meanwhile.
    const background = calls.filter(({ parent }) => parent === undefined);
    return this.betweenTries({ ...step, via }, served, background, rest);
  }

  /** Whether a call is like a long poll: it serves no request, and a running server keeps it throughout one. */
  private isStanding(call: CallRow, during: Span): boolean {
    if (call.parent || call.startedAt >= during.startedAt || endOf(call) < endOf(during))
      return false;
    const served = this.records.served(call.id);
    return served !== undefined && !this.records.stopOf(served);
  }

  /** The requests that a server had read, but not answered, at some time in a stretch. */
  private inProgress(party: Party, stretch: Stretch) {
    return this.records.servedBy(party).flatMap((served) => {
      const span = { startedAt: served.readAt ?? Infinity, endedAt: served.endedAt };
      return overlaps(span, stretch) ? { ...span, served } : [];
    });
  }

  private inQueue(step: Step, party: Party, stretch: Stretch): void {
    if (!isLong(stretch)) return this.add(step, 'work', party, [stretch]);
    const finished = this.records
      .servedBy(party)
      .filter(
        ({ endedAt = Infinity }) => stretch.startedAt < endedAt && endedAt <= stretch.endedAt,
      );
    const ahead = this.inProgress(party, stretch);
    // A queue that stands still is in front of a server that is stuck, unless that server is computing.
    const isMoving = finished.length > 0 || ahead.some(({ served }) => served.isBusy);
    const via = step.via ?? { party, isQueue: true };
    const between = divide([stretch], ahead, ({ served }, part) => {
      if (served.isBusy && ahead.length > 1 && this.hasWork(party, part))
        return this.add(step, 'queue', party, [part]);
      const own = this.inCalls(step, served, [part], via);
      const rest = served.isBusy ? own : this.inOthersCalls({ ...step, via }, party, served, own);
      this.add(step, isMoving ? 'queue' : 'work', party, rest);
    });
    const isBusy = finished.some((served) => served.isBusy);
    const rest = isBusy ? between : this.inReading({ ...step, via }, party, between);
    this.add(step, isBusy ? 'queue' : 'work', party, rest);
  }

  /** Takes the time in which a worker had accepted a connection, and waited for its request. */
  private inReading(step: Step, party: Party, stretches: Stretch[]): Stretch[] {
    if (!stretches.some(isLong)) return stretches;
    const { records } = this;
    const { from, host } = step.call;
    const calls = [
      ...records.servedBy(party).flatMap(({ id }) => records.row(id) ?? []),
      ...(from ? records.callsBy(from).filter((call) => call.host === host) : []),
    ];
    const holds = calls
      .flatMap((call) => records.holdsOf(call))
      .filter(({ endedAt }) => endedAt !== undefined);
    return divide(stretches, holds, (hold, part) => this.held(step, hold, part));
  }

  /** The requests that had no call open in the middle of a stretch. */
  private workingIn(party: Party, { startedAt, endedAt }: Stretch): Served[] {
    const middle = { startedAt: (startedAt + endedAt) / 2, endedAt: (startedAt + endedAt + 1) / 2 };
    return this.inProgress(party, middle)
      .map(({ served }) => served)
      .filter(({ id }) => !this.records.childrenOf(id).some((call) => overlaps(call, middle)));
  }

  private hasWork(party: Party, stretch: Stretch): boolean {
    return this.workingIn(party, stretch).length > 0;
  }

  /** Threads that share a busy CPU wait in its queue. Takes the others' shares, and returns this request's. */
  private sharingCpu(step: Step, party: Party, served: Served, stretches: Stretch[]): Stretch[] {
    return stretches.map((stretch) => {
      if (!isLong(stretch)) return stretch;
      const others = this.workingIn(party, stretch).filter(({ id }) => id !== served.id).length;
      const turn = stretch.endedAt - Math.round(lengthOf(stretch) / (others + 1));
      this.add(step, 'queue', party, [{ ...stretch, endedAt: turn }]);
      return { ...stretch, startedAt: turn };
    });
  }
}
