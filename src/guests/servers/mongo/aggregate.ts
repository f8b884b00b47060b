/** The stages of an aggregation. */
import { wordTable } from '../../../lib/base/index.ts';
import { evaluate, unique } from './expressions.ts';
import { matches } from './filters.ts';
import { projected } from './projections.ts';
import { sorter } from './updates.ts';
import {
  MongoError,
  changed,
  compare,
  isPlainDoc,
  isSame,
  notSimulated,
  own,
  reached,
  stepsOf,
  withField,
  type Doc,
  type Value,
  wordOf,
} from './values.ts';

/** The documents of another collection of the database. */
export type Read = (collection: string) => readonly Doc[];
type Docs = readonly Doc[];

const failed = (code: number, text: string) => new MongoError(code, `Location${code}`, text);

const GATHERED: Readonly<Record<string, (values: readonly (Value | undefined)[]) => Value>> =
  wordTable({
    $sum: (values) =>
      values.reduce<number>((sum, one) => sum + (typeof one === 'number' ? one : 0), 0),
    $avg(values) {
      const all = values.filter((one) => typeof one === 'number');
      return all.length === 0 ? null : all.reduce((a, b) => a + b, 0) / all.length;
    },
    $min: (values) => extreme(values, -1),
    $max: (values) => extreme(values, 1),
    $first: ([value = null]) => value,
    $last: (values) => values.at(-1) ?? null,
    $push: (values) => values.filter((one) => one !== undefined),
    $addToSet: (values) => unique(values.filter((one) => one !== undefined)),
    $count: (values) => values.length,
    $mergeObjects: (values) =>
      values.reduce<Doc>((all, one) => (isPlainDoc(one) ? { ...all, ...one } : all), {}),
  });

const extreme = (values: readonly (Value | undefined)[], sign: number) =>
  values.reduce<Value>((best, one) => {
    if (one === undefined || one === null) return best;
    return best === null || compare(one, best) * sign > 0 ? one : best;
  }, null);

function group(docs: Docs, by: Doc): Docs {
  if (!Object.hasOwn(by, '_id')) throw failed(15_955, 'a group specification must include an _id');
  const groups = new Map<string, { readonly id: Value; readonly docs: Doc[] }>();
  for (const doc of docs) {
    const id = evaluate(by['_id']!, doc) ?? null;
    const key = JSON.stringify(id);
    const found = groups.get(key);
    if (found) found.docs.push(doc);
    else groups.set(key, { id, docs: [doc] });
  }
  return [...groups.values()].map(({ id, docs: own }) => {
    let made: Doc = { _id: id };
    for (const [name, gather] of Object.entries(by)) {
      if (name === '_id') continue;
      const [does = '', value = null] = isPlainDoc(gather) ? (Object.entries(gather)[0] ?? []) : [];
      if (!does.startsWith('$'))
        throw failed(40_234, `The field '${name}' must be an accumulator object`);
      if (!Object.hasOwn(GATHERED, does)) throw failed(15_952, `unknown group operator '${does}'`);
      made = withField(made, name, GATHERED[does]!(own.map((doc) => evaluate(value, doc))));
    }
    return made;
  });
}

function unwind(docs: Docs, given: Value): Docs {
  const options = isPlainDoc(given) ? given : { path: given };
  const path = wordOf(options['path']);
  if (!path.startsWith('$'))
    throw failed(28_818, `path option to $unwind stage should be prefixed with a '$': ${path}`);
  const steps = stepsOf(path.slice(1));
  const index = options['includeArrayIndex'];
  return docs.flatMap((doc): Docs => {
    const [value] = reached(doc, steps);
    const list = Array.isArray(value) ? (value as readonly Value[]) : undefined;
    const isEmpty = value === undefined || value === null || list?.length === 0;
    if (isEmpty) return options['preserveNullAndEmptyArrays'] === true ? [doc] : [];
    if (!list) return [doc];
    return list.map((item, i) => {
      const next = changed(doc, steps, () => item) as Doc;
      return typeof index === 'string' ? withField(next, index, i) : next;
    });
  });
}

function lookup(docs: Docs, by: Doc, read: Read, depth: number): Docs {
  const others = read(wordOf(by['from']));
  const name = wordOf(by['as']);
  const local = by['localField'];
  const foreign = by['foreignField'];
  const pipeline = by['pipeline'];
  const groups = new Map<string, Doc[]>();
  if (typeof foreign === 'string')
    for (const other of others)
      for (const value of reached(other, stepsOf(foreign)).flat() as (Value | undefined)[]) {
        const key = JSON.stringify(value ?? null);
        groups.set(key, [...(groups.get(key) ?? []), other]);
      }
  return docs.map((doc) => {
    const keys =
      typeof local === 'string'
        ? (reached(doc, stepsOf(local)).flat() as (Value | undefined)[]).map((one) =>
            JSON.stringify(one ?? null),
          )
        : undefined;
    let found: Docs = keys ? [...new Set(keys)].flatMap((key) => groups.get(key) ?? []) : others;
    if (Array.isArray(pipeline)) {
      const names = Object.entries((by['let'] ?? {}) as Doc).map(([own, value]) => [
        own,
        evaluate(value, doc) ?? null,
      ]);
      found = aggregated(
        found,
        bound(pipeline, Object.fromEntries(names) as Doc) as Docs,
        read,
        depth + 1,
      );
    }
    return withField(doc, name, found);
  });
}

