/** Which fields of a document are shown. */
import { evaluate } from './expressions.ts';
import {
  MongoError,
  changed,
  isPlainDoc,
  own,
  reached,
  stepsOf,
  type Doc,
  type Value,
} from './values.ts';

const isIn = (value: Value) => value === true || (typeof value === 'number' && value !== 0);
const isOut = (value: Value) => value === false || value === 0;

/** Only this part of a value, in the order of the value itself. */
function kept(value: Value | undefined, steps: readonly string[], at = 0): Value | undefined {
  if (at === steps.length) return value;
  if (Array.isArray(value))
    return (value as readonly Value[]).flatMap((item) => kept(item, steps, at) ?? []);
  const inner = isPlainDoc(value) ? kept(own(value, steps[at]!), steps, at + 1) : undefined;
  return inner === undefined ? (isPlainDoc(value) ? {} : undefined) : { [steps[at]!]: inner };
}

function merged(a: Value | undefined, b: Value): Value {
  if (Array.isArray(a) && Array.isArray(b))
    return (a as readonly Value[]).map((item, i) =>
      merged(item, (b[i] as Value | undefined) ?? item),
    );
  if (!isPlainDoc(a) || !isPlainDoc(b)) return b;
  const names = [...new Set([...Object.keys(a), ...Object.keys(b)])];
  return Object.fromEntries(
    names.map((name) => [name, b[name] === undefined ? a[name]! : merged(a[name], b[name])]),
  );
}

export function projected(doc: Doc, fields: Doc): Doc {
  const named = Object.entries(fields).filter(([name]) => name !== '_id');
  const id = fields['_id'];
  const hidden = named.filter(([, value]) => isOut(value));
  const isExclusion = named.length === 0 ? id !== undefined && isOut(id) : hidden.length > 0;
  if (hidden.length > 0 && hidden.length < named.length) {
    const [odd] = named.find(([, value]) => !isOut(value))!;
    throw new MongoError(
      31_253,
      'Location31253',
      `Cannot do inclusion on field ${odd} in exclusion projection`,
    );
  }
  if (isExclusion) {
    const gone = [
      ...hidden.map(([name]) => name),
      ...(id !== undefined && isOut(id) ? ['_id'] : []),
    ];
    return gone.reduce<Doc>(
      (next, name) => changed(next, stepsOf(name), () => undefined) as Doc,
      doc,
    );
  }
  let next: Doc =
    (id === undefined || isIn(id)) && doc['_id'] !== undefined ? { _id: doc['_id'] } : {};
  if (id !== undefined && !isIn(id) && !isOut(id)) next = { _id: evaluate(id, doc) ?? null };
  // Plain fields keep the order of the document, made ones come behind them.
  const plain = new Set(named.filter(([, value]) => isIn(value)).map(([name]) => name));
  for (const name of Object.keys(doc))
    for (const path of plain)
      if (path === name || path.startsWith(`${name}.`)) {
        const steps = stepsOf(path);
        const part = kept(doc, steps);
        if (part !== undefined && reached(doc, steps).some((one) => one !== undefined))
          next = merged(next, part) as Doc;
      }
  for (const [path, value] of named) {
    if (isIn(value)) continue;
    const slice = own(value, '$slice');
    const made =
      typeof slice === 'number'
        ? evaluate({ $slice: [`$${path}`, slice] }, doc)
        : evaluate(value, doc);
    if (made !== undefined) next = changed(next, stepsOf(path), () => made) as Doc;
  }
  return next;
}
