/**
 * Pending events other than the nodes' own timers: messages in flight, and external inputs along with the
 * input log. Nothing here depends on insertion order. Message deliveries are sorted by their own fields, so
 * the result is the same no matter how a run is split into time windows.
 */
import { TimeQueue } from '../../lib/base/index.ts';
import type { Input } from '../../api/index.ts';
import type { RecordedAnswer } from './entry.ts';
import type { OutsideAction, OutsideInput } from './scenario.ts';
import { ensureSorted } from './sort.ts';
import type { Traffic } from './traffic.ts';

export interface Delivery {
  readonly at: number;
  readonly sentAt: number;
  /**
   * The sending node's index. It identifies the delivery together with `seq`, the sequence number of the node's
   * output, and `copy`, which distinguishes duplicates of one message.
   */
  readonly from: number;
  readonly seq: number;
  readonly copy: number;
  readonly to: number;
  readonly input: Input;
  readonly cause: number;
  /**
   * The ID under which the page visualizes this message, and by which the message can be dropped in transit.
   * 0 if it has no ID.
   */
  readonly flight: number;
}

/** Orders message deliveries by arrival time. Ties are broken by send time, sender and sequence number. */
function compareDeliveries(a: Delivery, b: Delivery): number {
  return a.at - b.at || a.sentAt - b.sentAt || a.from - b.from || a.seq - b.seq || a.copy - b.copy;
}

export class Deliveries {
  private readonly traffic: Traffic | undefined;
  private readonly queue = new TimeQueue<Delivery>();
  /** The IDs of dropped messages. Each ID is removed at the time its message would have arrived. */
  private readonly lost = new Set<number>();

  constructor(traffic?: Traffic) {
    this.traffic = traffic;
  }

  add(delivery: Delivery): void {
    this.queue.push(delivery.at, delivery);
  }

  /** Drops a message in flight, or restores it. */
  lose(flight: number, lost: boolean): void {
    if (lost) this.lost.add(flight);
    else this.lost.delete(flight);
    const delivery = this.queue.find((each) => each.flight === flight);
    if (lost) this.traffic?.revise(flight, undefined, 'dropped');
    else if (delivery) this.traffic?.revise(flight, delivery.at, undefined);
  }

  /** Postpones a message in flight. Later messages on its link overtake it. */
  delay(flight: number, us: number): void {
    const all = Array.from({ length: this.queue.size }, () => this.queue.take()!);
    for (const each of all) this.add(each.flight === flight ? { ...each, at: each.at + us } : each);
    this.traffic?.revise(flight, all.find((each) => each.flight === flight)!.at + us, 'delayed');
  }

  /** Brings forward the messages in flight for which `dueAt` returns an earlier time. They keep their order. */
  hurry(dueAt: (delivery: Delivery) => number | undefined): void {
    const all = Array.from({ length: this.queue.size }, () => this.queue.take()!);
    const hurried = new Map<number, number>();
    for (const each of all) {
      const at = Math.min(each.at, dueAt(each) ?? Infinity);
      if (at < each.at) hurried.set(each.flight, at);
      this.add({ ...each, at });
    }
    this.traffic?.hurry(hurried);
  }

  isUnderWay(flight: number): boolean {
    return !this.lost.has(flight) && !!this.queue.find((delivery) => delivery.flight === flight);
  }

  nextAt(): number {
    return this.queue.nextAt();
  }

  /** Removes and returns, in order, all queued messages that are due for delivery before `until`. */
  takeBefore(until: number): Delivery[] {
    const taken: Delivery[] = [];
    while (this.queue.nextAt() < until) {
      const delivery = this.queue.take()!;
      if (this.lost.size === 0 || !this.lost.delete(delivery.flight)) taken.push(delivery);
    }
    return ensureSorted(taken, compareDeliveries);
  }

  /** Removes and returns the next message that is due for delivery, leaving the others queued. */
  takeOne(): Delivery | undefined {
    const [first, ...rest] = this.takeBefore(this.nextAt() + 1);
    for (const delivery of rest) this.add(delivery);
    return first;
  }
}

/**
 * The start of the ID range for actions that a failure demo generates. It is greater than the ID of any
 * external input.
 */
