/** Functions of bake files (docker/buildx `bake/hclparser/stdlib.go`, zclconf/go-cty `stdlib`). */
import { sha1 } from '@noble/hashes/legacy.js';
import { md5 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import {
  decodeGoJson,
  decodeUtf8,
  encodeUtf8,
  fromBase64,
  power,
  toBase64,
  toHex,
  wordTable,
} from '../../../../lib/base/index.ts';
import { baseOf, compareText, dirOf, sprintf } from '../../../../lib/go-compat/index.ts';
import type { HclValue } from './syntax.ts';
import { asBoolean, asNumber, asText, fromJson, isEqual, isList, isMap, toJson } from './values.ts';

/** An error raised by an HCL function, carrying that function's message. */
export class FunctionFault extends Error {}

type Args = readonly HclValue[];
type HclFunction = (...args: HclValue[]) => HclValue;

/**
 * Maximum string length, well above any name or script. Without it, a file could double a string until memory
 * runs out.
 */
export const LENGTH_MAX = 1 << 20;
const withinLimit = (length: number) => {
  if (length > LENGTH_MAX)
    throw new FunctionFault(`the result is longer than ${LENGTH_MAX} characters`);
};

const needed = <T>(value: T | undefined, type: string): T => {
  if (value === undefined) throw new FunctionFault(`${type} required`);
  return value;
};
const text = (value: HclValue = null) => needed(asText(value), 'string');
const number = (value: HclValue = null) => needed(asNumber(value), 'number');
const flag = (value: HclValue = null) => needed(asBoolean(value), 'bool');
const list = (value: HclValue = null): Args => needed(isList(value) ? value : undefined, 'list');
const map = (value: HclValue = null) => needed(isMap(value) ? value : undefined, 'object');
const texts = (value: HclValue) => list(value).map(text);

const ofText =
  (make: (value: string) => HclValue): HclFunction =>
  (value) =>
    make(text(value));
const ofNumbers =
  (make: (one: number, other: number) => HclValue): HclFunction =>
  (one, other) =>
    make(number(one), number(other));
const digest =
  (hash: (bytes: Uint8Array) => Uint8Array): HclFunction =>
  (value) =>
    toHex(hash(encodeUtf8(text(value))));

const distinct = (items: Args) =>
  items.filter((item, at) => items.findIndex((each) => isEqual(each, item)) === at);
const flatten = (items: Args, depth = 0): Args =>
  items.flatMap((item) => (isList(item) && depth < 100 ? flatten(item, depth + 1) : [item]));
const trimmed = (value: string, letters: string, ends: 'both' | 'left' | 'right') => {
  let from = 0;
  let to = value.length;
  while (ends !== 'right' && from < to && letters.includes(value[from]!)) from++;
  while (ends !== 'left' && to > from && letters.includes(value[to - 1]!)) to--;
  return value.slice(from, to);
};

export const FUNCTIONS: Readonly<Record<string, HclFunction>> = wordTable({
  absolute: (value) => Math.abs(number(value)),
  add: ofNumbers((one, other) => one + other),
  and: (one, other) => flag(one) && flag(other),
  base64decode: ofText((value) => decodeUtf8(needed(fromBase64(value), 'base64 data'))),
  base64encode: ofText((value) => toBase64(encodeUtf8(value))),
  basename: ofText(baseOf),
  ceil: (value) => Math.ceil(number(value)),
  chomp: ofText((value) => value.replace(/(\r?\n)+$/, '')),
  coalesce: (...values) => {
    const found = values.find((value) => value !== null);
    if (found === undefined) throw new FunctionFault('no non-null arguments');
    return found;
  },
  compact: (value) => texts(value!).filter((item) => item !== ''),
  concat: (...lists) => lists.flatMap(list),
  contains: (items, wanted) => list(items).some((item) => isEqual(item, wanted!)),
  dirname: ofText(dirOf),
  distinct: (value) => distinct(list(value)),
  divide: ofNumbers((one, other) => {
    if (other === 0) throw new FunctionFault('divide by zero');
    return one / other;
  }),
  element: (items, at) => {
    const all = list(items);
    if (all.length === 0) throw new FunctionFault('cannot use element function with an empty list');
    return all[number(at) % all.length]!;
  },
  equal: (one, other) => isEqual(one!, other!),
  flatten: (value) => flatten(list(value)),
  floor: (value) => Math.floor(number(value)),
  format: (form, ...values) => {
    const shown = values.map((value) => (isList(value) || isMap(value) ? toJson(value) : value));
    withinLimit(
      shown.reduce<number>((sum, value) => sum + String(value).length, text(form).length),
    );
    return sprintf(text(form), shown);
  },
  greaterthan: ofNumbers((one, other) => one > other),
  greaterthanorequalto: ofNumbers((one, other) => one >= other),
  hasindex: (of, key) =>
    isMap(of!) ? of.has(text(key)) : number(key) >= 0 && number(key) < list(of).length,
  indexof: (items, wanted) => {
    const at = list(items).findIndex((item) => isEqual(item, wanted!));
    if (at < 0) throw new FunctionFault('item not found');
    return at;
  },
  int: (value) => Math.trunc(number(value)),
  join: (separator, ...lists) => {
    const items = lists.flatMap(texts);
    withinLimit(items.reduce((sum, item) => sum + item.length + text(separator).length, 0));
    return items.join(text(separator));
  },
  jsondecode: ofText((value) => fromJson(needed(decodeGoJson(value), 'valid JSON'))),
  jsonencode: (value) => toJson(value!),
  keys: (value) => [...map(value).keys()].toSorted(compareText),
  length: (value) => (isMap(value!) ? value.size : list(value).length),
  lessthan: ofNumbers((one, other) => one < other),
  lessthanorequalto: ofNumbers((one, other) => one <= other),
  lookup: (of, key, preset = null) => map(of).get(text(key)) ?? preset,
  lower: ofText((value) => value.toLowerCase()),
  max: (...values) => Math.max(...values.map(number)),
  md5: digest(md5),
  merge: (...maps) => new Map(maps.flatMap((each) => [...map(each)])),
  min: (...values) => Math.min(...values.map(number)),
  modulo: ofNumbers((one, other) => one % other),
  multiply: ofNumbers((one, other) => one * other),
  negate: (value) => -number(value),
  not: (value) => !flag(value),
  notequal: (one, other) => !isEqual(one!, other!),
  or: (one, other) => flag(one) || flag(other),
  pow: ofNumbers((one, other) => power(one, other)),
  range: (...values) => {
    const [from, to] =
      values.length > 1 ? [number(values[0]), number(values[1])] : [0, number(values[0])];
    const step = values.length > 2 ? number(values[2]) : to < from ? -1 : 1;
    const count = step === 0 ? 0 : Math.max(0, Math.ceil((to - from) / step));
    if (count > 1024)
      throw new FunctionFault(
        'more than 1024 values were generated; either decrease the difference between start and end or use a smaller step',
      );
    return Array.from({ length: count }, (_none, at) => from + at * step);
  },
  replace: (value, old, own) => {
    const parts = text(value).split(text(old));
    withinLimit(text(value).length + parts.length * text(own).length);
    return parts.join(text(own));
  },
  reverse: ofText((value) => [...value].toReversed().join('')),
  reverselist: (value) => list(value).toReversed(),
  sanitize: ofText((value) => value.replaceAll(/[^\w-]/g, '_')),
  sha1: digest(sha1),
  sha256: digest(sha256),
  sha512: digest(sha512),
  slice: (items, from, to) => list(items).slice(number(from), number(to)),
  sort: (value) => texts(value!).toSorted(compareText),
  split: (separator, value) => text(value).split(text(separator)),
  strlen: ofText((value) => [...value].length),
  substr: (value, from, count) => {
    const letters = [...text(value)];
    const start = number(from) < 0 ? letters.length + number(from) : number(from);
    return letters.slice(start, number(count) < 0 ? undefined : start + number(count)).join('');
  },
  subtract: ofNumbers((one, other) => one - other),
  title: ofText((value) =>
    value.replaceAll(/(^|[^\p{L}\p{N}_'])(\p{Ll})/gu, (all) => all.toUpperCase()),
  ),
  trim: (value, letters) => trimmed(text(value), text(letters), 'both'),
  trimprefix: (value, start) =>
    text(value).startsWith(text(start)) ? text(value).slice(text(start).length) : text(value),
  trimspace: ofText((value) => value.trim()),
  trimsuffix: (value, end) =>
    text(end) !== '' && text(value).endsWith(text(end))
      ? text(value).slice(0, -text(end).length)
      : text(value),
  upper: ofText((value) => value.toUpperCase()),
  urlencode: ofText((value) => encodeURIComponent(value).replaceAll('%20', '+')),
  values: (value) =>
    [...map(value)].toSorted(([one], [other]) => compareText(one, other)).map(([, item]) => item),
  zipmap: (keys, values) => new Map(texts(keys!).map((key, at) => [key, list(values)[at]!])),
});

/** buildx functions that are not simulated. */
export const NOT_SIMULATED: readonly string[] = [
  'bcrypt',
  'byteslen',
  'bytesslice',
  'can',
  'chunklist',
  'cidrhost',
  'cidrnetmask',
  'cidrsubnet',
  'cidrsubnets',
  'coalescelist',
  'convert',
  'csvdecode',
  'formatdate',
  'formatlist',
  'indent',
  'index',
  'log',
  'parseint',
  'regex',
  'regex_replace',
  'regexall',
  'rsadecrypt',
  'sethaselement',
  'setintersection',
  'setproduct',
  'setsubtract',
  'setsymmetricdifference',
  'setunion',
  'signum',
  'timeadd',
  'try',
  'uuidv4',
  'uuidv5',
];
