/** Slices, maps and texts (`runtime/slice.go`, `map.go`). */
import { bytesOf, checkLength } from './sizes.ts';
import { LONG_TEXT } from '../interpreter/pace.ts';
import { checkEntries, checkItems, checkText } from '../../lib/base/index.ts';
import type { Handler, Handlers } from './handler.ts';
import { copyInto, copyOf, keyOf, zeroOf } from './layout.ts';
import { runeAt, width } from './runes.ts';
import { isAggregate, type ArrayType, type MapType, type Slice, type Type } from './type.ts';
import { RuntimeError } from './values.ts';
import { Channel } from './goroutine.ts';
import type { Vm } from './vm.ts';
import { GoMap, GoSlice, NIL_SLICE, nilDereference, sliceOfBytes, type Entry } from './values.ts';

const LENGTH_MAX = 2 ** 47;

/** How many items there is room for after one too many was added (`growslice`). */
function roomFor(old: number, needed: number, bytes: number): number {
  let room = old;
  if (needed > 2 * old) room = needed;
  else if (old < 256) room = 2 * old;
  else while (room < needed) room += Math.floor((room + 768) / 4);
  return rounded(room * bytes, bytes);
}
/** Sizes in which memory is given out. */
const CLASSES = [
  8, 16, 24, 32, 48, 64, 80, 96, 112, 128, 144, 160, 176, 192, 208, 224, 240, 256, 288, 320, 352,
  384, 416, 448, 480, 512, 576, 640, 704, 768, 896, 1024, 1152, 1280, 1408, 1536, 1792, 2048, 2304,
  2688, 3072, 3200, 3456, 4096, 4864, 5120, 5376, 6144, 6528, 6784, 6912, 8192, 9472, 9728, 10240,
  10880, 12288, 13568, 14336, 16384, 18432, 19072, 20480, 21760, 24576, 27264, 28672, 32768,
];
const PAGE = 8192;
function rounded(bytes: number, each: number): number {
  const size = CLASSES.find((one) => one >= bytes) ?? Math.ceil(bytes / PAGE) * PAGE;
  return Math.floor(size / each);
}

export function append(slice: GoSlice, items: readonly unknown[], of: Type): GoSlice {
  const length = slice.length + items.length;
  const end = slice.from + slice.length;
  if (length <= slice.room) {
    const { list } = slice;
    for (let i = 0; i < items.length; i++) list[end + i] = items[i];
    return new GoSlice(list, slice.from, length, slice.room);
  }
  checkLength(length, of);
  const room = roomFor(slice.room, length, bytesOf(of));
  const old = slice.list.slice(slice.from, end);
  const list = isAggregate(of) ? old.map((each) => copyOf(of, each)) : old;
  for (let i = 0; i < items.length; i++) list.push(items[i]);
  return new GoSlice(list, 0, length, room);
}

/** Room behind the end is filled when somebody looks at it. */
function fill(slice: GoSlice, to: number, of: Type | undefined): void {
  const { list } = slice;
  checkItems(to, 1);
  while (list.length < to) list.push(of ? zeroOf(of) : 0);
}

const bounds = (text: string) => new RuntimeError(`slice bounds out of range ${text}`);

function ends(
  registers: readonly unknown[],
  at: number,
  length: number,
  room: number,
  what: 'length' | 'capacity',
): readonly [number, number, number] {
  const low = Math.max(registers[at] as number, -1);
  const given = registers[at + 1] as number;
  const last = registers[at + 2] as number;
  const from = (registers[at] as number) === -1 ? 0 : low;
  const to = given === -1 ? length : given;
  const max = last === -1 ? room : last;
  if (to < 0 || to > room) throw bounds(`[:${to}] with ${what} ${room}`);
  if (max < to || max > room) throw bounds(`[::${max}] with capacity ${room}`);
  if (from < 0 || from > to) throw bounds(`[${from}:${to}]`);
  return [from, to, max];
}

const mapOf = (value: unknown): GoMap => {
  if (value === null) throw new RuntimeError('assignment to entry in nil map', '');
  return value as GoMap;
};
const entryOf = (map: GoMap | null, key: unknown): Entry | undefined =>
  map?.entries.get(keyOf(map.type.key, key));

