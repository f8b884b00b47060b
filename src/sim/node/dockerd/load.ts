/** The daemon's settings, merged from its flags and daemon.json (moby `daemon/config/config.go`). */
import { english } from '../../../lib/base/index.ts';
import { readHostFile, type DaemonSettings } from '../../../docker/engine/index.ts';
import type { Runtime } from '../../../lib/base/index.ts';
import {
  decodeWholeJson,
  isJsonFailure,
  shapeValue,
  type Shape,
} from '../../../lib/go-compat/index.ts';
import { attempt, SysError, type Kernel } from '../../../linux/kernel/index.ts';
import { CONFIG_FILE } from '../socket/daemon-config.ts';
import { parseDaemonFlags } from './flags.ts';
import { DAEMON_OPTIONS, type DaemonOption } from './options.ts';
import { parseErrors, settingsErrors } from './validate.ts';

type Values = Readonly<Record<string, unknown>>;

const SHAPES: Readonly<Record<DaemonOption['type'], Shape>> = {
  bool: 'bool',
  int: 'int',
  string: 'string',
  ip: 'string',
  list: { list: 'string' },
  ips: { list: 'string' },
  pools: { list: { struct: 'ipamutils.NetworkToSplit', fields: { base: 'string', size: 'int' } } },
  map: { map: 'string' },
  maps: { map: { map: 'string' } },
  switches: { map: 'bool' },
  ulimits: { map: { struct: 'units.Ulimit', fields: { Soft: 'int64', Hard: 'int64' } } },
  object: { map: 'any' },
};

const isObject = (value: unknown): value is Values =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const isEmpty = (value: unknown) => ['null', '""', '[]', '{}'].includes(JSON.stringify(value));

/** Formats a value as Go's `%v` does. */
function show(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(show).join(' ')}]`;
  if (!isObject(value)) return String(value);
  return `map${show(
    Object.entries(value)
      .map(([key, item]) => `${key}:${show(item)}`)
      .sort(),
  )}`;
}

function decode(value: unknown, shape: Shape): Values | string {
  const result = shapeValue(value, shape);
  return 'mismatch' in result ? result.mismatch : (result.value as Values);
}

function parseFile(text: string, flags: Values): Values | string {
  const parsed = decodeWholeJson(text.trim() || '{}');
  if (isJsonFailure(parsed)) return parsed.message;
  const whole = decode(parsed.value ?? {}, SHAPES.object);
  if (typeof whole === 'string') return whole;
  // dockerd flattens objects such as `proxies` before it checks the keys.
  const entries = Object.entries(whole).flatMap(([key, value]): [string, unknown][] => {
    const shape = SHAPES[DAEMON_OPTIONS[key]?.type ?? 'string'];
    return isObject(value) && !(typeof shape === 'object' && 'map' in shape)
      ? Object.entries(value)
      : [[key, value]];
  });
  // dockerd accepts a flag's name, such as "insecure-registry", as a key, and then ignores it.
  const isKnown = (key: string) =>
    DAEMON_OPTIONS[key] ?? Object.values(DAEMON_OPTIONS).some(({ flag }) => flag === key);
  const unknown = entries.map(([key]) => key).filter((key) => !isKnown(key));
  if (unknown.length > 0)
    return `the following directives don't match any configuration option: ${unknown.join(', ')}`;
  const twice = entries
    .filter(([key]) => key in flags && key !== 'runtimes')
    .map(([key, value]) => `${key}: (from flag: ${show(flags[key])}, from file: ${show(value)})`);
  if (twice.length > 0)
    return `the following directives are specified both as a flag and in the configuration file: ${twice.join(', ')}`;
  const fields = Object.fromEntries(
    Object.entries(DAEMON_OPTIONS).map(([key, { type }]) => [key, SHAPES[type]]),
  );
  return decode(Object.fromEntries(entries), { struct: 'config.Config', fields });
}

/** Returns the settings, or an error message. */
export function loadSettings(kernel: Kernel, args: readonly string[]): DaemonSettings | string {
  const flags = parseDaemonFlags(args);
  if (typeof flags === 'string') return flags;
  const path = show(flags['config-file'] ?? CONFIG_FILE);
  const blame = `unable to configure the Docker daemon with file ${path}:`;
  if ('config-file' in flags && attempt(() => kernel.find(path)) instanceof SysError)
    return `${blame} open ${path}: no such file or directory`;
  const file = parseFile(readHostFile(kernel, path), flags);
  if (typeof file === 'string') return `${blame} ${file}`;
  // An empty list of a reloadable option is kept, because it clears the earlier value.
  const settings: DaemonSettings = Object.fromEntries(
    Object.entries({ ...file, validate: null, ...flags }).filter(
      ([key, value]) => !isEmpty(value) || (Array.isArray(value) && DAEMON_OPTIONS[key]!.reloads),
    ),
  );
  const [unparsed] = parseErrors(settings);
  if (unparsed) return `${blame} ${unparsed}`;
  const [invalid] = settingsErrors(settings);
  return invalid
    ? `${blame} merged configuration validation from file and command line flags failed: ${invalid}`
    : settings;
}

/** The settings that a reload applies. A key that was removed from daemon.json keeps its value. */
export function reloadable(settings: DaemonSettings): DaemonSettings {
  return Object.fromEntries(
    Object.entries(settings).filter(([key]) => DAEMON_OPTIONS[key]!.reloads),
  );
}

export function raiseNotices(runtime: Runtime, settings: DaemonSettings): void {
  for (const [key, value] of Object.entries(settings)) {
    const { notice, preset } = DAEMON_OPTIONS[key]!;
    if (notice && value !== preset && !isEmpty(value)) runtime.notice(`dockerd ${key}`, notice);
  }
  for (const name of Object.keys(settings.features ?? {}))
    if (name !== 'buildkit' && name !== 'containerd-snapshotter')
      runtime.notice(`dockerd features.${name}`, english`This feature has no effect.`);
}
