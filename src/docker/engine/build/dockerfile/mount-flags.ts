/** `RUN --mount` (buildkit `instructions/commands_runmount.go: parseMount`). */
import { fromRadix } from '../../../../lib/base/index.ts';
import { parseRamSize, splitCsv } from '../../../../lib/go-compat/index.ts';
import { BuildFailure } from './failure.ts';
import { has, type Language } from './dialect.ts';

const TYPES = ['bind', 'cache', 'tmpfs', 'secret', 'ssh'] as const;
const SHARINGS = ['shared', 'private', 'locked'] as const;
type MountType = (typeof TYPES)[number];
type Sharing = (typeof SHARINGS)[number];

export interface MountSpec {
  readonly type: MountType;
  /** The stage or image to mount from; '' for none. */
  readonly from: string;
  readonly source: string;
  readonly target: string;
  readonly readOnly: boolean;
  readonly id: string;
  readonly sharing: Sharing;
  readonly required: boolean;
  readonly uid: number | undefined;
  readonly gid: number | undefined;
  readonly mode: number | undefined;
  /** The variable that gets a secret. */
  readonly env: string | undefined;
  /** The size of a tmpfs, in bytes. */
  readonly size: number | undefined;
}

/** A mount being parsed. Options that were not given are undefined. */
type Draft = { -readonly [K in keyof MountSpec]: MountSpec[K] | undefined } & {
  type: MountType;
};

const NAMES: ReadonlyMap<string, 'from' | 'source' | 'target' | 'id' | 'env'> = new Map([
  ['from', 'from'],
  ['source', 'source'],
  ['src', 'source'],
  ['target', 'target'],
  ['dst', 'target'],
  ['destination', 'target'],
  ['id', 'id'],
  ['env', 'env'],
]);
const SWITCHES = ['readonly', 'ro', 'readwrite', 'rw', 'required'];

function fieldsOf(value: string): readonly string[] {
  const fields = splitCsv(value);
  if (typeof fields === 'string') throw new BuildFailure(`failed to parse csv mounts: ${fields}`);
  return fields;
}

/** Reads a mount while the Dockerfile is parsed. With variables, only `from` has to be valid at that point. */
export function previewMount(value: string, language: Language): MountSpec {
  if (!has(language, 'mount variables')) return parseMount(value, language);
  const from =
    fieldsOf(value)
      .findLast((field) => /^from=/i.test(field))
      ?.slice('from='.length) ?? '';
  if (/\$./.test(from))
    throw new BuildFailure("'from' doesn't support variable expansion, define alias stage instead");
  try {
    return parseMount(value, language);
  } catch (error) {
    if (!(error instanceof BuildFailure)) throw error;
    return { ...parseMount('type=bind', language), from };
  }
}

export function parseMount(
  value: string,
  language: Language,
  expand = (text: string) => text,
): MountSpec {
  const draft: Draft = {
    type: 'bind',
    from: undefined,
    source: undefined,
    target: undefined,
    id: undefined,
    readOnly: undefined,
    sharing: undefined,
    required: undefined,
    uid: undefined,
    gid: undefined,
    mode: undefined,
    env: undefined,
    size: undefined,
  };
  for (const field of fieldsOf(value)) {
    const mark = field.indexOf('=');
    const key = field.slice(0, mark < 0 ? undefined : mark).toLowerCase();
    if (mark < 0 && !SWITCHES.includes(key))
      throw new BuildFailure(`invalid field '${field}' must be a key=value pair`);
    if ((key === 'env' || key === 'size') && !has(language, `mount ${key}`))
      throw new BuildFailure(`unexpected key '${key}' in '${field}'`);
    setField(draft, key, mark < 0 ? 'true' : expand(field.slice(mark + 1)), field);
  }
  refuse(draft);
  const { type, from = '', source = '', target = '', id = '' } = draft;
  const { sharing = 'shared', required = false, uid, gid, mode, env, size } = draft;
  const { readOnly = type !== 'cache' && type !== 'tmpfs' } = draft;
  return { type, from, source, target, id, readOnly, sharing, required, uid, gid, mode, env, size };
}

function setField(draft: Draft, key: string, text: string, field: string): void {
  const name = NAMES.get(key);
  if (name) draft[name] = text;
  else if (key === 'type') {
    const type = TYPES.find((one) => one === text.toLowerCase());
    if (!type) throw new BuildFailure(`unsupported mount type ${JSON.stringify(text)}`);
    draft.type = type;
  } else if (key === 'readonly' || key === 'ro') draft.readOnly = parseBool(text, key);
  else if (key === 'readwrite' || key === 'rw') draft.readOnly = !parseBool(text, key);
  else if (key === 'required') {
    if (draft.type !== 'secret' && draft.type !== 'ssh')
      throw new BuildFailure(`unexpected key '${key}' for mount type '${draft.type}'`);
    draft.required = parseBool(text, key);
  } else if (key === 'size') {
    if (draft.type !== 'tmpfs')
      throw new BuildFailure(`unexpected key '${key}' for mount type '${draft.type}'`);
    draft.size = parseRamSize(text);
    if (draft.size === undefined) throw new BuildFailure(`invalid value for ${key}: ${text}`);
  } else if (key === 'sharing') {
    draft.sharing = SHARINGS.find((one) => one === text.toLowerCase());
    if (!draft.sharing) throw new BuildFailure(`unsupported sharing value ${JSON.stringify(text)}`);
  } else if (key === 'mode') draft.mode = parseNumber(text, key, 8);
  else if (key === 'uid' || key === 'gid') draft[key] = parseNumber(text, key, 10);
  else throw new BuildFailure(`unexpected key '${key}' in '${field}'`);
}

/** Rejects invalid combinations of options. */
function refuse({ type, from, source, target, id, sharing, mode, uid, gid }: Draft): void {
  for (const [name, value] of Object.entries({ mode, uid, gid }))
    if (value !== undefined && (type === 'bind' || type === 'tmpfs'))
      throw new BuildFailure(`${name} not allowed for "${type}" type mounts`);
  if (sharing && type !== 'cache')
    throw new BuildFailure(`invalid cache sharing set for ${type} mount`);
  if (type !== 'secret') return;
  if (from) throw new BuildFailure('secret mount should not have a from');
  if (!source && !target && !id)
    throw new BuildFailure('invalid secret mount. one of source, target required');
  if (source && id) throw new BuildFailure("both source and id can't be set");
}

function parseNumber(text: string, key: string, base: number): number {
  const value = (base === 8 ? /^[0-7]+$/ : /^\d+$/).test(text) ? fromRadix(text, base) : Infinity;
  if (value >= 2 ** 32) throw new BuildFailure(`invalid value ${text} for ${key}`);
  return value;
}

function parseBool(text: string, key: string): boolean {
  if (['1', 't', 'T', 'TRUE', 'true', 'True'].includes(text)) return true;
  if (['0', 'f', 'F', 'FALSE', 'false', 'False'].includes(text)) return false;
  throw new BuildFailure(`invalid value for ${key}: ${text}`);
}
