/**
 * Merging of a service that several stack files define (docker/cli: cli/compose/loader/merge.go). The real client
 * merges Go structs with mergo, so most lists are appended, and `false`, `0` and `""` count as unset.
 */
import { STACK_MERGE_REPLACES } from '../../../api/versions/index.ts';
import { compareText } from '../../../lib/go-compat/index.ts';
import { wordTable } from '../../../lib/base/index.ts';
import { inRelease } from '../release.ts';
import { longPorts, shortVolume } from './decode.ts';
import { isDict, setField, type Dict } from './document.ts';
import { hostsOf, pairs, strings, words } from './values.ts';

type Merge = (base: unknown, over: unknown) => unknown;

const LAYERS = Symbol('layers');

/** The definitions that a service was merged from, for what the real client does before it merges. */
export const layersOf = (service: Dict): readonly Dict[] =>
  (service as { [LAYERS]?: readonly Dict[] })[LAYERS] ?? [service];

export const mergeService = (base: Dict, over: Dict): Dict =>
  Object.assign(mergeFields(base, over), { [LAYERS]: [...layersOf(base), over] });

const dict = (value: unknown): Dict => (isDict(value) ? value : {});
const items = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

function mergeEach(base: unknown, over: unknown, mergeOf: (key: string) => Merge): Dict {
  const out = { ...dict(base) };
  for (const [key, value] of Object.entries(dict(over))) {
    const known = Object.hasOwn(out, key) ? (out[key] ?? undefined) : undefined;
    setField(out, key, known === undefined ? value : mergeOf(key)(known, value));
  }
  return out;
}

function mergeFields(base: Dict, over: Dict): Dict {
  const replaces = inRelease(STACK_MERGE_REPLACES);
  // A list that only the earlier file has is deduplicated too.
  const lists = { ports: [], secrets: [], configs: [], volumes: [] };
  const missing = Object.entries(lists).filter(([key]) => key in base);
  return mergeEach(
    base,
    { ...Object.fromEntries(missing), ...over },
    (key) => (replaces ? NEWER[key] : undefined) ?? SPECIAL[key] ?? plain,
  );
}

const plain: Merge = (base, over) => {
  if (isDict(base) && isDict(over)) return mergeFields(base, over);
  if (Array.isArray(base) && Array.isArray(over)) return [...items(base), ...items(over)];
  return over || base;
};
const replaced: Merge = (_base, over) => over;
const appended =
  (read: (value: unknown) => readonly unknown[]): Merge =>
  (base, over) => [...read(base), ...read(over)];
const mapping: Merge = (base, over) => ({ ...pairs(base), ...pairs(over) });
/** A duration or a size, whose zero is written as text. */
const amount: Merge = (base, over) => (/[1-9]/.test(String(over)) ? over : base);

/** Keeps the last item for each key, in the order of the keys. */
const keyed =
  (keyOf: (item: unknown) => string, read = items): Merge =>
  (base, over) => {
    const last = new Map([...read(base), ...read(over)].map((item) => [keyOf(item), item]));
    return [...last].sort(([a], [b]) => compareText(a, b)).map(([, item]) => item);
  };
const field = (item: unknown, name: string) => strings(dict(item)[name]).join('');
const bySource = keyed((item) => (typeof item === 'string' ? item : field(item, 'source')));

/** An empty variable doesn't replace an earlier value. */
export const mergeVariables = (base: unknown, over: unknown) =>
  mergeEach(pairs(base), pairs(over), () => plain) as Record<string, string | null>;

const attachments = (value: unknown) =>
  Array.isArray(value) ? Object.fromEntries(strings(value).map((name) => [name, null])) : value;

/** The later aliases replace the earlier ones, even if there are none. The later `driver_opts` are lost. */
const attachment: Merge = (base, over) => {
  if (!isDict(over)) return base;
  const { aliases = [], driver_opts: _lost, ...addresses } = over;
  return { ...mergeFields(dict(base), addresses), aliases };
};

const logging: Merge = (base, over) => {
  const before = field(base, 'driver');
  const after = field(over, 'driver');
  if (before !== '' && after !== '' && before !== after) return over;
  const { options } = dict(base);
  // The later options are lost if the earlier file has none.
  return {
    driver: before || after,
    ...(isDict(options) && { options: mapping(options, dict(over)['options']) }),
  };
};

const buildOf = (value: unknown) => (isDict(value) ? value : { context: value });

/** The fields that need more than `plain`, at any depth. */
const SPECIAL: Readonly<Record<string, Merge>> = wordTable({
  // Even ports with different protocols, and all ports without a published number, share a key.
  ports: keyed(
    (port) => field(port, 'published').padStart(10, '0'),
    (value) => items(value).flatMap(longPorts),
  ),
  secrets: bySource,
  configs: bySource,
  command: appended(words),
  entrypoint: appended(words),
  test: appended((value) => (typeof value === 'string' ? ['CMD-SHELL', value] : strings(value))),
  extra_hosts: appended(hostsOf),
  ...Object.fromEntries(
    ['dns', 'dns_search', 'env_file', 'tmpfs'].map((key) => [key, appended(strings)]),
  ),
  ...Object.fromEntries(
    'memory delay monitor window interval timeout start_period start_interval stop_grace_period'
      .split(' ')
      .map((key) => [key, amount]),
  ),
  environment: mergeVariables,
  args: mergeVariables,
  labels: mapping,
  sysctls: mapping,
  logging,
  build: (base, over) => mergeFields(buildOf(base), buildOf(over)),
  ulimits: (base, over) => mergeEach(base, over, () => replaced),
  networks: (base, over) => mergeEach(attachments(base), attachments(over), () => attachment),
} satisfies Record<string, Merge>);

const commandLine: Merge = (base, over) => (words(over).length > 0 ? over : base);

/** The rules that Docker 20.10 lacks. */
const NEWER: Readonly<Record<string, Merge>> = wordTable({
  volumes: keyed((item) => field(typeof item === 'string' ? shortVolume(item) : item, 'target')),
  command: commandLine,
  entrypoint: commandLine,
  replicas: replaced,
  parallelism: replaced,
  max_attempts: replaced,
  retries: replaced,
});
