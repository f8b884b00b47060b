/** `--set TARGET.FIELD=VALUE` (docker/buildx `bake/bake.go: newOverrides, AddOverrides`). */
import { wordTable } from '../../../lib/base/index.ts';
import { parseBoolean } from '../../../lib/go-compat/index.ts';
import { CliError } from '../errors.ts';
import {
  FIELDS,
  isFieldName,
  merge,
  parseEntries,
  type Entry,
  type FieldName,
  type FieldValue,
  type Fields,
} from './target.ts';

interface Override {
  readonly key: string;
  readonly of: string;
  readonly values: readonly string[];
  readonly adds: boolean;
}
export type Overrides = ReadonlyMap<string, readonly Override[]>;

/** Maps the keys of `--set` to the bake file's field names, where the two differ. */
const RENAMED: Readonly<Record<string, FieldName>> = wordTable({
  secrets: 'secret',
  platform: 'platforms',
});
const LISTS = [
  'output',
  'cache-to',
  'cache-from',
  'tags',
  'platform',
  'secrets',
  'ssh',
  'attest',
  'entitlements',
  'network',
  'annotations',
];
const ADDING = ['entitlements', 'annotations', 'attest'];

export function parseOverrides(
  given: readonly string[],
  env: Readonly<Record<string, string>>,
  expand: (pattern: string) => readonly string[],
): Overrides {
  const found = new Map<string, Override[]>();
  for (const text of given) {
    const mark = text.indexOf('=');
    const left = mark < 0 ? text : text.slice(0, mark);
    const path = left.replace(/\+$/, '');
    const [pattern = '', key, ...rest] = path.split('.');
    const of = rest.join('.');
    if (key === undefined) throw new CliError(`invalid override key ${path}, expected target.name`);
    if (mark < 0 && key !== 'args')
      throw new CliError(`invalid override ${text}, expected target.name=value`);
    const names = expand(pattern);
    if ((key === 'args' || key === 'contexts') && of === '')
      throw new CliError(`invalid key ${left}, ${key} requires name`);
    const value = mark < 0 ? env[of] : text.slice(mark + 1);
    if (value === undefined) continue;
    for (const name of names) {
      const own = found.get(name) ?? [];
      const at = own.findIndex((each) => each.key === key && each.of === of);
      const before = at >= 0 && LISTS.includes(key) ? own[at]!.values : [];
      const next = { key, of, values: [...before, value], adds: left.endsWith('+') };
      found.set(name, at < 0 ? [...own, next] : own.with(at, next));
    }
  }
  return found;
}

export function override(fields: Fields, overrides: readonly Override[] = []): Fields {
  return overrides.reduce(apply, fields);
}

function apply(fields: Fields, { key, of, values, adds }: Override): Fields {
  const value = values.at(-1) ?? '';
  const set = (name: FieldName, own: FieldValue): Fields => new Map(fields).set(name, own);
  if (key === 'push' || key === 'load') {
    const isWanted = flagOf(key, value);
    const outputs = (fields.get('output') ?? []) as readonly Entry[];
    return set(
      'output',
      key === 'push' ? withPush(outputs, isWanted) : withLoad(outputs, isWanted),
    );
  }
  const name = RENAMED[key] ?? key;
  if (!isFieldName(name) || key === 'secret' || key === 'platforms' || key === 'description')
    throw new CliError(`unknown key: ${key}`);
  const { kind } = FIELDS[name];
  if (kind === 'map') {
    if (of === '') throw new CliError(`invalid format for ${key}, expecting ${key}.<name>=<value>`);
    return merge(fields, new Map([[name, new Map([[of, value]])]]));
  }
  if (kind === 'flag') return set(name, flagOf(key, value));
  // Reproduces a buildx bug: it stores the `network` override as a list but reads it as a single value, so the
  // field ends up empty.
  if (name === 'network') return set(name, '');
  if (kind === 'text') return set(name, value);
  const own = kind === 'texts' ? values : values.flatMap((text) => parseEntries(name, text));
  if (!adds && !ADDING.includes(key)) return set(name, own as FieldValue);
  return set(name, [...((fields.get(name) ?? []) as string[]), ...(own as string[])]);
}

function flagOf(key: string, value: string): boolean {
  const parsed = parseBoolean(value);
  if (typeof parsed === 'boolean') return parsed;
  throw new CliError(`invalid value ${value} for boolean key ${key}`);
}

const typeOf = (output: Entry) => output.get('type');
const pushing = (output: Entry, isWanted: boolean): Entry =>
  typeOf(output) === 'image' ? new Map(output).set('push', String(isWanted)) : output;

/** Enables pushing on the target's existing image outputs, or adds an image output if there is none. */
function withPush(outputs: readonly Entry[], isWanted: boolean): Entry[] {
  const changed = outputs
    .filter((output) => isWanted || typeOf(output) !== 'registry')
    .map((output) => pushing(output, isWanted));
  const hasOther = outputs.some((output) => typeOf(output) !== 'docker');
  const added = new Map([
    ['push', 'true'],
    ['type', 'image'],
  ]);
  return isWanted && !hasOther ? [...changed, added] : changed;
}

function withLoad(outputs: readonly Entry[], isWanted: boolean): Entry[] {
  const isPlain = (output: Entry) => typeOf(output) === 'docker' && !output.has('dest');
  if (!isWanted) return [...outputs];
  const isOther = (output: Entry) =>
    !['docker', 'image', 'registry', 'oci'].includes(typeOf(output) ?? '');
  if (outputs.some((output) => isPlain(output) || isOther(output))) return [...outputs];
  return [...outputs, new Map([['type', 'docker']])];
}
