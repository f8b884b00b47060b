/** The `x-drydock` settings, with which a stack file corrects Drydock's assumptions. Docker ignores them. */
import { SIGTERM_BEHAVIORS } from '../../api/index.ts';
import { isDict, type Dict } from '../../docker/cli/stack/loader.ts';
import { parseDuration, parseRamSize } from '../../lib/go-compat/index.ts';
import type { ServiceFacts, StackInput } from './plan.ts';
import { StackRefusal, STACK_LIMITS, type KeyPath } from './refusal.ts';
import { dict } from './variables.ts';
import { WARNING_KINDS, type WarningKind } from './warnings/warning.ts';

const KEY = 'x-drydock';

/** A parser that returns undefined for an invalid value, and examples of valid ones. */
type Setting<T> = readonly [read: (value: unknown) => T | undefined, examples: string];

const within = (value: unknown, min: number, max: number) =>
  typeof value === 'number' && value >= min && value <= max ? value : undefined;
const integer = (min: number, max: number): Setting<number> => [
  (value) => (Number.isInteger(value) ? within(value, min, max) : undefined),
  `${min}, ${max}`,
];
const oneOf = <const T>(...values: T[]): Setting<T> => [
  (value) => values.find((each) => each === value),
  values.join(', '),
];
const text = (pattern: RegExp, example: string): Setting<string> => [
  (value) => (typeof value === 'string' && pattern.test(value) ? value : undefined),
  example,
];
const mapping = (example: string): Setting<Dict> => [
  (value) => (isDict(value) ? value : undefined),
  example,
];
const duration = (minUs: number, maxSeconds: number): Setting<number> => [
  (value) =>
    within(Math.round(Number(parseDuration(String(value))) / 1000), minUs, maxSeconds * 1e6),
  `500ms, 5s, ${maxSeconds}s`,
];
const NAMES: Setting<string[]> = [
  (value) => (Array.isArray(value) ? value.map(String) : undefined),
  '[db, cache], []',
];

const WARNINGS: Setting<WarningKind[]> = [
  (value) =>
    Array.isArray(value) && value.every((each) => WARNING_KINDS.includes(each as WarningKind))
      ? (value as WarningKind[])
      : undefined,
  WARNING_KINDS.map((kind) => `[${kind}]`).join(', '),
];

export const STACK_NAME = /^[a-zA-Z0-9][\w-]*$/;

const SERVICE = {
  start: duration(0, 300),
  sigterm: oneOf(...SIGTERM_BEHAVIORS),
  needs: NAMES,
  port: integer(1, 65_535),
  path: text(/^\/[!-~]*$/, '/health'),
  status: integer(200, 499),
  timeout: duration(1000, 60),
  slow: duration(0, 60),
  keep_alive: oneOf(true, false),
  placeholder: oneOf(true, false),
  job: oneOf(true, false),
  data: oneOf('local', 'shared', 'none'),
  accept: WARNINGS,
};

const STACK = {
  name: text(STACK_NAME, 'shop'),
  nodes: integer(1, STACK_LIMITS.nodes),
  managers: integer(1, STACK_LIMITS.nodes),
  cpus: integer(1, 256),
  memory: [
    (value) => within(parseRamSize(String(value)), 2 ** 28, 2 ** 41),
    '512M, 8G',
  ] as Setting<number>,
  labels: mapping('{node2: [storage=ssd]}'),
  services: mapping('{api: {start: 5s}}'),
};

type Values<Table> = { [Key in keyof Table]?: Table[Key] extends Setting<infer T> ? T : never };
export type StackFacts = Values<typeof STACK>;

/** A number or a Boolean may be in quotes, as in the rest of a stack file. */
function unquoted(value: unknown): unknown {
  if (value === 'true' || value === 'false') return value === 'true';
  return typeof value === 'string' && /^\d+$/.test(value) ? Number(value) : value;
}

function readSettings<Table extends Record<string, Setting<unknown>>>(
  table: Table,
  given: unknown,
  at: KeyPath,
): Values<Table> {
  if (!isDict(given ?? {}))
    throw new StackRefusal(
      { kind: 'bad-value', key: String(at.at(-1)), examples: '{start: 5s}, {nodes: 5}' },
      at,
    );
  const entries = Object.entries(dict(given)).map(([key, raw]) => {
    if (!Object.hasOwn(table, key))
      throw new StackRefusal({ kind: 'unknown-key', key, known: Object.keys(table) }, [...at, key]);
    const [read, examples] = table[key]!;
    const value = read(raw) ?? read(unquoted(raw));
    if (value === undefined)
      throw new StackRefusal({ kind: 'bad-value', key, examples }, [...at, key]);
    return [key, value];
  });
  return Object.fromEntries(entries) as Values<Table>;
}

export function stackFacts(config: Dict): StackFacts {
  const facts = readSettings(STACK, config[KEY], [KEY]);
  for (const name of Object.keys(facts.services ?? {}))
    checkService(config, name, [KEY, 'services', name]);
  return facts;
}

function checkService(config: Dict, name: string, at?: KeyPath): void {
  if (!Object.hasOwn(dict(config['services']), name))
    throw new StackRefusal({ kind: 'unknown-service', name }, at);
}

/** Docker allows `x-` keys in a service only from file version 3.7, so they can also be at the top level. */
export function serviceFacts(config: Dict, input: StackInput, name: string): ServiceFacts {
  const read = (at: readonly string[]) => {
    const given = at.reduce<unknown>(
      (parent, key) => (Object.hasOwn(dict(parent), key) ? dict(parent)[key] : undefined),
      config,
    );
    const values = readSettings(SERVICE, given, at);
    for (const need of values.needs ?? []) checkService(config, need, [...at, 'needs']);
    return values;
  };
  const { start, timeout, slow, keep_alive, ...others } = {
    ...read([KEY, 'services', name]),
    ...read(['services', name, KEY]),
  };
  const corrections = input.facts?.[name];
  for (const need of corrections?.needs ?? []) checkService(config, need);
  return {
    ...others,
    startUs: start,
    timeoutUs: timeout,
    slowUs: slow,
    keepAlive: keep_alive,
    ...corrections,
  };
}
