/**
 * Traefik's own log: logrus lines in version 2, and zerolog lines in version 3.
 *
 * Known differences: there are no colors, a conflict doesn't list its containers, and versions 3.0 to 3.1.1
 * really log to stderr.
 */
import { normalName, traefikMajor, type TraefikProblem } from '../../../api/index.ts';
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import type { Options } from './options.ts';

export interface LogEntry {
  readonly error?: string;
  /** What failed, and the text with which version 2 joins that to the error. */
  readonly context?: readonly [message: string, separator: string];
  /** By default, only the provider's name. */
  readonly fields?: Fields;
}

type Fields = Readonly<Record<string, string | undefined>>;

const pairs = (fields: Fields) =>
  Object.entries(fields)
    .flatMap(([key, value]) =>
      value === undefined
        ? []
        : `${key}=${/^[\w./@-]+$/.test(value) ? value : JSON.stringify(value)}`,
    )
    .join(' ');

function* now(): Sys<string> {
  const { unixUs } = yield* sys.clock();
  return new Date(Math.floor(unixUs / 1000)).toISOString().replace(/\.\d+/, '');
}

/** Version 2 prints this line before it applies its log settings. Version 3 hides it. */
export function* logFlagsLoaded({ major }: Options): Sys<void> {
  if (major === 3) return;
  const fields = { time: yield* now(), level: 'info', msg: 'Configuration loaded from flags.' };
  yield* sys.write(1, `${pairs(fields)}\n`);
}

function errorLine(options: Options, { error, context, ...entry }: LogEntry, time: string): string {
  const { major, providerName, logsJson } = options;
  const { fields = { providerName } } = entry;
  const level = 'error';
  if (major === 2) {
    const msg = `${context?.join('') ?? ''}${error ?? ''}`;
    return logsJson
      ? JSON.stringify({ level, msg, ...fields, time })
      : pairs({ time, level, msg, ...fields });
  }
  const message = context?.[0];
  return logsJson
    ? JSON.stringify({ level, ...fields, error, time, message })
    : `${time} ERR ${message ? `${message} ` : ''}${pairs({ error, ...fields })}`;
}

export function* logError(options: Options, entry: LogEntry): Sys<void> {
  yield* sys.write(1, `${errorLine(options, entry, yield* now())}\n`);
}

/** The lines that Traefik logs for a problem. `ids` are the workload's containers or tasks. */
export function entriesFor(
  { kind, workload, subject, error, router }: TraefikProblem,
  ids: readonly string[],
  { providerName, entries }: Options,
): LogEntry[] {
  const routerName = `${router}@${providerName}`;
  const context = [error, ''] as const;
  if (kind === 'ambiguous-network') return [];
  if (kind === 'no-entry-point')
    return [{ context, fields: { entryPointName: subject, routerName } }];
  if (kind === 'many-services') return [{ context, fields: { providerName, routerName: router } }];
  if (kind === 'conflict') {
    const field = `${/router|service|middleware/.exec(error.toLowerCase())![0]}Name`;
    return [{ context, fields: { providerName, [field]: subject } }];
  }
  if (router) return [{ error, fields: { entryPointName: entries[0]!.name, routerName } }];
  if (kind !== 'no-port' && !/^traefik\.http/i.test(subject))
    return [{ error, context: [`Skip container ${workload}`, ': '] }];
  return ids.map((id) => ({
    error,
    fields: { container: `${normalName(workload)}-${id}`, providerName },
  }));
}

/** Reports a setting that doesn't exist, before Traefik exits. */
export function* logUnknownField(version: string, source: string, field: string): Sys<void> {
  const reason = `field not found, node: ${field}`;
  const error = `command traefik error: ${source === 'file' ? '' : `failed to decode configuration from ${source}: `}${reason}`;
  const time = yield* now();
  const line =
    traefikMajor(version) === 3
      ? JSON.stringify({ level: 'error', error, time, message: 'Command error' })
      : `${time.replaceAll('-', '/').replace('T', ' ').slice(0, -1)} ${error}`;
  yield* sys.write(2, `${line}\n`);
}

/** Version 3 prints these lines before it applies its log settings, and exits. */
export function* logRemovedOption(): Sys<void> {
  const level = 'error';
  const time = yield* now();
  const message =
    'Docker provider `swarmMode` option has been removed in v3, please use the Swarm Provider instead.' +
    'For more information please read the migration guide: https://doc.traefik.io/traefik/v3.0/migration/v2-to-v3/#docker-docker-swarm';
  const error = 'command traefik error: incompatible deprecated static option found';
  for (const line of [
    { level, loader: 'FLAG', time, message },
    { level, error, time, message: 'Command error' },
  ])
    yield* sys.write(2, `${JSON.stringify(line)}\n`);
}
