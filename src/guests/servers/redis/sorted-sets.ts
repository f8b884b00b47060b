/** Sorted sets: members with scores, of equal score in the order of their bytes. */
import { compareText } from '../../../lib/go-compat/index.ts';
import { Dict } from './dict.ts';
import { drawn } from './hashes.ts';
import { scanned } from './keys.ts';
import { waiting } from './lists.ts';
import {
  NOT_FLOAT,
  NOT_INTEGER,
  NO_LIST,
  SYNTAX,
  failure,
  floatOf,
  shownFloat,
  wholeOf,
  type Failure,
  type Reply,
} from './replies.ts';
import type { Run, Table, Work } from './work.ts';

export type Scores = Dict<number>;
export type Member = readonly [member: string, score: number];

const EMPTY = Dict.ordered<number>();
const BAD_BORDER = failure('ERR min or max is not a float');
const BAD_TEXT = failure('ERR min or max not valid string range item');

export const scoresOf = (work: Work, key: string): Scores => work.value(key, 'zset') ?? EMPTY;

/** Scores are never changed in place: their order is worked out once. */
const orders = new WeakMap<Scores, readonly Member[]>();

export function sorted(scores: Scores): readonly Member[] {
  let found = orders.get(scores);
  if (!found) {
    found = scores.entries().sort(([a, x], [b, y]) => (x === y ? compareText(a, b) : x - y));
    orders.set(scores, found);
  }
  return found;
}

export function add(work: Work, [key = '', ...given]: readonly string[]): Reply {
  const rest = [...given];
  const options = new Set<string>();
  while (/^(nx|xx|gt|lt|ch|incr)$/i.test(rest[0] ?? '')) options.add(rest.shift()!.toUpperCase());
  if (rest.length === 0 || rest.length % 2 === 1) return SYNTAX;
  const [isNew, isOld, isUp, isDown] = ['NX', 'XX', 'GT', 'LT'].map((word) => options.has(word));
  if (isNew && isOld) return failure('ERR XX and NX options at the same time are not compatible');
  if (Number(isNew) + Number(isUp) + Number(isDown) > 1)
    return failure('ERR GT, LT, and/or NX options at the same time are not compatible');
  const isSum = options.has('INCR');
  if (isSum && rest.length > 2)
    return failure('ERR INCR option supports a single increment-element pair');
  const numbers = rest.filter((_, i) => i % 2 === 0).map(floatOf);
  if (numbers.includes(undefined)) return NOT_FLOAT;
  let scores = scoresOf(work, key);
  let added = 0;
  let changed = 0;
  let last: string | null = null;
  for (const [i, number] of numbers.entries()) {
    const member = rest[i * 2 + 1]!;
    const old = scores.get(member);
    const score = isSum ? number! + (old ?? 0) : number!;
    if (Number.isNaN(score)) return failure('ERR resulting score is not a number (NaN)');
    const isOut =
      (isNew && old !== undefined) ||
      (isOld && old === undefined) ||
      (isUp && old !== undefined && score <= old) ||
      (isDown && old !== undefined && score >= old);
    if (isOut) continue;
    last = shownFloat(score);
    if (old === undefined) added++;
    else if (old !== score) changed++;
    scores = scores.with(member, score);
  }
  work.put(key, 'zset', scores);
  return isSum ? last : options.has('CH') ? added + changed : added;
}

/** `(5` leaves 5 out. */
function border(text: string): { readonly score: number; readonly isOpen: boolean } | undefined {
  const isOpen = text.startsWith('(');
  const score = floatOf(isOpen ? text.slice(1) : text);
  return score === undefined ? undefined : { score, isOpen };
}

type Found = readonly Member[] | Failure;
type By = (members: readonly Member[], from: string, to: string) => Found;

const byScore: By = (members, from, to) => {
  const low = border(from);
  const high = border(to);
  if (!low || !high) return BAD_BORDER;
  return members.filter(
    ([, score]) =>
      (low.isOpen ? score > low.score : score >= low.score) &&
      (high.isOpen ? score < high.score : score <= high.score),
  );
};

