/** Channels (`runtime/chan.go`, `select.go`). */
import { Channel, type Goroutine, type Waiter } from './goroutine.ts';
import type { Handlers } from './handler.ts';
import { zeroOf } from './layout.ts';
import { type Type } from './type.ts';
import { PARKED, type Vm } from './vm.ts';
import { RuntimeError } from './values.ts';

const closed = (what: string) => new RuntimeError(what, '');

/** The first of a queue that still waits. */
function take(queue: Waiter[]): Waiter | undefined {
  for (let next = queue.shift(); next; next = queue.shift())
    if (next.goroutine.turn === next.turn) return next;
  return undefined;
}

function deliver(vm: Vm, waiter: Waiter, value: unknown, ok: boolean): void {
  const { registers } = waiter.goroutine.frames.at(-1)!;
  let { into } = waiter;
  if (waiter.place >= 0) registers[into++] = waiter.place;
  registers[into] = value;
  if (waiter.asks) registers[into + 1] = ok;
  vm.wake(waiter.goroutine);
}
function release(vm: Vm, waiter: Waiter): void {
  const { registers } = waiter.goroutine.frames.at(-1)!;
  if (waiter.place >= 0) registers[waiter.into] = waiter.place;
  vm.wake(waiter.goroutine);
}

/** Answers whether it went. */
export function trySend(vm: Vm, channel: Channel, value: unknown): boolean {
  if (channel.isClosed) throw closed('send on closed channel');
  const waiter = take(channel.receivers);
  if (waiter) deliver(vm, waiter, value, true);
  else if (channel.items.length < channel.room) channel.items.push(value);
  else return false;
  return true;
}

export function tryReceive(vm: Vm, channel: Channel): readonly [unknown, boolean] | undefined {
  if (channel.items.length > 0) {
    const value = channel.items.shift();
    const waiter = take(channel.senders);
    if (waiter) {
      channel.items.push(waiter.value);
      release(vm, waiter);
    }
    return [value, true];
  }
  const waiter = take(channel.senders);
  if (waiter) {
    release(vm, waiter);
    return [waiter.value, true];
  }
  return channel.isClosed ? [channel.zero, false] : undefined;
}

const waiterOf = (
  goroutine: Goroutine,
  value: unknown,
  into: number,
  asks: boolean,
  place: number,
): Waiter => ({ goroutine, turn: goroutine.turn, value, into, asks, place });

export function closeChannel(vm: Vm, channel: Channel | null): void {
  if (channel === null) throw closed('close of nil channel');
  if (channel.isClosed) throw closed('close of closed channel');
  channel.isClosed = true;
  for (let next = take(channel.receivers); next; next = take(channel.receivers))
    deliver(vm, next, channel.zero, false);
  for (let next = take(channel.senders); next; next = take(channel.senders)) {
    next.goroutine.thrown = vm.asPanic(closed('send on closed channel'));
    vm.wake(next.goroutine);
  }
}

export const CHANNELS: Handlers = {
  MAKECHAN(_vm, { registers, code }, a, b, c) {
    const room = registers[b] as number;
    if (room < 0) throw new RuntimeError('makechan: size out of range', '');
    registers[a] = new Channel(room, zeroOf(code.data[c] as Type));
    return undefined;
  },
  SEND(vm, { registers }, a, b) {
    const channel = registers[a] as Channel | null;
    if (channel === null) {
      vm.park('chan send (nil chan)');
      return PARKED;
    }
    if (trySend(vm, channel, registers[b])) return undefined;
    channel.senders.push(waiterOf(vm.current, registers[b], 0, false, -1));
    vm.park('chan send');
    return PARKED;
  },
  RECV(vm, { registers }, a, b, c) {
    const channel = registers[b] as Channel | null;
    if (channel === null) {
      vm.park('chan receive (nil chan)');
      return PARKED;
    }
    const found = tryReceive(vm, channel);
    if (!found) {
      channel.receivers.push(waiterOf(vm.current, undefined, a, c === 1, -1));
      vm.park('chan receive');
      return PARKED;
    }
    [registers[a]] = found;
    if (c === 1) registers[a + 1] = found[1];
    return undefined;
  },
  CLOSE(vm, { registers }, a) {
    closeChannel(vm, registers[a] as Channel | null);
    return undefined;
  },
  /** The result: the case that went, what it received, and whether there was something. */
  SELECT(vm, { registers, code }, a, b, c) {
    const kinds = code.data[c] as readonly string[];
    const order = kinds.map((_, i) => i);
    for (let i = order.length - 1; i > 0; i--) {
      const j = vm.chance() % (i + 1);
      [order[i], order[j]] = [order[j]!, order[i]!];
    }
    for (const i of order) {
      const channel = registers[b + 2 * i] as Channel | null;
      if (kinds[i] === 'default' || channel === null) continue;
      if (kinds[i] === 'send') {
        if (!trySend(vm, channel, registers[b + 2 * i + 1])) continue;
      } else {
        const found = tryReceive(vm, channel);
        if (!found) continue;
        [registers[a + 1], registers[a + 2]] = found;
      }
      registers[a] = i;
      return undefined;
    }
    const other = kinds.indexOf('default');
    if (other >= 0) {
      registers[a] = other;
      return undefined;
    }
    for (const [i, kind] of kinds.entries()) {
      const channel = registers[b + 2 * i] as Channel | null;
      if (channel === null) continue;
      const queue = kind === 'send' ? channel.senders : channel.receivers;
      queue.push(waiterOf(vm.current, registers[b + 2 * i + 1], a, true, i));
    }
    vm.park(kinds.length === 0 ? 'select (no cases)' : 'select');
    return PARKED;
  },
};
