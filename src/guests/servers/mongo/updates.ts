/** What an update makes of a document. */
import { wordTable } from '../../../lib/base/index.ts';
import { fits, matches } from './filters.ts';
import {
  MongoError,
  badValue,
  changed,
  compare,
  isPlainDoc,
  isSame,
  notSimulated,
  own,
  reached,
  stepsOf,
  typeName,
  type Doc,
  type Value,
  wordOf,
} from './values.ts';

type Given = Value | undefined;
const isList = (value: Given): value is readonly Value[] => Array.isArray(value);

const number = (name: string, old: Given, by: Value): number => {
  if (typeof by !== 'number')
    throw new MongoError(14, 'TypeMismatch', `Cannot ${name.slice(1)} with non-numeric argument`);
  if (old !== undefined && typeof old !== 'number')
    throw new MongoError(
      14,
      'TypeMismatch',
      `Cannot apply ${name} to a value of non-numeric type. It has the field of non-numeric type ${typeName(old)}`,
    );
  return by;
};

const list = (name: string, old: Given): readonly Value[] => {
  if (old === undefined) return [];
  if (isList(old)) return old;
  throw badValue(`The field must be an array but is of type ${typeName(old)} (${name})`);
};
const each = (by: Value): readonly Value[] =>
  isPlainDoc(by) && isList(by['$each']) ? by['$each'] : [by];

function pushed(old: readonly Value[], by: Value): readonly Value[] {
  const options = isPlainDoc(by) && isList(by['$each']) ? by : {};
  const at = typeof options['$position'] === 'number' ? options['$position'] : old.length;
  let next: readonly Value[] = [...old.slice(0, at), ...each(by), ...old.slice(at)];
  const sort = options['$sort'];
  if (typeof sort === 'number') next = next.toSorted((a, b) => compare(a, b) * sort);
  else if (isPlainDoc(sort)) next = next.toSorted(sorter(sort));
  const most = options['$slice'];
  if (typeof most !== 'number') return next;
  return most < 0 ? next.slice(most) : next.slice(0, most);
}

export const sorter = (by: Doc) => (a: Value, b: Value) => {
  for (const [name, way] of Object.entries(by)) {
    const steps = stepsOf(name);
    const order = compare(reached(a, steps)[0] ?? null, reached(b, steps)[0] ?? null);
    if (order !== 0) return order * Number(way);
  }
  return 0;
};

const CHANGES: Readonly<Record<string, (old: Given, by: Value, now: number) => Given>> = wordTable({
  $set: (_, by) => by,
  $unset: () => undefined,
  $inc: (old, by) => ((old as number) ?? 0) + number('$increment', old, by),
  $mul: (old, by) => ((old as number) ?? 0) * number('$multiply', old, by),
  $min: (old, by) => (old === undefined || compare(by, old) < 0 ? by : old),
  $max: (old, by) => (old === undefined || compare(by, old) > 0 ? by : old),
  $push: (old, by) => pushed(list('$push', old), by),
  $addToSet: (old, by) =>
    each(by).reduce<readonly Value[]>(
      (all, one) => (all.some((own) => isSame(own, one)) ? all : [...all, one]),
      list('$addToSet', old),
    ),
  $pop: (old, by) =>
    old === undefined
      ? old
      : by === -1
        ? list('$pop', old).slice(1)
        : list('$pop', old).slice(0, -1),
  $pull: (old, by) =>
    old === undefined
      ? old
      : list('$pull', old).filter((item) =>
          isPlainDoc(by) && !Object.keys(by)[0]?.startsWith('$') && isPlainDoc(item)
            ? !matches(item, by)
            : !fits([item], by),
        ),
  $pullAll: (old, by) =>
    old === undefined
      ? old
      : list('$pullAll', old).filter(
          (item) => !(by as readonly Value[]).some((one) => isSame(one, item)),
        ),
  $currentDate: (_, __, now) => ({ $date: now }),
});

/** `grades.$`: the first item that the filter means. */
function placed(doc: Doc, path: string, filter: Doc): string[] {
  const steps = stepsOf(path);
  const at = steps.indexOf('$');
  if (at < 0) return steps;
  const before = steps.slice(0, at).join('.');
  const items = reached(doc, steps.slice(0, at))[0];
  const wanted = Object.entries(filter).filter(
    ([name]) => name === before || name.startsWith(`${before}.`),
  );
  const found = isList(items)
    ? items.findIndex((item) =>
        wanted.every(([name, by]) => {
          const rest = name.slice(before.length + 1);
          const inner =
            isPlainDoc(by) && isPlainDoc(by['$elemMatch']) ? by['$elemMatch'] : undefined;
          if (inner) return matches(item, inner);
          return fits(rest === '' ? [item] : reached(item, stepsOf(rest)), by);
        }),
      )
    : -1;
  if (found < 0 || wanted.length === 0)
    throw badValue('The positional operator did not find the match needed from the query.');
  return steps.with(at, String(found));
}

export function updated(doc: Doc, update: Doc, filter: Doc, now: number, isNew = false): Doc {
  let next: Doc = doc;
  for (const [name, fields] of Object.entries(update)) {
    if (name === '$setOnInsert' && !isNew) continue;
    if (name === '$rename') {
      for (const [from, to] of Object.entries(fields as Doc)) {
        const [value] = reached(next, stepsOf(from));
        if (value === undefined) continue;
        next = changed(next, stepsOf(from), () => undefined) as Doc;
        next = changed(next, stepsOf(wordOf(to)), () => value) as Doc;
      }
      continue;
    }
    const change = Object.hasOwn(CHANGES, name === '$setOnInsert' ? '$set' : name)
      ? CHANGES[name === '$setOnInsert' ? '$set' : name]!
      : undefined;
    if (!change)
      throw new MongoError(
        9,
        'FailedToParse',
        `Unknown modifier: ${name}. Expected a valid update modifier or pipeline-style update specified as an array`,
      );
    for (const [path, by] of Object.entries(fields as Doc)) {
      if (path.includes('$[')) throw notSimulated('array filters in updates');
      const steps = placed(next, path, filter);
      const old = reached(next, steps)[0];
      if (change(old, by, now) === undefined && old === undefined) continue;
      next = changed(next, steps, (value) => change(value, by, now)) as Doc;
    }
  }
  if (!isSame(own(next, '_id'), own(doc, '_id')) && !isNew)
    throw new MongoError(
      66,
      'ImmutableField',
      "Performing an update on the path '_id' would modify the immutable field '_id'",
    );
  return next;
}