interface MapIterator {
  readonly map: GoMap | null;
  readonly keys: readonly unknown[];
  at: number;
}
/** Small maps begin somewhere and go round; larger ones are in no order at all. */
function shuffled(vm: Vm, keys: unknown[]): unknown[] {
  if (keys.length <= 8) {
    const from = keys.length > 0 ? vm.chance() % keys.length : 0;
    return [...keys.slice(from), ...keys.slice(0, from)];
  }
  for (let i = keys.length - 1; i > 0; i--) {
    const j = vm.chance() % (i + 1);
    [keys[i], keys[j]] = [keys[j], keys[i]];
  }
  return keys;
}

const makeSlice: Handler = (vm, { registers, code }, a, b, c, d) => {
  const length = registers[b] as number;
  const room = registers[c] as number;
  const of = code.data[d] as Type;
  if (!(length >= 0 && length < LENGTH_MAX)) throw new RuntimeError('makeslice: len out of range');
  if (!(room >= length && room < LENGTH_MAX)) throw new RuntimeError('makeslice: cap out of range');
  vm.pace.allocate(checkLength(length, of));
  const list = isAggregate(of)
    ? Array.from({ length }, () => zeroOf(of))
    : new Array<unknown>(length).fill(zeroOf(of));
  vm.pace.charge(length / 16);
  registers[a] = new GoSlice(list, 0, length, room);
  return undefined;
};

