/** Date (ECMA-262, 21.4) in a machine whose time zone is UTC and whose language is English. */
import { DAYS, MONTHS, parseDate } from '../../../lib/base';
import { sys, type Sys } from '../../../linux/kernel';
import { numberOf, toPrimitive } from '../conversions';
import { fail } from '../fault';
import { install, native, natives, protoFor, type } from '../realm';
import { JsDate, JsObject, type Run, type Value } from '../values';
import type { Vm } from '../vm';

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
const clockText = (d: Date) =>
  `${two(d.getUTCHours())}:${two(d.getUTCMinutes())}:${two(d.getUTCSeconds())} GMT+0000 (Coordinated Universal Time)`;
export const dateText = (time: number): string =>
  Number.isNaN(time) ? 'Invalid Date' : `${dayText(new Date(time))} ${clockText(new Date(time))}`;

const text =
  (make: (d: Date) => string): Run =>
  (_vm, self) => {
    const d = dateOf(self);
    return Number.isNaN(d.getTime()) ? 'Invalid Date' : make(d);
  };

/** The host's `getUTCX` for both `getX` and `getUTCX`. */
const PARTS = ['FullYear', 'Month', 'Date', 'Day', 'Hours', 'Minutes', 'Seconds', 'Milliseconds'];
type Getter = (this: Date) => number;
type Setter = (this: Date, ...numbers: number[]) => number;
const hostMethod = (name: string) =>
  (Date.prototype as unknown as Record<string, Getter & Setter>)[name]!;

const getters: Record<string, Run> = {};
const setters: Record<string, Run> = {};
for (const part of PARTS) {
  const get_: Run = (_vm, self) => hostMethod(`getUTC${part}`).call(dateOf(self));
  getters[`get${part}/0`] = get_;
  getters[`getUTC${part}/0`] = get_;
  if (part === 'Day') continue;
  const set: Run = function* (vm, self, args) {
    const d = dateOf(self);
    const numbers: number[] = [];
    for (const arg of args) numbers.push(yield* numberOf(vm, arg));
    const [year, month] = part === 'FullYear' ? numbers : part === 'Month' ? [0, ...numbers] : [];
    if (isOutOfRange(year, month)) return ((self as JsDate).time = NaN);
    return ((self as JsDate).time = hostMethod(`setUTC${part}`).apply(d, numbers));
  };
  setters[`set${part}/1`] = set;
  setters[`setUTC${part}/1`] = set;
}

const METHODS = natives(
  {
    ...getters,
    'getTime/0': (_vm, self) => timeOf(self),
    'valueOf/0': (_vm, self) => timeOf(self),
    'getTimezoneOffset/0': (_vm, self) => (Number.isNaN(timeOf(self)) ? NaN : 0),
    'toISOString/0': (_vm, self) => {
      if (!(Math.abs(timeOf(self)) <= TIME_MAX)) fail('RangeError', 'Invalid time value');
      return dateOf(self).toISOString();
    },
    'toJSON/1': (_vm, self) => (Number.isNaN(timeOf(self)) ? null : dateOf(self).toISOString()),
    'toString/0': (_vm, self) => dateText(timeOf(self)),
    'toDateString/0': text(dayText),
    'toTimeString/0': text(clockText),
    'toUTCString/0': text((d) => d.toUTCString()),
    'toGMTString/0': text((d) => d.toUTCString()),
  },
  {
    ...setters,
    *'setTime/1'(vm, self, [v]) {
      timeOf(self);
      const time = yield* numberOf(vm, v);
      return ((self as JsDate).time = Math.abs(time) <= TIME_MAX ? Math.trunc(time) : NaN);
    },
    *'@@toPrimitive/1'(_vm, self, [hint]) {
      if (hint === 'number') return timeOf(self);
      return dateText(timeOf(self));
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
      return parseDate(String(yield* toPrimitive(vm, v, 'string')));
    },
  },
);

function* makeDate(vm: Vm, _self: Value, args: readonly Value[], newTarget?: JsObject): Sys<Value> {
  if (!newTarget) return dateText(yield* now());
  const proto = protoFor(vm, newTarget, 'Date');
  if (args.length === 0) return new JsDate(proto, yield* now());
  if (args.length > 1) return new JsDate(proto, yield* utc(vm, args));
  const [v] = args;
  if (v instanceof JsDate) return new JsDate(proto, v.time);
  const found = yield* toPrimitive(vm, v);
  const time = typeof found === 'string' ? parseDate(found) : yield* numberOf(vm, found);
  return new JsDate(proto, Math.abs(time) <= TIME_MAX ? Math.trunc(time) : NaN);
}

export function installDates(vm: Vm): void {
  install(vm, type(vm, native('Date', 7, makeDate, true, true)), STATICS);
  install(vm, vm.realm.protos['Date']!, METHODS);
}
