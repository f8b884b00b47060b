/** Functions that give several rows: generate_series, unnest and their like, in FROM or among the items. */
import { coerce } from './coercion.ts';
import type { Row } from './database.ts';
import { instantOf, instantText, later, spanOf } from './dates.ts';
import { SqlError, notSimulated, said } from './errors.ts';
import { fieldsOf, parseJson, shownNode } from './json.ts';
import { isNumber, kindOf } from './kinds.ts';
import { flatItems, listText, rowText } from './lists.ts';
import { meantAs } from './conversion.ts';
import type { Compile } from './ordering.ts';
import { patternOf } from './regular-expressions.ts';
import type { Frame, Plan, ResultColumn, Scope, Typed } from './scope.ts';
import { taken } from './signatures.ts';
import type { Call, SqlValue } from './statements.ts';
import { textOf } from './text-of.ts';
import type { Work } from './work.ts';

const NAMES = new Set([
  'generate_series',
  'unnest',
  'regexp_split_to_table',
  'string_to_table',
  'regexp_matches',
  'json_array_elements',
  'jsonb_array_elements',
  'json_array_elements_text',
  'jsonb_array_elements_text',
  'json_object_keys',
  'jsonb_object_keys',
  'json_each',
  'jsonb_each',
  'json_each_text',
  'jsonb_each_text',
  'generate_subscripts',
]);

export const isSetFunction = (name: string, { around }: Work) =>
  around.dialect === 'postgres' && NAMES.has(name);

export function planSetFunction(call: Call, scope: Scope, compile: Compile): Plan {
  const { name, args, at } = call;
  const { work } = scope;
  const compiled = args.map((arg) => compile(arg, scope));
  const types = compiled.map((value) => value.type);
  if (!isSetFunction(name, work)) return planOther(call, compiled, scope, compile);
  const as = taken(name, types);
  const [first] = compiled;
  if (!as || !first) throw new SqlError('no-function', name, { at, type: types.join(', ') });
  const columns = columnsOf(name, first, types);
  const isTime = name === 'generate_series' && kindOf(columns[0]!.type) === 'instant';
  const own = compiled.map((value, i) =>
    isTime ? meantAs(value, i === 2 ? 'interval' : columns[0]!.type, work) : value,
  );
  const run = (frame: Frame = { row: [] }): Row[] => {
    const given = own.map((value) => value.run(frame));
    if (name === 'unnest' && own.length > 1) return sideBySide(given, types, work);
    if (given.includes(null)) return [];
    const rows = rowsOf(name, given, { type: columns[0]!.type, types, work });
    work.keep(rows.length);
    return rows;
  };
  return { columns, run };
}

/** A function that somebody made, or one of one row: `FROM now()`. */
function planOther(call: Call, values: readonly Typed[], scope: Scope, compile: Compile): Plan {
  const types = values.map((value) => value.type);
  const routine = scope.work.hooks.routine(call, types);
  if (!routine?.rows) {
    const value = compile(call, scope);
    return {
      columns: value.fields ?? [{ name: call.name, type: value.type }],
      run: (frame) => [[value.run(frame ?? { row: [] })]],
    };
  }
  const own = values.map((value, i) => meantAs(value, routine.types[i]!, scope.work));
  return {
    columns: routine.fields ?? [{ name: call.name, type: routine.type }],
    run: (frame = { row: [] }) => routine.rows!(own.map((value) => value.run(frame))).rows,
  };
}

/** Its values among the items of SELECT; several columns are one row. */
export function setFunction(call: Call, scope: Scope, compile: Compile) {
  const plan = planSetFunction(call, scope, compile);
  const isOne = plan.columns.length === 1;
  const run = (frame: Frame): SqlValue[] =>
    plan.run(frame).map((row) => (isOne ? row[0]! : rowText(row)));
  return { type: isOne ? plan.columns[0]!.type : 'record', run };
}

function columnsOf(name: string, first: Typed, types: readonly string[]): ResultColumn[] {
  if (/_each/.test(name)) {
    const type = name.endsWith('text') ? 'text' : name.startsWith('jsonb') ? 'jsonb' : 'json';
    return [
      { name: 'key', type: 'text' },
      { name: 'value', type },
    ];
  }
  if (name === 'unnest')
    return types.map((type) => {
      if (kindOf(type) !== 'list') throw new SqlError('no-function', 'unnest', { type });
      return { name, type: type.slice(0, -2) };
    });
  if (name.endsWith('elements')) return [{ name: 'value', type: name.split('_')[0]! }];
  if (name.endsWith('elements_text')) return [{ name: 'value', type: 'text' }];
  if (name === 'regexp_matches') return [{ name, type: 'text[]' }];
  if (name === 'generate_subscripts') return [{ name, type: 'integer' }];
  if (name !== 'generate_series') return [{ name, type: 'text' }];
  const isTime = types.some((type) => kindOf(type) === 'instant');
  if (!isTime) return [{ name, type: seriesType(first, types) }];
  const zone = types.some((type) => type === 'date' || type.includes('with time zone'));
  return [{ name, type: `timestamp ${zone ? 'with' : 'without'} time zone` }];
}