/** Puts the values of `let` into the place of their names. */
function bound(value: Value, names: Doc): Value {
  if (typeof value === 'string' && value.startsWith('$$') && Object.hasOwn(names, value.slice(2)))
    return { $literal: names[value.slice(2)]! };
  if (Array.isArray(value)) return (value as readonly Value[]).map((item) => bound(item, names));
  if (!isPlainDoc(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, item]) => [name, bound(item, names)]),
  );
}

const added = (docs: Docs, fields: Doc): Docs =>
  docs.map((doc) => {
    let next = doc;
    for (const [name, value] of Object.entries(fields)) {
      const made = evaluate(value, doc);
      if (made !== undefined) next = changed(next, stepsOf(name), () => made) as Doc;
    }
    return next;
  });

function bucket(docs: Docs, by: Doc): Docs {
  const borders = by['boundaries'] as readonly Value[];
  const output = (by['output'] ?? { count: { $sum: 1 } }) as Doc;
  const placed = docs.map((doc) => {
    const value = evaluate(by['groupBy'] ?? null, doc);
    const at = borders.findLastIndex((border) => compare(border, value) <= 0);
    const isOut = at < 0 || at === borders.length - 1;
    if (isOut && by['default'] === undefined)
      throw failed(
        40_066,
        '$switch could not find a matching branch for an input, and no default was specified.',
      );
    return { doc, id: isOut ? by['default']! : borders[at]! };
  });
  const ids = unique(placed.map(({ id }) => id)).sort(compare);
  return ids.map((id) => {
    const own = placed.filter((one) => isSame(one.id, id)).map(({ doc }) => doc);
    return { ...group(own, { _id: null, ...output })[0], _id: id };
  });
}

const STAGES: Readonly<Record<string, (docs: Docs, by: Value, read: Read, depth: number) => Docs>> =
  wordTable({
    $match: (docs, by) => docs.filter((doc) => matches(doc, by as Doc)),
    $sort: (docs, by) => docs.toSorted(sorter(by as Doc)),
    $limit: (docs, by) => docs.slice(0, Number(by)),
    $skip: (docs, by) => docs.slice(Number(by)),
    $project: (docs, by) => docs.map((doc) => projected(doc, by as Doc)),
    $group: (docs, by) => group(docs, by as Doc),
    $unwind: unwind,
    $lookup: (docs, by, read, depth) => lookup(docs, by as Doc, read, depth),
    $count: (docs, by) => (docs.length === 0 ? [] : [{ [wordOf(by)]: docs.length }]),
    $addFields: (docs, by) => added(docs, by as Doc),
    $set: (docs, by) => added(docs, by as Doc),
    $unset: (docs, by) =>
      docs.map((doc) =>
        ([by].flat() as string[]).reduce<Doc>(
          (next, name) => changed(next, stepsOf(name), () => undefined) as Doc,
          doc,
        ),
      ),
    $replaceRoot: (docs, by) => docs.map((doc) => evaluate(own(by, 'newRoot') ?? null, doc) as Doc),
    $replaceWith: (docs, by) => docs.map((doc) => evaluate(by, doc) as Doc),
    $sortByCount: (docs, by) =>
      group(docs, { _id: by, count: { $sum: 1 } }).toSorted(sorter({ count: -1 })),
    $sample: (docs, by) => docs.slice(0, Number(own(by, 'size'))),
    $bucket: (docs, by) => bucket(docs, by as Doc),
    $facet: (docs, by, read, depth) => [
      Object.fromEntries(
        Object.entries(by as Doc).map(([name, stages]) => [
          name,
          aggregated(docs, stages as Docs, read, depth + 1),
        ]),
      ),
    ],
    $unionWith: (docs, by, read) => [
      ...docs,
      ...read(typeof by === 'string' ? by : wordOf(own(by, 'coll'))),
    ],
  });
/** Stages that are not simulated. */
const KNOWN =
  /^\$(graphLookup|merge|geoNear|setWindowFields|densify|fill|bucketAuto|redact|collStats|indexStats|changeStream|search|documents)$/;

export function aggregated(docs: Docs, stages: Docs, read: Read, depth = 0): Docs {
  if (depth > 20) throw failed(51_047, 'Maximum number of nested sub-pipelines exceeded');
  return stages.reduce<Docs>((left, stage) => {
    const [name = '', by = null] = Object.entries(stage)[0] ?? [];
    if (Object.keys(stage).length !== 1)
      throw failed(40_323, 'A pipeline stage specification object must contain exactly one field.');
    if (KNOWN.test(name)) throw notSimulated(name);
    if (!Object.hasOwn(STAGES, name))
      throw failed(40_324, `Unrecognized pipeline stage name: '${name}'`);
    return STAGES[name]!(left, by, read, depth);
  }, docs);
}
