/** Date (ECMA-262, 21.4) in a machine whose language is English. */
import { DAYS, MONTHS, parseDate } from '../../../lib/base/index.ts';
import { sys, zoneOfLocal, type Sys } from '../../../linux/kernel/index.ts';
import { numberOf, toPrimitive } from '../conversions.ts';
import { fail } from '../fault.ts';
import { localZone, offsetAt, zoneText } from '../local-zone.ts';
import { install, native, natives, protoFor, type } from '../realm.ts';
import { JsDate, JsObject, type Run, type Value } from '../values.ts';
import type { Vm } from '../vm.ts';

/** The last instant that a Date can tell. */
const TIME_MAX = 8.64e15;

/** V8 gives up on years and months beyond these, even if they cancel out; other engines do not. */
const isOutOfRange = (year = 0, month = 0) => Math.abs(year) > 1e6 || Math.abs(month) > 1e7;

const timeOf = (v: Value): number =>
  v instanceof JsDate ? v.time : fail('TypeError', 'this is not a Date object.');
const dateOf = (v: Value): Date => new Date(timeOf(v));
const two = (n: number) => String(n).padStart(2, '0');

const dayText = (d: Date) =>
  `${DAYS[d.getUTCDay()]!.slice(0, 3)} ${MONTHS[d.getUTCMonth()]!.slice(0, 3)} ${two(d.getUTCDate())} ${String(d.getUTCFullYear()).padStart(4, '0')}`;
const clockText = (vm: Vm, time: number) => {
  const d = toLocal(vm, time);
  return `${two(d.getUTCHours())}:${two(d.getUTCMinutes())}:${two(d.getUTCSeconds())} ${zoneText(localZone(vm), time)}`;
};
const dateText = (vm: Vm, time: number): string =>
  Number.isNaN(time) ? 'Invalid Date' : `${dayText(toLocal(vm, time))} ${clockText(vm, time)}`;

const text =
  (make: (vm: Vm, time: number) => string): Run =>
  (vm, self) =>
    Number.isNaN(timeOf(self)) ? 'Invalid Date' : make(vm, timeOf(self));
const utcText = text((_vm, time) => new Date(time).toUTCString());

/** A date whose UTC fields show the local time. */
const toLocal = (vm: Vm, time: number) => new Date(time + offsetAt(localZone(vm), time));
const fromLocal = (vm: Vm, local: number) =>
  Number.isNaN(local) ? NaN : local - zoneOfLocal(localZone(vm).rule, local * 1000).seconds * 1000;
const parse = (vm: Vm, given: string) => parseDate(given, (local) => fromLocal(vm, local));

/** The host's `getUTCX` for both `getX` and `getUTCX`. */
const PARTS = ['FullYear', 'Month', 'Date', 'Day', 'Hours', 'Minutes', 'Seconds', 'Milliseconds'];
type Getter = (this: Date) => number;
type Setter = (this: Date, ...numbers: number[]) => number;
const hostMethod = (name: string) =>
  (Date.prototype as unknown as Record<string, Getter & Setter>)[name]!;

const getters: Record<string, Run> = {};
const setters: Record<string, Run> = {};
for (const part of PARTS) {
  const getter = hostMethod(`getUTC${part}`);
  getters[`get${part}/0`] = (vm, self) => getter.call(toLocal(vm, timeOf(self)));
  getters[`getUTC${part}/0`] = (_vm, self) => getter.call(dateOf(self));
  if (part === 'Day') continue;
  const set = (isLocal: boolean): Run =>
    function* (vm, self, args) {
      const d = isLocal ? toLocal(vm, timeOf(self)) : dateOf(self);
      const numbers: number[] = [];
      for (const arg of args) numbers.push(yield* numberOf(vm, arg));
      const [year, month] = part === 'FullYear' ? numbers : part === 'Month' ? [0, ...numbers] : [];
      if (isOutOfRange(year, month)) return ((self as JsDate).time = NaN);
      const time = hostMethod(`setUTC${part}`).apply(d, numbers);
      return ((self as JsDate).time = isLocal ? fromLocal(vm, time) : time);
    };
  setters[`set${part}/1`] = set(true);
  setters[`setUTC${part}/1`] = set(false);
}

const METHODS = natives(
  {
    ...getters,
    'getTime/0': (_vm, self) => timeOf(self),
    'valueOf/0': (_vm, self) => timeOf(self),
    'getTimezoneOffset/0': (vm, self) =>
      (timeOf(self) - toLocal(vm, timeOf(self)).getTime()) / 60_000,
    'toISOString/0': (_vm, self) => {
      if (!(Math.abs(timeOf(self)) <= TIME_MAX)) fail('RangeError', 'Invalid time value');
      return dateOf(self).toISOString();
    },
    'toJSON/1': (_vm, self) => (Number.isNaN(timeOf(self)) ? null : dateOf(self).toISOString()),
    'toString/0': (vm, self) => dateText(vm, timeOf(self)),
    'toDateString/0': text((vm, time) => dayText(toLocal(vm, time))),
    'toTimeString/0': text(clockText),
    'toUTCString/0': utcText,
    'toGMTString/0': utcText,
  },
  {
    ...setters,
    *'setTime/1'(vm, self, [v]) {
      timeOf(self);
      const time = yield* numberOf(vm, v);
      return ((self as JsDate).time = Math.abs(time) <= TIME_MAX ? Math.trunc(time) : NaN);
    },
    *'@@toPrimitive/1'(vm, self, [hint]) {
      if (hint === 'number') return timeOf(self);
      return dateText(vm, timeOf(self));
    },
  },
);

function* now(): Sys<number> {
  return Math.floor((yield* sys.clock()).unixUs / 1000);
}

function* utc(vm: Vm, args: readonly Value[]): Sys<number> {
  const numbers: number[] = [];
  for (const arg of args.slice(0, 7)) numbers.push(yield* numberOf(vm, arg));
  const [year = NaN, month = 0, ...rest] = numbers;
  return isOutOfRange(year, month) ? NaN : Date.UTC(year, month, ...rest);
}

const STATICS = natives(
  {},
  {
    'now/0': () => now(),
    'UTC/7': (vm, _self, args) => utc(vm, args),
    *'parse/1'(vm, _self, [v]) {
      return parse(vm, String(yield* toPrimitive(vm, v, 'string')));
    },
  },
);

function* makeDate(vm: Vm, _self: Value, args: readonly Value[], newTarget?: JsObject): Sys<Value> {
  if (!newTarget) return dateText(vm, yield* now());
  const proto = protoFor(vm, newTarget, 'Date');
  if (args.length === 0) return new JsDate(proto, yield* now());
  if (args.length > 1) return new JsDate(proto, fromLocal(vm, yield* utc(vm, args)));
  const [v] = args;
  if (v instanceof JsDate) return new JsDate(proto, v.time);
  const found = yield* toPrimitive(vm, v);
  const time = typeof found === 'string' ? parse(vm, found) : yield* numberOf(vm, found);
  return new JsDate(proto, Math.abs(time) <= TIME_MAX ? Math.trunc(time) : NaN);
}

export function installDates(vm: Vm): void {
  install(vm, type(vm, native('Date', 7, makeDate, true, true)), STATICS);
  install(vm, vm.realm.protos['Date']!, METHODS);
}