/** `[a`, `(a`, `-` and `+` */
const byText: By = (members, from, to) => {
  if (![from, to].every((text) => /^([[(]|[-+]$)/.test(text))) return BAD_TEXT;
  const above = (member: string) =>
    from === '-' ||
    (from !== '+' && (from[0] === '[' ? member >= from.slice(1) : member > from.slice(1)));
  const below = (member: string) =>
    to === '+' || (to !== '-' && (to[0] === '[' ? member <= to.slice(1) : member < to.slice(1)));
  return members.filter(([member]) => above(member) && below(member));
};

const byRank: By = (members, from, to) => {
  const first = wholeOf(from);
  const last = wholeOf(to);
  if (first === undefined || last === undefined) return NOT_INTEGER;
  const at = (index: number) => (index < 0 ? members.length + index : index);
  return members.slice(Math.max(0, at(first)), Math.max(0, at(last) + 1));
};

export const listed = (members: readonly Member[], withScores: boolean): string[] =>
  members.flatMap(([member, score]) => (withScores ? [member, shownFloat(score)] : [member]));

interface Range {
  readonly by: By;
  readonly isReverse: boolean;
}

/** The members of a range, and whether their scores are asked for. */
function ranged(
  scores: Scores,
  [from = '', to = '', ...given]: readonly string[],
  preset?: Range,
): { readonly members: readonly Member[]; readonly withScores: boolean } | Failure {
  let { by, isReverse } = preset ?? { by: byRank, isReverse: false };
  let withScores = false;
  let limit: readonly [number, number] | undefined;
  const options = [...given];
  for (let option = options.shift(); option !== undefined; option = options.shift()) {
    const word = option.toUpperCase();
    if (word === 'WITHSCORES' && by !== byText) withScores = true;
    else if (word === 'REV' && !preset) isReverse = true;
    else if (word === 'BYSCORE' && !preset) by = byScore;
    else if (word === 'BYLEX' && !preset) by = byText;
    else if (word === 'LIMIT' && options.length > 1) {
      const first = wholeOf(options.shift());
      const count = wholeOf(options.shift());
      if (first === undefined || count === undefined) return NOT_INTEGER;
      limit = [first, count];
    } else return SYNTAX;
  }
  if (limit && by === byRank)
    return failure(
      'ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX',
    );
  const all = sorted(scores);
  const members = isReverse && by === byRank ? all.toReversed() : all;
  const isTurned = isReverse && by !== byRank;
  const found = isTurned ? by(members, to, from) : by(members, from, to);
  if ('error' in found) return found;
  const inOrder = isTurned ? found.toReversed() : found;
  const [first, count] = limit ?? [0, -1];
  if (first < 0) return { members: [], withScores };
  return { members: inOrder.slice(first, count < 0 ? undefined : first + count), withScores };
}

const range =
  (preset?: Range): Run =>
  (work, [key = '', ...args]) => {
    const found = ranged(scoresOf(work, key), args, preset);
    return 'error' in found ? found : listed(found.members, found.withScores);
  };

const rank =
  (isReverse: boolean): Run =>
  (work, [key = '', member = '', more]) => {
    const members = sorted(scoresOf(work, key));
    const at = members.findIndex(([own]) => own === member);
    if (more !== undefined && !/^withscore$/i.test(more)) return SYNTAX;
    if (at < 0) return more === undefined ? null : NO_LIST;
    const place = isReverse ? members.length - 1 - at : at;
    return more === undefined ? place : [place, shownFloat(members[at]![1])];
  };

function without(work: Work, key: string, gone: readonly Member[]): void {
  let scores = scoresOf(work, key);
  for (const [member] of gone) scores = scores.without(member);
  if (gone.length > 0) work.put(key, 'zset', scores);
}

const removeRange =
  (by: By): Run =>
  (work, [key = '', from = '', to = '']) => {
    const found = by(sorted(scoresOf(work, key)), from, to);
    if ('error' in found) return found;
    without(work, key, found);
    return found.length;
  };

const counted =
  (by: By): Run =>
  (work, [key = '', from = '', to = '']) => {
    const found = by(sorted(scoresOf(work, key)), from, to);
    return 'error' in found ? found : found.length;
  };

function taken(work: Work, key: string, isHighest: boolean, count: number): readonly Member[] {
  const members = sorted(scoresOf(work, key));
  const found = (isHighest ? members.toReversed() : members).slice(0, count);
  without(work, key, found);
  return found;
}

const pop =
  (isHighest: boolean): Run =>
  (work, [key = '', many = '1']) => {
    const count = wholeOf(many);
    if (count === undefined || count < 0)
      return failure('ERR value is out of range, must be positive');
    return listed(taken(work, key, isHighest, count), true);
  };

const blockingPop =
  (isHighest: boolean): Run =>
  (work, args) => {
    for (const key of args.slice(0, -1))
      if (scoresOf(work, key).size > 0)
        return [key, ...listed(taken(work, key, isHighest, 1), true)];
    return waiting(args.at(-1), NO_LIST);
  };

/** `ZMPOP 2 a b MIN COUNT 3` */
function popFromFirst(work: Work, args: readonly string[]): Reply {
  const count = wholeOf(args[0]);
  if (count === undefined || count <= 0) return failure('ERR numkeys should be greater than 0');
  const [end = '', word, many] = args.slice(1 + count);
  if (!/^(min|max)$/i.test(end) || (word !== undefined && !/^count$/i.test(word))) return SYNTAX;
  const most = word === undefined ? 1 : wholeOf(many);
  if (most === undefined || most <= 0) return failure('ERR count should be greater than 0');
  for (const key of args.slice(1, 1 + count))
    if (scoresOf(work, key).size > 0) {
      const found = taken(work, key, /^max$/i.test(end), most);
      return [key, found.map(([member, score]) => [member, shownFloat(score)])];
    }
  return NO_LIST;
}

type Kind = 'union' | 'inter' | 'diff';

/** Several sets as one: `2 a b WEIGHTS 1 2 AGGREGATE MAX WITHSCORES` */
function combine(work: Work, kind: Kind, args: readonly string[], command: string) {
  const count = wholeOf(args[0]);
  if (count === undefined) return NOT_INTEGER;
  if (count < 1) return failure(`ERR at least 1 input key is needed for '${command}' command`);
  const keys = args.slice(1, 1 + count);
  if (keys.length < count) return SYNTAX;
  let weights = keys.map(() => 1);
  let sum = (a: number, b: number) => a + b;
  let withScores = false;
  let limit = 0;
  const options = args.slice(1 + count);
  for (let i = 0; i < options.length; i++) {
    const word = options[i]!.toUpperCase();
    if (word === 'WITHSCORES') withScores = true;
    else if (word === 'WEIGHTS' && kind !== 'diff') {
      const given = options.slice(i + 1, i + 1 + count).map(floatOf);
      if (given.length < count) return SYNTAX;
      if (given.includes(undefined)) return failure('ERR weight value is not a float');
      weights = given as number[];
      i += count;
    } else if (word === 'AGGREGATE' && kind !== 'diff') {
      const way = { SUM: sum, MIN: Math.min, MAX: Math.max }[(options[++i] ?? '').toUpperCase()];
      if (!way) return SYNTAX;
      sum = way;
    } else if (word === 'LIMIT') limit = wholeOf(options[++i]) ?? 0;
    else return SYNTAX;
  }
  const all = keys.map((key) => {
    const entry = work.entry(key);
    if (entry?.type !== 'set') return scoresOf(work, key);
    return Dict.ordered(entry.value.keys().map((member) => [member, 1] as const));
  });
  const [first, ...others] = all as [Scores, ...Scores[]];
  const found = new Map<string, number>();
  const members = kind === 'union' ? all.flatMap((own) => own.keys()) : first.keys();
  for (const member of members) {
    const isIn = kind !== 'inter' || others.every((other) => other.has(member));
    if (!isIn || (kind === 'diff' && others.some((other) => other.has(member)))) continue;
    const scores = all.flatMap((own, i) => {
      const score = own.get(member);
      return score === undefined ? [] : [score * weights[i]!];
    });
    found.set(member, kind === 'diff' ? scores[0]! : scores.reduce((a, b) => sum(a, b)));
  }
  return { scores: Dict.ordered([...found]), withScores, limit };
}

const shownCombination =
  (kind: Kind): Run =>
  (work, args) => {
    const found = combine(work, kind, args, `z${kind}`);
    return 'error' in found ? found : listed(sorted(found.scores), found.withScores);
  };

const storedCombination =
  (kind: Kind): Run =>
  (work, [target = '', ...args]) => {
    const found = combine(work, kind, args, `z${kind}store`);
    if ('error' in found) return found;
    work.remove(target);
    work.set(target, { type: 'zset', value: found.scores });
    return found.scores.size;
  };

function storeRange(work: Work, [target = '', key = '', ...args]: readonly string[]): Reply {
  const found = ranged(scoresOf(work, key), args);
  if ('error' in found) return found;
  work.remove(target);
  work.set(target, { type: 'zset', value: Dict.ordered(found.members) });
  return found.members.length;
}

export const SORTED_SETS: Table = [
  ['ZADD', -4, add],
  ['ZINCRBY', 4, (work, [key = '', by = '', member = '']) => add(work, [key, 'INCR', by, member])],
  ['ZCARD', 2, (work, [key = '']) => scoresOf(work, key).size],
  [
    'ZSCORE',
    3,
    (work, [key = '', member = '']) => {
      const score = scoresOf(work, key).get(member);
      return score === undefined ? null : shownFloat(score);
    },
  ],
  [
    'ZMSCORE',
    -3,
    (work, [key = '', ...members]) => {
      const scores = scoresOf(work, key);
      return members.map((member) => (scores.has(member) ? shownFloat(scores.get(member)!) : null));
    },
  ],
  ['ZRANK', -3, rank(false)],
  ['ZREVRANK', -3, rank(true)],
  ['ZRANGE', -4, range()],
  ['ZREVRANGE', -4, range({ by: byRank, isReverse: true })],
  ['ZRANGEBYSCORE', -4, range({ by: byScore, isReverse: false })],
  ['ZREVRANGEBYSCORE', -4, range({ by: byScore, isReverse: true })],
  ['ZRANGEBYLEX', -4, range({ by: byText, isReverse: false })],
  ['ZREVRANGEBYLEX', -4, range({ by: byText, isReverse: true })],
  ['ZRANGESTORE', -5, storeRange],
  ['ZCOUNT', 4, counted(byScore)],
  ['ZLEXCOUNT', 4, counted(byText)],
  [
    'ZREM',
    -3,
    (work, [key = '', ...members]) => {
      const before = scoresOf(work, key);
      let scores = before;
      for (const member of members) scores = scores.without(member);
      if (scores !== before) work.put(key, 'zset', scores);
      return before.size - scores.size;
    },
  ],
  ['ZREMRANGEBYRANK', 4, removeRange(byRank)],
  ['ZREMRANGEBYSCORE', 4, removeRange(byScore)],
  ['ZREMRANGEBYLEX', 4, removeRange(byText)],
  ['ZPOPMIN', -2, pop(false)],
  ['ZPOPMAX', -2, pop(true)],
  ['BZPOPMIN', -3, blockingPop(false)],
  ['BZPOPMAX', -3, blockingPop(true)],
  ['ZMPOP', -4, popFromFirst],
  ['ZUNION', -3, shownCombination('union')],
  ['ZINTER', -3, shownCombination('inter')],
  ['ZDIFF', -3, shownCombination('diff')],
  ['ZUNIONSTORE', -4, storedCombination('union')],
  ['ZINTERSTORE', -4, storedCombination('inter')],
  ['ZDIFFSTORE', -4, storedCombination('diff')],
  [
    'ZINTERCARD',
    -3,
    (work, args) => {
      const found = combine(work, 'inter', args, 'zintercard');
      if ('error' in found) return found;
      return found.limit > 0 ? Math.min(found.limit, found.scores.size) : found.scores.size;
    },
  ],
  [
    'ZSCAN',
    -3,
    (work, [key = '', ...args]) => {
      const all = sorted(scoresOf(work, key)).map(([member, score]) => [member, shownFloat(score)]);
      return scanned(args, all);
    },
  ],
  [
    'ZRANDMEMBER',
    -2,
    (work, [key = '', many, withScores]) => {
      const members = sorted(scoresOf(work, key));
      if (many === undefined) return members.length === 0 ? null : work.pick(members)[0];
      const count = wholeOf(many);
      if (count === undefined) return NOT_INTEGER;
      return listed(drawn(work, members, count), withScores !== undefined);
    },
  ],
];
