/** Places on the globe, kept as sorted sets: the score is the place in 52 bits. */
import { arcTangent, cosine, sine, squareRoot, wordTable } from '../../../lib/base/index.ts';
import { NOT_FLOAT, NO_LIST, SYNTAX, failure, floatOf, wholeOf, type Reply } from './replies.ts';
import { add, scoresOf, sorted } from './sorted-sets.ts';
import type { Table, Work } from './work.ts';

/** What Redis takes for the radius of the earth, in metres. */
const RADIUS = 6_372_797.560856;
const STEPS = 26;
const LATITUDE = 85.05112878;

type Place = readonly [longitude: number, latitude: number];

/** Both halves with their bits in turn, the longitude's first. */
function encoded([longitude, latitude]: Place, limit = LATITUDE): number {
  const cell = (value: number, low: number, high: number) =>
    Math.floor(((value - low) / (high - low)) * 2 ** STEPS);
  const x = cell(longitude, -180, 180);
  const y = cell(latitude, -limit, limit);
  let bits = 0;
  for (let i = STEPS - 1; i >= 0; i--)
    bits = bits * 4 + (Math.floor(x / 2 ** i) % 2) * 2 + (Math.floor(y / 2 ** i) % 2);
  return bits;
}

function decoded(bits: number): Place {
  let x = 0;
  let y = 0;
  let rest = bits;
  for (let i = 0; i < STEPS; i++) {
    y += (rest % 2) * 2 ** i;
    rest = Math.floor(rest / 2);
    x += (rest % 2) * 2 ** i;
    rest = Math.floor(rest / 2);
  }
  const border = (cell: number, low: number, high: number) =>
    low + (cell / 2 ** STEPS) * (high - low);
  const middle = (cell: number, low: number, high: number) =>
    (border(cell, low, high) + border(cell + 1, low, high)) / 2;
  return [middle(x, -180, 180), middle(y, -LATITUDE, LATITUDE)];
}

const rad = (degrees: number) => (degrees * Math.PI) / 180;

function distance([a, b]: Place, [c, d]: Place): number {
  const u = sine((rad(d) - rad(b)) / 2);
  const v = sine((rad(c) - rad(a)) / 2);
  const part = squareRoot(u * u + cosine(rad(b)) * cosine(rad(d)) * v * v);
  return 2 * RADIUS * arcTangent(part, squareRoot(Math.max(0, 1 - part * part)));
}

const UNITS: Readonly<Record<string, number>> = wordTable({
  m: 1,
  km: 1000,
  mi: 1609.34,
  ft: 0.3048,
});
const BAD_UNIT = failure('ERR unsupported unit provided. please use M, KM, FT, MI');
const unitOf = (text = 'm') => UNITS[text.toLowerCase()];

const placeOf = (work: Work, key: string, member: string): Place | undefined => {
  const score = scoresOf(work, key).get(member);
  return score === undefined ? undefined : decoded(score);
};
const digits = (value: number) => value.toFixed(17).replace(/0+$/, '').replace(/\.$/, '');

function addPlaces(work: Work, [key = '', ...given]: readonly string[]): Reply {
  const rest = [...given];
  const options: string[] = [];
  while (/^(nx|xx|ch)$/i.test(rest[0] ?? '')) options.push(rest.shift()!);
  if (rest.length % 3 !== 0 || rest.length === 0) return SYNTAX;
  const pairs: string[] = [];
  for (let i = 0; i < rest.length; i += 3) {
    const longitude = floatOf(rest[i]);
    const latitude = floatOf(rest[i + 1]);
    if (longitude === undefined || latitude === undefined) return NOT_FLOAT;
    if (Math.abs(longitude) > 180 || Math.abs(latitude) > LATITUDE)
      return failure(
        `ERR invalid longitude,latitude pair ${longitude.toFixed(6)},${latitude.toFixed(6)}`,
      );
    pairs.push(String(encoded([longitude, latitude])), rest[i + 2]!);
  }
  return add(work, [key, ...options, ...pairs]);
}

const LETTERS = '0123456789bcdefghjkmnpqrstuvwxyz';

/** The usual hash, whose latitude goes to the poles. */
function hashText(place: Place): string {
  const bits = BigInt(encoded(place, 90));
  const letters = Array.from(
    { length: 10 },
    (_, i) => LETTERS[Number((bits >> BigInt(52 - (i + 1) * 5)) & 31n)]!,
  );
  return `${letters.join('')}0`;
}

