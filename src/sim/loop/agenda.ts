/**
 * What is going to happen besides the machines' own timers: messages on their way, and inputs from
 * outside with their log. Nothing here depends on the order in which it was told: deliveries are
 * ordered by what they are, so the cut of a run into windows never shows.
 */
import { TimeQueue } from '../../lib/base';
import type { Input } from '../../api';
import type { Told } from './entry';
import type { OutsideAction, OutsideInput } from './scenario';

export interface Delivery {
  readonly at: number;
  readonly sentAt: number;
  /** Sender's position and its output's number: unique together with `copy`. */
  readonly from: number;
  readonly seq: number;
  readonly copy: number;
  readonly to: number;
  readonly input: Input;
  readonly cause: number;
  /** Number of the message in the picture, by which it can be lost on its way; 0 for none. */
  readonly flight: number;
}

/** Earliest first; among equals by sending time, sender and number. */
function compareDeliveries(a: Delivery, b: Delivery): number {
  return a.at - b.at || a.sentAt - b.sentAt || a.from - b.from || a.seq - b.seq || a.copy - b.copy;
}

export class Deliveries {
  private readonly queue = new TimeQueue<Delivery>();
  /** Messages that were taken off the wire; they are forgotten when they would have arrived. */
  private readonly lost = new Set<number>();

  add(delivery: Delivery): void {
    this.queue.push(delivery.at, delivery);
  }

  /** Takes a message off the wire, or puts it back. */
  lose(flight: number, lost: boolean): void {
    if (lost) this.lost.add(flight);
    else this.lost.delete(flight);
  }

  isUnderWay(flight: number): boolean {
    return !this.lost.has(flight) && this.queue.some((delivery) => delivery.flight === flight);
  }

  nextAt(): number {
    return this.queue.nextAt();
  }

  /** Takes all that arrives before `until`, in order. */
  takeBefore(until: number): Delivery[] {
    const taken: Delivery[] = [];
    while (this.queue.nextAt() < until) {
      const delivery = this.queue.take()!;
      if (this.lost.size === 0 || !this.lost.delete(delivery.flight)) taken.push(delivery);
    }
    return taken.length > 1 ? taken.sort(compareDeliveries) : taken;
  }

  /** Takes the first one only. */
  takeOne(): Delivery | undefined {
    const [first, ...rest] = this.takeBefore(this.nextAt() + 1);
    for (const delivery of rest) this.add(delivery);
    return first;
  }
}

/** Beyond all ids of real inputs. */
const FIRST_DERIVED = 1_000_000_000;

export class InputLog {
  private readonly taken: OutsideInput[] = [];
  private readonly pending = new TimeQueue<OutsideInput>();
  /** Answers in the run that is repeated, by their instants: machines may ask before it is their turn. */
  private readonly answers = new Map<number, readonly OutsideInput[]>();
  private lastId = 0;
  private lastDerived = 0;

  /**
   * Writes down what a demonstration does at this instant, so that it can be told as a cause. A replay
   * does it again by itself; the numbers are of their own, so that they come out alike.
   */
  derive(at: number, by: number, action: OutsideAction): number {
    const id = FIRST_DERIVED + ++this.lastDerived;
    this.taken.push({ id, at, by, action });
    return id;
  }

  /** Writes an input into the agenda and gives it its id. */
  add(at: number, action: OutsideAction): number {
    const id = ++this.lastId;
    this.pending.push(at, { id, at, action });
    return id;
  }

  /** Writes down what has just come about by itself. */
  note(at: number, action: OutsideAction): void {
    this.taken.push({ id: ++this.lastId, at, action });
  }

  /** What hosts told their machines at this instant, in the run that is repeated. */
  toldAt(at: number): readonly (Told & { readonly node: string })[] {
    const inputs = this.answers.get(at) ?? [];
    return inputs.flatMap(({ action }) => (action.kind === 'answer' ? [{ at, ...action }] : []));
  }

  /** Puts the inputs of a saved run into the agenda, ids included. */
  load(inputs: readonly OutsideInput[]): void {
    for (const input of inputs) {
      this.lastId = Math.max(this.lastId, input.id);
      this.pending.push(input.at, input);
      if (input.action.kind === 'answer')
        this.answers.set(input.at, [...(this.answers.get(input.at) ?? []), input]);
    }
  }

  /** What is still to come, earliest first: after a return to the past, the rest of the run as it was. */
  ahead(): readonly OutsideInput[] {
    const inputs = this.takeAhead(Infinity);
    this.load(inputs);
    return inputs;
  }

  /** Takes out what is still to come and was given before the input `lastId`, or is that. */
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

  /** Number of the newest input; those given later have greater ones. */
  newestId(): number {
    return this.lastId;
  }

  /** Later inputs get greater numbers than this one, too. */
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

  /** What has happened so far, oldest first. */
  history(): readonly OutsideInput[] {
    return this.taken;
  }
}

/** A few words for a log line. */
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
