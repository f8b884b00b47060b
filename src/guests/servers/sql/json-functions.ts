/** PostgreSQL's functions and operators of JSON. */
import { textOf } from './text-of.ts';
import { compareDecimals } from './decimal.ts';
import { notSimulated, said } from './errors.ts';
import { ofTexts, type Functions, type SqlFunction } from './function-kinds.ts';
import {
  fieldsOf,
  jsonAtPath,
  jsonOfValue,
  jsonbText,
  parseJson,
  pathOf,
  type JsonNode,
} from './json.ts';
import { listItems } from './lists.ts';
import type { SqlValue } from './statements.ts';

const PLACE = { from: 0, to: 0 };
const list = (items: readonly JsonNode[]): JsonNode => ({ kind: 'array', items, ...PLACE });
const object = (fields: JsonNode['fields'] & {}): JsonNode => ({
  kind: 'object',
  fields,
  ...PLACE,
});

/** `@>`: whether all of the second is in the first. */
export function contains(whole: JsonNode, part: JsonNode, isTop = true): boolean {
  if (part.kind === 'object')
    return (
      whole.kind === 'object' &&
      part.fields!.every(([name, value]) => {
        const own = whole.fields!.findLast(([other]) => other === name)?.[1];
        return own !== undefined && contains(own, value, false);
      })
    );
  if (part.kind === 'array')
    return (
      whole.kind === 'array' &&
      part.items!.every((item) => whole.items!.some((own) => contains(own, item, false)))
    );
  if (whole.kind === 'array')
    return isTop && whole.items!.some((own) => contains(own, part, false));
  return isSame(whole, part);
}

function isSame(a: JsonNode, b: JsonNode): boolean {
  if (a.kind !== b.kind) return false;
  return a.kind === 'number' ? compareDecimals(a.text!, b.text!) === 0 : a.text === b.text;
}

/** `?`: a field of an object, or a string in an array. */
const hasKey = (node: JsonNode, key: string): boolean =>
  node.kind === 'object'
    ? node.fields!.some(([name]) => name === key)
    : node.kind === 'array'
      ? node.items!.some((item) => item.kind === 'string' && item.text === key)
      : node.kind === 'string' && node.text === key;

function merged(a: JsonNode, b: JsonNode): JsonNode {
  if (a.kind === 'object' && b.kind === 'object') return object([...a.fields!, ...b.fields!]);
  if (a.kind === 'object' && b.kind !== 'array')
    throw said('22023', 'invalid concatenation of jsonb objects');
  const items = (node: JsonNode) => (node.kind === 'array' ? node.items! : [node]);
  return list([...items(a), ...items(b)]);
}

function lessKeys(node: JsonNode, keys: readonly (string | null)[]): JsonNode {
  if (node.kind === 'object') return object(node.fields!.filter(([name]) => !keys.includes(name)));
  if (node.kind === 'array')
    return list(node.items!.filter((item) => item.kind !== 'string' || !keys.includes(item.text!)));
  throw said('22023', 'cannot delete from scalar');
}

function lessItem(node: JsonNode, index: number): JsonNode {
  if (node.kind === 'object') throw said('22023', 'cannot delete from object using integer index');
  if (node.kind !== 'array') throw said('22023', 'cannot delete from scalar');
  const at = index < 0 ? node.items!.length + index : index;
  return list(node.items!.filter((_, i) => i !== at));
}

/** `jsonb_set`, `jsonb_insert` and `#-`: `to` makes a new value of the old one; undefined takes it away. */
function changed(
  node: JsonNode,
  path: readonly (string | null)[],
  to: (old: JsonNode | undefined) => JsonNode | undefined,
): JsonNode {
  const [step = null, ...rest] = path;
  if (step === null) return node;
  if (node.kind === 'object') {
    const fields = fieldsOf(node);
    const at = fields.findIndex(([name]) => name === step);
    const old = fields[at]?.[1];
    if (!old && rest.length > 0) return node;
    const next = rest.length > 0 ? changed(old!, rest, to) : to(old);
    const others = fields.filter((_, i) => i !== at);
    return object(next ? [...others, [step, next]] : others);
  }
  if (node.kind !== 'array') return node;
  if (!/^-?\d+$/.test(step))
    throw said('22P02', `path element at position 1 is not an integer: "${step}"`);
  const items = [...node.items!];
  const at = Number(step) < 0 ? items.length + Number(step) : Number(step);
  const old = items[at];
  if (!old && rest.length > 0) return node;
  const next = rest.length > 0 ? changed(old!, rest, to) : to(old);
  if (old) items.splice(at, 1, ...(next ? [next] : []));
  else if (next) items.splice(at < 0 ? 0 : items.length, 0, next);
  return list(items);
}

type Operator = { readonly type: string; readonly run: (a: string, b: SqlValue) => SqlValue };
const jsonb = (run: (a: JsonNode, b: SqlValue) => JsonNode): Operator => ({
  type: 'jsonb',
  run: (a, b) => jsonbText(run(parseJson(a), b)),
});
const asks = (run: (a: JsonNode, b: SqlValue) => boolean): Operator => ({
  type: 'boolean',
  run: (a, b) => run(parseJson(a), b),
});