interface Search {
  readonly from: Place;
  readonly isIn: (place: Place, metres: number) => boolean;
  readonly unit: number;
}

/** Members around a place, with what the options ask for. */
function found(
  work: Work,
  key: string,
  { from, isIn, unit }: Search,
  options: readonly string[],
): Reply {
  const words = options.map((option) => option.toUpperCase());
  const at = words.indexOf('COUNT');
  const count = at < 0 ? Infinity : wholeOf(options[at + 1]);
  if (count === undefined || count <= 0) return failure('ERR COUNT must be > 0');
  const all = sorted(scoresOf(work, key)).flatMap(([member, score]) => {
    const place = decoded(score);
    const metres = distance(from, place);
    return isIn(place, metres) ? [{ member, score, place, metres }] : [];
  });
  const isDown = words.includes('DESC');
  const isSorted = isDown || words.includes('ASC') || at >= 0;
  const ordered = isSorted
    ? all.sort((a, b) => (isDown ? b.metres - a.metres : a.metres - b.metres))
    : all;
  const has = (word: string) => words.includes(word);
  const isPlain = !['WITHDIST', 'WITHCOORD', 'WITHHASH'].some(has);
  return ordered.slice(0, count).map(({ member, score, place, metres }): Reply => {
    if (isPlain) return member;
    return [
      member,
      ...(has('WITHDIST') ? [(metres / unit).toFixed(4)] : []),
      ...(has('WITHHASH') ? [score] : []),
      ...(has('WITHCOORD') ? [place.map(digits)] : []),
    ];
  });
}

function search(work: Work, [key = '', ...args]: readonly string[]): Reply {
  const [from, ...first] = args;
  let center: Place | undefined;
  let rest = first;
  if (/^frommember$/i.test(from ?? '')) {
    center = placeOf(work, key, first[0] ?? '');
    if (!center) return failure('ERR could not decode requested zset member');
    rest = first.slice(1);
  } else if (/^fromlonlat$/i.test(from ?? '')) {
    center = [Number(first[0]), Number(first[1])];
    rest = first.slice(2);
  } else return SYNTAX;
  const isCircle = /^byradius$/i.test(rest[0] ?? '');
  if (!isCircle && !/^bybox$/i.test(rest[0] ?? '')) return SYNTAX;
  const unit = unitOf(rest[isCircle ? 2 : 3]);
  if (unit === undefined) return BAD_UNIT;
  const width = Number(rest[1]) * unit;
  const height = Number(rest[2]) * unit;
  const own = center;
  const isIn = isCircle
    ? (_: Place, metres: number) => metres <= width
    : ([x, y]: Place) =>
        distance([own[0], y], [x, y]) <= width / 2 && distance([x, own[1]], [x, y]) <= height / 2;
  return found(work, key, { from: own, isIn, unit }, rest.slice(isCircle ? 3 : 4));
}

export const GEO: Table = [
  ['GEOADD', -5, addPlaces],
  [
    'GEOPOS',
    -2,
    (work, [key = '', ...members]) =>
      members.map((member) => placeOf(work, key, member)?.map(digits) ?? NO_LIST),
  ],
  [
    'GEODIST',
    -4,
    (work, [key = '', a = '', b = '', name]) => {
      const unit = unitOf(name);
      if (unit === undefined) return BAD_UNIT;
      const x = placeOf(work, key, a);
      const y = placeOf(work, key, b);
      return x && y ? (distance(x, y) / unit).toFixed(4) : null;
    },
  ],
  [
    'GEOHASH',
    -2,
    (work, [key = '', ...members]) =>
      members.map((member) => {
        const place = placeOf(work, key, member);
        return place ? hashText(place) : null;
      }),
  ],
  [
    'GEORADIUS',
    -6,
    (work, [key = '', x, y, radius, name, ...options]) => {
      const unit = unitOf(name);
      if (unit === undefined) return BAD_UNIT;
      const limit = Number(radius) * unit;
      const isIn = (_: Place, metres: number) => metres <= limit;
      return found(work, key, { from: [Number(x), Number(y)], isIn, unit }, options);
    },
  ],
  ['GEOSEARCH', -7, search],
];
