/** A bake target and all its fields (docker/buildx `bake/bake.go`). */
import { sortedByBytes, splitCsv } from '../../../lib/go-compat/index.ts';
import { CliError } from '../errors.ts';
import { asText, isList, isMap, type HclValue } from './hcl/index.ts';

/** A set of key-value pairs, such as `type=local,dest=out`. */
export type Entry = ReadonlyMap<string, string>;
export type FieldValue = string | boolean | readonly string[] | Entry | readonly Entry[];
type Kind = 'text' | 'flag' | 'texts' | 'map' | 'entries';
interface Field {
  readonly kind: Kind;
  /** When targets are merged, this field's values are combined rather than replaced. */
  readonly adds?: true;
}

/** Target fields, in print order. */
export const FIELDS = {
  description: { kind: 'text' },
  annotations: { kind: 'texts', adds: true },
  attest: { kind: 'entries', adds: true },
  context: { kind: 'text' },
  contexts: { kind: 'map' },
  dockerfile: { kind: 'text' },
  'dockerfile-inline': { kind: 'text' },
  args: { kind: 'map' },
  labels: { kind: 'map' },
  tags: { kind: 'texts' },
  'cache-from': { kind: 'entries', adds: true },
  'cache-to': { kind: 'entries' },
  target: { kind: 'text' },
  secret: { kind: 'entries', adds: true },
  ssh: { kind: 'entries', adds: true },
  platforms: { kind: 'texts' },
  output: { kind: 'entries' },
  pull: { kind: 'flag' },
  'no-cache': { kind: 'flag' },
  network: { kind: 'text' },
  'no-cache-filter': { kind: 'texts', adds: true },
  'shm-size': { kind: 'text' },
  ulimits: { kind: 'texts', adds: true },
  call: { kind: 'text' },
  entitlements: { kind: 'texts', adds: true },
  'extra-hosts': { kind: 'map' },
} as const satisfies Readonly<Record<string, Field>>;
export type FieldName = keyof typeof FIELDS;

export type Fields = ReadonlyMap<FieldName, FieldValue>;
export interface Target {
  readonly name: string;
  readonly inherits: readonly string[];
  readonly fields: Fields;
}

export const isFieldName = (name: string): name is FieldName => Object.hasOwn(FIELDS, name);
const fieldOf = (name: FieldName): Field => FIELDS[name];

/**
 * Converts an HCL value for a target's field. If the type is wrong, returns the name of the expected type
 * instead. A null value leaves the field unset.
 */
export function readField(
  name: FieldName,
  value: HclValue,
): { readonly value: FieldValue | undefined } | { readonly expected: string } {
  const { kind } = fieldOf(name);
  if (value === null) return { value: undefined };
  if (kind === 'text' || kind === 'flag') {
    const text = asText(value);
    if (text === undefined) return { expected: kind === 'text' ? 'string' : 'bool' };
    if (kind === 'text') return { value: text };
    return ['true', 'false'].includes(text) ? { value: text === 'true' } : { expected: 'bool' };
  }
  if (kind === 'map') {
    if (!isMap(value)) return { expected: 'map of string' };
    const entries = [...value].filter(([, item]) => item !== null);
    return { value: new Map(entries.map(([key, item]) => [key, asText(item) ?? ''])) };
  }
  if (!isList(value)) return { expected: 'list of string' };
  const items = value.filter((item) => item !== null && item !== '');
  if (kind === 'texts') {
    const texts = items.map(asText);
    return texts.includes(undefined)
      ? { expected: 'list of string' }
      : { value: texts as string[] };
  }
  return {
    value: items.flatMap((item) => {
      if (!isMap(item)) return parseEntries(name, asText(item) ?? '');
      return [new Map([...item].map(([key, own]) => [key, pathsOf(own)] as const))];
    }),
  };
}

const pathsOf = (value: HclValue): string =>
  isList(value) ? value.map(asText).join(',') : (asText(value) ?? '');

export function parseEntries(name: FieldName, text: string): Entry[] {
  const fields = splitCsv(text);
  if (typeof fields === 'string') throw new CliError(fields);
  if (name === 'ssh') {
    const [, id = text, paths] = /^([^=]*)=(.*)$/.exec(text) ?? [];
    return [new Map([['id', id], ...(paths ? [['paths', paths] as const] : [])])];
  }
  const isCache = name === 'cache-from' || name === 'cache-to';
  if (isCache && !text.includes('='))
    return fields.map(
      (ref) =>
        new Map([
          ['type', 'registry'],
          ['ref', ref],
        ]),
    );
  if (name === 'output' && fields.length === 1 && !text.startsWith('type='))
    return [
      new Map([
        ['type', text === '-' ? 'tar' : 'local'],
        ['dest', text],
      ]),
    ];
  const entry = new Map<string, string>();
  for (const field of fields) {
    const mark = field.indexOf('=');
    if (mark < 0) throw new CliError(`invalid value ${field}`);
    const key = field.slice(0, mark).toLowerCase().trim();
    entry.set(name === 'secret' && key === 'source' ? 'src' : key, field.slice(mark + 1));
  }
  if (name !== 'secret') {
    if (entry.has('type')) return [entry];
    throw new CliError(
      name === 'output'
        ? 'type is required for output'
        : `type required form> ${JSON.stringify(text)}`,
    );
  }
  const isVariable = entry.get('type') === 'env' && !entry.has('env');
  if (isVariable) entry.set('env', entry.get('src') ?? '');
  if (isVariable) entry.delete('src');
  entry.delete('type');
  return [entry];
}

/** Formats key-value pairs as the value of a `docker buildx build` flag, such as `type=local,dest=out`. */
export function entryText(name: FieldName, entry: Entry): string {
  if (name === 'ssh')
    return [entry.get('id'), entry.get('paths')].filter((part) => part !== undefined).join('=');
  const fields = [...entry].map(([key, value]) => `${key}=${value}`);
  return fields
    .map((field) => (/[",]/.test(field) ? `"${field.replaceAll('"', '""')}"` : field))
    .join(',');
}

const keyOf = (item: string | Entry): string =>
  typeof item === 'string' ? item : JSON.stringify([...sortedByBytes(item)]);

function unique<T extends string | Entry>(items: readonly T[]): T[] {
  return [...new Map(items.map((item) => [keyOf(item), item])).values()];
}

/** Returns a field's string value, or '' if the field is missing or not a string. */
export function textOf(fields: Fields, name: FieldName): string {
  const value = fields.get(name);
  return typeof value === 'string' ? value : '';
}

/** Merges the fields of `above` over those of `below`. */
export function merge(below: Fields, above: Fields): Fields {
  const out = new Map(below);
  for (const [name, value] of above) {
    const before = out.get(name);
    const { kind, adds } = fieldOf(name);
    if (before === undefined) out.set(name, value);
    else if (kind === 'map') out.set(name, new Map([...(before as Entry), ...(value as Entry)]));
    else if (adds) out.set(name, [...(before as string[]), ...(value as string[])]);
    else out.set(name, value);
  }
  return out;
}

/** Removes duplicate and empty values. */
export function normalize(fields: Fields): Fields {
  const out = new Map(fields);
  const add = out.get('network') === 'host' ? ['network.host'] : [];
  if (add.length > 0)
    out.set('entitlements', [...((out.get('entitlements') ?? []) as string[]), ...add]);
  for (const [name, value] of out) {
    if (Array.isArray(value)) out.set(name, unique(value as (string | Entry)[]) as FieldValue);
    if (name === 'contexts')
      out.set(name, new Map([...(value as Entry)].filter(([, place]) => place !== '')));
  }
  return out;
}