/** What stands between JSON and a value of `right`. */
export function jsonOperator(operator: string, left: string, right: string): Operator | undefined {
  const isList = right.endsWith('[]') || right === 'unknown';
  const path = (isText: boolean): Operator => ({
    type: isText ? 'text' : left,
    run: (a, b) => jsonAtPath(a, pathOf(textOf(b)), isText),
  });
  if (operator === '#>' || operator === '#>>') return path(operator === '#>>');
  if (left !== 'jsonb') return undefined;
  switch (operator) {
    case '@>':
      return asks((a, b) => contains(a, parseJson(textOf(b))));
    case '<@':
      return asks((a, b) => contains(parseJson(textOf(b)), a));
    case '?':
      return asks((a, b) => hasKey(a, textOf(b)));
    case '?|':
      return asks((a, b) => listItems(textOf(b)).some((key) => hasKey(a, key ?? '')));
    case '?&':
      return asks((a, b) => listItems(textOf(b)).every((key) => hasKey(a, key ?? '')));
    case '||':
      return jsonb((a, b) => merged(a, parseJson(textOf(b))));
    case '#-':
      return jsonb((a, b) => changed(a, listItems(textOf(b)), () => undefined));
    case '-':
      return jsonb((a, b) => {
        if (typeof b === 'number') return lessItem(a, b);
        return lessKeys(a, isList && right !== 'unknown' ? listItems(textOf(b)) : [textOf(b)]);
      });
    case '@?':
    case '@@':
      throw notSimulated('JSON paths');
    default:
      return undefined;
  }
}

const typeName = ({ kind }: JsonNode) => kind;

function pretty(node: JsonNode, indent: string): string {
  const inner = `${indent}    `;
  const lines = (parts: readonly string[], open: string, close: string) =>
    parts.length === 0
      ? `${open}\n${indent}${close}`
      : `${open}\n${parts.map((part) => inner + part).join(',\n')}\n${indent}${close}`;
  if (node.kind === 'object')
    return lines(
      fieldsOf(node).map(([name, value]) => `${JSON.stringify(name)}: ${pretty(value, inner)}`),
      ...(['{', '}'] as const),
    );
  if (node.kind === 'array')
    return lines(
      node.items!.map((item) => pretty(item, inner)),
      ...(['[', ']'] as const),
    );
  return jsonbText(node);
}

function withoutNulls(node: JsonNode): JsonNode {
  if (node.kind === 'array') return list(node.items!.map(withoutNulls));
  if (node.kind !== 'object') return node;
  const kept = node.fields!.filter(([, value]) => value.kind !== 'null');
  return object(kept.map(([name, value]) => [name, withoutNulls(value)]));
}

const built = (isObject: boolean, type: string): SqlFunction => ({
  args: [0, 100],
  type,
  takesNull: true,
  run(args, _, types) {
    const json = args.map((arg, i) => jsonOfValue(arg, types[i]!));
    if (!isObject) return finished(`[${json.join(', ')}]`, type);
    if (args.length % 2 === 1)
      throw said('22023', 'argument list must have even number of elements', {
        hint: `The arguments of ${type}_build_object() must consist of alternating keys and values.`,
      });
    const fields: string[] = [];
    for (let i = 0; i < args.length; i += 2) {
      if (args[i] === null)
        throw said('22023', `argument ${i + 1} cannot be null`, {
          hint: 'Object keys should be text.',
        });
      fields.push(`${JSON.stringify(textOf(args[i]!))} : ${json[i + 1]}`);
    }
    return finished(`{${fields.join(', ')}}`, type);
  },
});
const finished = (text: string, type: string) =>
  type === 'jsonb' ? jsonbText(parseJson(text)) : text;

const converted = (type: string): SqlFunction => ({
  args: [1, 2],
  type,
  run: ([value = null], _, types) => finished(jsonOfValue(value, types[0]!), type),
});

const ofJson = (run: (node: JsonNode) => SqlValue, type = 'text') =>
  ofTexts(1, 1, ([text = '']) => run(parseJson(text)), type);

const length = ofJson((node) => {
  if (node.kind === 'array') return node.items!.length;
  const what = node.kind === 'object' ? 'a non-array' : 'a scalar';
  throw said('22023', `cannot get array length of ${what}`);
}, 'integer');

const set: SqlFunction = {
  args: [3, 4],
  type: 'jsonb',
  run([json = null, path = null, value = null, creates = true]) {
    const next = parseJson(textOf(value));
    const to = (old?: JsonNode) => (old || creates === true ? next : undefined);
    return jsonbText(changed(parseJson(textOf(json)), listItems(textOf(path)), to));
  },
};

const extracted = (type: string): SqlFunction => ({
  args: [2, 100],
  type,
  run: ([json = null, ...path]) => jsonAtPath(textOf(json), path.map(textOf), type === 'text'),
});

export const JSON_FUNCTIONS: Functions = {
  json_build_object: built(true, 'json'),
  jsonb_build_object: built(true, 'jsonb'),
  json_build_array: built(false, 'json'),
  jsonb_build_array: built(false, 'jsonb'),
  to_json: converted('json'),
  to_jsonb: converted('jsonb'),
  row_to_json: converted('json'),
  array_to_json: converted('json'),
  json_typeof: ofJson(typeName),
  jsonb_typeof: ofJson(typeName),
  json_array_length: length,
  jsonb_array_length: length,
  jsonb_pretty: ofJson((node) => pretty(node, '')),
  json_strip_nulls: ofJson((node) => jsonbText(withoutNulls(node)), 'json'),
  jsonb_strip_nulls: ofJson((node) => jsonbText(withoutNulls(node)), 'jsonb'),
  jsonb_set: set,
  jsonb_insert: set,
  json_extract_path: extracted('json'),
  jsonb_extract_path: extracted('jsonb'),
  json_extract_path_text: extracted('text'),
  jsonb_extract_path_text: extracted('text'),
};