export const LISTS: Handlers = {
  STRUCT(_vm, { registers }, a, b, c) {
    registers[a] = registers.slice(b, b + c);
    return undefined;
  },
  LIST(_vm, { registers }, a, b, c) {
    registers[a] = new GoSlice(registers.slice(b, b + c), 0, c, c);
    return undefined;
  },
  ARRAYOF(vm, { registers, code }, a, b, c) {
    const of = code.data[b] as Type;
    vm.pace.allocate(checkLength(c, of));
    registers[a] = Array.from({ length: c }, () => zeroOf(of));
    return undefined;
  },
  SIZE(_vm, { registers }, a, b, c) {
    const of = registers[b] as string | unknown[] | GoMap | Channel | null;
    if (of === null) registers[a] = 0;
    else if (of instanceof GoMap) registers[a] = of.entries.size;
    else if (of instanceof Channel) registers[a] = c === 1 ? of.room : of.items.length;
    else registers[a] = of.length;
    return undefined;
  },
  CAP(_vm, { registers }, a, b) {
    registers[a] = (registers[b] as GoSlice).room;
    return undefined;
  },
  SLICE(_vm, { registers }, a, b, c) {
    const slice = registers[b] as GoSlice;
    const [from, to, max] = ends(registers, c, slice.length, slice.room, 'capacity');
    if (slice !== NIL_SLICE) {
      if (to > slice.length) fill(slice, slice.from + to, undefined);
      registers[a] = new GoSlice(slice.list, slice.from + from, to - from, max - from);
    } else registers[a] = slice;
    return undefined;
  },
  SLICEARRAY(_vm, { registers }, a, b, c) {
    const list = registers[b] as unknown[] | null;
    if (list === null) throw nilDereference();
    const { length } = list;
    const [from, to, max] =
      c < 0 ? [0, length, length] : ends(registers, c, length, length, 'length');
    registers[a] = new GoSlice(list, from, to - from, max - from);
    return undefined;
  },
  CONCAT({ pace }, { registers }, a, b, c) {
    const first = registers[b] as string;
    const second = registers[c] as string;
    if (checkText(first.length + second.length) >= LONG_TEXT)
      pace.join(first.length, second.length);
    registers[a] = first + second;
    return undefined;
  },
  SLICESTRING(_vm, { registers }, a, b, c) {
    const text = registers[b] as string;
    const [from, to] = ends(registers, c, text.length, text.length, 'length');
    registers[a] = text.slice(from, to);
    return undefined;
  },
  APPEND(vm, { registers, code }, a, b, c, d) {
    const [of, count] = code.data[d] as [Type, number];
    const slice = registers[b] as GoSlice;
    const end = slice.from + slice.length;
    const { list } = slice;
    if (count === 1 && slice.length < slice.room) {
      if (end === list.length) list.push(registers[c]);
      else list[end] = registers[c];
      registers[a] = new GoSlice(list, slice.from, slice.length + 1, slice.room);
      return undefined;
    }
    vm.pace.count((slice.length + count) / 8);
    registers[a] = append(slice, registers.slice(c, c + count), of);
    return undefined;
  },
  APPENDALL(vm, { registers, code }, a, b, c, d) {
    const of = code.data[d] as Type;
    const from = registers[c] as GoSlice | string;
    const more = typeof from === 'string' ? sliceOfBytes(from) : from;
    if (more.length === 0) {
      registers[a] = registers[b];
      return undefined;
    }
    const items = more.list.slice(more.from, more.from + more.length);
    vm.pace.allocate(checkLength(items.length, of));
    vm.pace.charge(items.length / 8);
    registers[a] = append(
      registers[b] as GoSlice,
      isAggregate(of) ? items.map((each) => copyOf(of, each)) : items,
      of,
    );
    return undefined;
  },
  COPYALL(_vm, { registers, code }, a, b, c, d) {
    const of = code.data[d] as Type;
    const to = registers[b] as GoSlice;
    const given = registers[c] as GoSlice | string;
    const from = typeof given === 'string' ? sliceOfBytes(given) : given;
    const count = Math.min(to.length, from.length);
    const items = from.list.slice(from.from, from.from + count);
    for (let i = 0; i < count; i++)
      if (isAggregate(of))
        copyInto(of, to.list[to.from + i] as unknown[], copyOf(of, items[i]) as unknown[]);
      else to.list[to.from + i] = items[i];
    registers[a] = count;
    return undefined;
  },
  MAKESLICE: makeSlice,
  MAKEMAP(_vm, { registers, code }, a, b) {
    registers[a] = new GoMap(code.data[b] as MapType);
    return undefined;
  },
  MAPGET(_vm, { registers, code }, a, b, c, d) {
    const found = entryOf(registers[b] as GoMap | null, registers[c]);
    registers[a] = found ? found[1] : zeroOf((code.data[d] as MapType).of);
    return undefined;
  },
  MAPGET2(_vm, { registers, code }, a, b, c, d) {
    const found = entryOf(registers[b] as GoMap | null, registers[c]);
    registers[a] = found ? found[1] : zeroOf((code.data[d] as MapType).of);
    registers[a + 1] = found !== undefined;
    return undefined;
  },
  MAPSET(vm, { registers }, a, b, c) {
    const map = mapOf(registers[a]);
    const key = keyOf(map.type.key, registers[b]);
    const entry = map.entries.get(key);
    if (entry) entry[1] = registers[c];
    else {
      map.entries.set(key, [registers[b], registers[c]]);
      checkEntries(map.entries.size, 48);
      vm.pace.count(1);
    }
    return undefined;
  },
  DELETE(_vm, { registers }, a, b) {
    const map = registers[a] as GoMap | null;
    map?.entries.delete(keyOf(map.type.key, registers[b]));
    return undefined;
  },
  CLEAR(_vm, { registers, code }, a, b) {
    const of = registers[a] as GoMap | GoSlice | null;
    if (of instanceof GoMap) of.entries.clear();
    else if (of) {
      const type = (code.data[b] as Slice | ArrayType).of;
      for (let i = 0; i < of.length; i++) of.list[of.from + i] = zeroOf(type);
    }
    return undefined;
  },
  MAPRANGE(vm, { registers }, a, b) {
    const map = registers[b] as GoMap | null;
    const keys = shuffled(vm, map ? [...map.entries.keys()] : []);
    registers[a] = { map, keys, at: 0 } satisfies MapIterator;
    return undefined;
  },
  MAPNEXT(_vm, frame, a, b, c) {
    const { registers } = frame;
    const iterator = registers[b] as MapIterator;
    while (iterator.at < iterator.keys.length) {
      const entry = iterator.map!.entries.get(iterator.keys[iterator.at++]);
      if (!entry) continue;
      [registers[a], registers[a + 1]] = entry;
      return undefined;
    }
    frame.pc = c;
    return undefined;
  },
  RUNENEXT(_vm, frame, a, b, c, d) {
    const { registers } = frame;
    const text = registers[b] as string;
    const at = registers[c] as number;
    if (at >= text.length) frame.pc = d;
    else {
      registers[a] = runeAt(text, at);
      registers[a + 1] = at + width;
    }
    return undefined;
  },
};