export const FIRST_DERIVED = 1_000_000_000;

export class InputLog {
  private readonly taken: OutsideInput[] = [];
  private readonly pending = new TimeQueue<OutsideInput>();
  /**
   * The recorded results of `Computation`s (node-runner.ts), by virtual time. They are also queued in `pending`,
   * but during a replay a node may need a result before it is taken from that queue.
   */
  private readonly answers = new Map<number, readonly OutsideInput[]>();
  private lastId = 0;
  private lastDerived = 0;

  /**
   * Logs a failure demo's action and returns an ID that events can name as their cause. A replay regenerates
   * these actions instead of loading them, so they have their own ID counter and get the same IDs again.
   */
  derive(at: number, by: number, action: OutsideAction): number {
    const id = FIRST_DERIVED + ++this.lastDerived;
    this.taken.push({ id, at, by, action });
    return id;
  }

  /** Schedules an input and returns its new ID. */
  add(at: number, action: OutsideAction): number {
    const id = ++this.lastId;
    this.pending.push(at, { id, at, action });
    return id;
  }

  /** Adds an action that has just happened to the input history, without queuing it first. */
  note(at: number, action: OutsideAction): void {
    this.taken.push({ id: ++this.lastId, at, action });
  }

  /**
   * The results of the nodes' `Computation`s (node-runner.ts) that the run being replayed recorded at virtual
   * time `at`.
   */
  answersAt(at: number): readonly (RecordedAnswer & { readonly node: string })[] {
    const inputs = this.answers.get(at);
    if (!inputs) return [];
    return inputs.flatMap(({ action }) => (action.kind === 'answer' ? [{ at, ...action }] : []));
  }

  /** Schedules the inputs of a saved run, keeping their IDs. */
  load(inputs: readonly OutsideInput[]): void {
    for (const input of inputs) {
      this.lastId = Math.max(this.lastId, input.id);
      this.pending.push(input.at, input);
      if (input.action.kind === 'answer')
        this.answers.set(input.at, [...(this.answers.get(input.at) ?? []), input]);
    }
  }

  /** Pending inputs, earliest first. After seeking back, these are the rest of the original run. */
  ahead(): readonly OutsideInput[] {
    const inputs = this.takeAhead(Infinity);
    this.load(inputs);
    return inputs;
  }

  /** Removes and returns the pending inputs with IDs up to and including `lastId`. */
  takeAhead(lastId: number): OutsideInput[] {
    const all: OutsideInput[] = [];
    for (let next = this.pending.take(); next; next = this.pending.take()) {
      all.push(next);
      const others = this.answers.get(next.at)?.filter((each) => each !== next);
      if (others) this.answers.set(next.at, others);
    }
    this.load(all.filter((input) => input.id > lastId));
    return all.filter((input) => input.id <= lastId);
  }

  /** ID of the newest input; later inputs get greater IDs. */
  newestId(): number {
    return this.lastId;
  }

  /** Ensures that future inputs get IDs greater than `id`. */
  numberBeyond(id: number): void {
    this.lastId = Math.max(this.lastId, id);
  }

  nextAt(): number {
    return this.pending.nextAt();
  }

  take(): OutsideInput | undefined {
    const input = this.pending.take();
    if (input) this.taken.push(input);
    return input;
  }

  /** The inputs applied so far, oldest first. */
  history(): readonly OutsideInput[] {
    return this.taken;
  }
}

/** A short description of an action for a log line. */
export function describeAction(action: OutsideAction): string {
  if (action.kind === 'chaos') return `chaos ${action.line}`;
  if (action.kind === 'add-node') return `add node${action.number}`;
  if (action.kind === 'remove-node') return `remove ${action.node}`;
  if (action.kind === 'answer') return 'answer of the host';
  const { input } = action;
  switch (input.kind) {
    case 'exec':
      return input.command;
    case 'terminal-data':
      return `type ${JSON.stringify(input.data)}`;
    case 'api-request':
      return `${input.request.method} ${input.request.path}`;
    case 'write-file':
      return `write ${input.path}`;
    default:
      return input.kind;
  }
}