function seriesType(first: Typed, types: readonly string[]): string {
  if (types.some((type) => type.startsWith('numeric'))) return 'numeric';
  if (types.includes('bigint')) return 'bigint';
  return isNumber(first.type) ? first.type : 'integer';
}

interface About {
  readonly type: string;
  readonly types: readonly string[];
  readonly work: Work;
}

function series([from = 0, to = 0, step = 1]: readonly SqlValue[], type: string, work: Work) {
  const list: SqlValue[] = [];
  if (kindOf(type) === 'instant') {
    const span = spanOf(textOf(step));
    const first = instantOf(textOf(from)) ?? 0;
    const last = instantOf(textOf(to)) ?? 0;
    const next = span && later(first, span, 1);
    if (!span || next === undefined || next === first)
      throw said('22023', 'step size cannot equal zero');
    const zone = type.includes('with time') ? '+00' : '';
    for (let at = first; next > first ? at <= last : at >= last; at = later(at, span, 1)) {
      work.spend(20);
      list.push(instantText(at) + zone);
    }
    return list;
  }
  const [first, last, by] = [from, to, step].map(Number) as [number, number, number];
  if (by === 0) throw said('22023', 'step size cannot equal zero');
  const count = Math.floor((last - first) / by + 1e-9) + 1;
  if (!(count > 0)) return [];
  work.keep(count);
  const places = type.startsWith('numeric')
    ? Math.max(...[from, step].map((value) => (String(value).split('.')[1] ?? '').length))
    : 0;
  for (let i = 0; i < count; i++)
    list.push(places > 0 ? (first + i * by).toFixed(places) : first + i * by);
  return list;
}

/** `unnest(a, b)`: as many rows as the longest has. */
function sideBySide(lists: readonly SqlValue[], types: readonly string[], work: Work): Row[] {
  const all = lists.map((list, i) => items(list, types[i]!, work));
  const count = Math.max(0, ...all.map((list) => list.length));
  return Array.from({ length: count }, (_, i) => all.map((list) => list[i] ?? null));
}

const items = (list: SqlValue, type: string, work: Work): SqlValue[] =>
  list === null ? [] : flatItems(textOf(list)).map((item) => coerce(item, type.slice(0, -2), work));

const alone = (values: readonly SqlValue[]): Row[] => values.map((value) => [value]);

function rowsOf(name: string, given: readonly SqlValue[], { type, types, work }: About): Row[] {
  const [text = '', second = ''] = given.map(textOf);
  switch (name) {
    case 'generate_series':
      return alone(series(given, type, work));
    case 'unnest':
      return alone(items(given[0]!, types[0]!, work));
    case 'generate_subscripts':
      return alone(flatItems(text).map((_, i) => i + 1));
    case 'string_to_table':
      return alone(second === '' ? [text] : text.split(second));
    case 'regexp_split_to_table':
      return alone(text.split(patternOf(second, `s${textOf(given[2] ?? null)}`)));
    case 'regexp_matches': {
      const flags = textOf(given[2] ?? null);
      const pattern = patternOf(second, `s${flags.includes('g') ? flags : `${flags}g`}`);
      const found = [...text.matchAll(pattern)].slice(0, flags.includes('g') ? Infinity : 1);
      return alone(
        found.map((match) =>
          listText(match.length > 1 ? match.slice(1).map((part) => part ?? null) : [match[0]]),
        ),
      );
    }
    default:
      return jsonRows(name, text);
  }
}

/** Parts of JSON. */
function jsonRows(name: string, text: string): Row[] {
  const node = parseJson(text);
  const isText = name.endsWith('text');
  if (name.includes('array_elements')) {
    if (node.kind !== 'array')
      throw said(
        '22023',
        `cannot extract elements from ${node.kind === 'object' ? 'an object' : 'a scalar'}`,
      );
    return alone(node.items!.map((item) => shownNode(item, text, isText)));
  }
  if (node.kind !== 'object') {
    const what = node.kind === 'array' ? 'an array' : 'a scalar';
    if (/_each/.test(name)) throw notSimulated(`${name} of ${what}`);
    throw said('22023', `cannot call ${name} on ${what}`);
  }
  const fields = name.startsWith('jsonb') ? fieldsOf(node) : node.fields!;
  if (name.endsWith('object_keys')) return alone(fields.map(([key]) => key));
  return fields.map(([key, value]) => [key, shownNode(value, text, isText)]);
}
