/**
 * Limits on memory and CPUs that the daemon refused. They go by its message, which real nodes report too.
 * Untranslated: the strings are Docker's messages and settings.
 */
import { flagValues, type ApiFailure, type DockerCall } from '../../commands/facts.ts';
import type { Fix } from '../chain.ts';
import { follow, type Finding } from '../finding.ts';
import { commandLine } from '../recreate.ts';
import { retryWithFlag } from '../refusals/refused.ts';
import { retryFix } from '../retry.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import { replaceIn, yamlKey, type Place } from '../settings.ts';
import { composeFilesOf } from './compose-files.ts';
import { causeAt, inspect, type Site } from './site.ts';
import type { HostFact } from './words.ts';

interface RefusedLimit extends ApiFailure {
  readonly site: Site;
  readonly call: DockerCall;
}

export async function explainLimit(site: Site, call: DockerCall, error: ApiFailure): Answer {
  if (error.object !== 'container') return undefined;
  return firstOf([smallMemory, smallSwap, largeReservation, keptSwap, tooManyCpus, absentCpus], {
    ...error,
    site,
    call,
  });
}

/** The daemon found the memory limit or the reservation below its minimum. */
const smallMemory = rule('memory below the minimum', async (refused: RefusedLimit) => {
  const which = /minimum memory (limit|reservation) allowed is 6MB/i.exec(refused.message)?.[1];
  const given =
    which && (await settingOf(refused, which === 'limit' ? 'memory' : 'memory-reservation'));
  if (!given) return undefined;
  const { setting, value } = given;
  return /^\d+$/.test(value)
    ? given.say({ kind: 'memory-without-unit', setting, value }, `${value}m`)
    : given.say({ kind: 'memory-below-minimum', setting, value });
});

/** The daemon found the swap limit below the memory limit, or without one. */
const smallSwap = rule('swap limit below memory', async (refused: RefusedLimit) => {
  const isIt = /memoryswap limit should be larger|when using memoryswap/i.test(refused.message);
  const swap = isIt && (await settingOf(refused, 'memory-swap'));
  if (!swap) return undefined;
  const { setting, value } = swap;
  const limit = (await settingOf(refused, 'memory'))?.value;
  return limit
    ? swap.say({ kind: 'swap-below-memory', setting, value, limit }, limit)
    : swap.say({ kind: 'swap-without-memory', setting });
});

/** The daemon found the reservation above the memory limit. */
const largeReservation = rule('reservation above the limit', async (refused: RefusedLimit) => {
  if (!/less than memory reservation/i.test(refused.message)) return undefined;
  const reservation = await settingOf(refused, 'memory-reservation');
  const limit = (await settingOf(refused, 'memory'))?.value;
  if (!reservation || !limit) return undefined;
  const { setting, value } = reservation;
  return reservation.say({ kind: 'reservation-above-limit', setting, value, limit }, limit);
});

/** The daemon refused to raise the memory limit above the swap limit that the container has. */
const keptSwap = rule('update keeps the swap limit', async (refused: RefusedLimit) => {
  const { site, call, name, message } = refused;
  const value = flagValues(call, 'memory').at(-1);
  if (!value || !/already set memoryswap limit/i.test(message)) return undefined;
  const container = await site.q.container(site.node, name);
  if (!container) return undefined;
  const mebibytes = Math.round((container.HostConfig.MemorySwap ?? 0) / 2 ** 20);
  const doubled = value.replace(/^[\d.]+/, (number) => String(2 * Number(number)));
  const words = call.words.toSpliced(call.words.indexOf('update') + 1, 0, '--memory-swap', doubled);
  return causeAt(
    { ...site, container },
    mebibytes > 0 ? { kind: 'swap-limit-kept', value, mebibytes } : { kind: 'swap-limit-unset' },
    inspect(container, 'HostConfig.MemorySwap'),
    retryFix(site.q, call, { words }),
  );
});

const SHOW_CPUS = "docker info -f '{{.NCPU}}'";

/** The daemon's message has the number of its CPUs, and the limit is higher. */
const tooManyCpus = rule('more CPUs than the node', async (refused: RefusedLimit) => {
  const cpus = /there are only (\d+) CPUs available/.exec(refused.message)?.[1];
  const given = cpus && (await settingOf(refused, 'cpus'));
  if (!given || given.value.startsWith('-')) return undefined;
  const { setting, value } = given;
  return given.say(
    { kind: 'too-many-cpus', setting, value, node: refused.node, cpus },
    cpus,
    SHOW_CPUS,
  );
});

/** The daemon's message lists the CPUs that a cpuset can have. */
const absentCpus = rule('cpuset beyond the node', async (refused: RefusedLimit) => {
  const cpus = /CPUs are not available.*available: ([\d,-]+)/.exec(refused.message)?.[1];
  const given = cpus && (await settingOf(refused, 'cpuset-cpus'));
  if (!given) return undefined;
  const { setting, value } = given;
  return given.say(
    { kind: 'cpuset-unavailable', setting, value, node: refused.node, cpus },
    cpus,
    SHOW_CPUS,
  );
});

/** The Compose keys for each flag. */
const KEYS = {
  memory: ['deploy.resources.limits.memory', 'mem_limit'],
  'memory-reservation': ['deploy.resources.reservations.memory', 'mem_reservation'],
  'memory-swap': ['memswap_limit'],
  cpus: ['deploy.resources.limits.cpus', 'cpus'],
  'cpuset-cpus': ['cpuset'],
} as const;
type Flag = keyof typeof KEYS;

/** A limit as the user wrote it. */
interface Setting {
  readonly setting: string;
  readonly value: string;
  /** The cause, with a fix that sets the `better` value. */
  say(fact: HostFact, better?: string, shows?: string): Finding;
}

function settingOf(refused: RefusedLimit, flag: Flag) {
  return refused.call.command.startsWith('compose ')
    ? inFile(refused, flag)
    : inFlags(refused, flag);
}

function inFlags({ site, call }: RefusedLimit, flag: Flag): Setting | undefined {
  const value = flagValues(call, flag).at(-1);
  if (value === undefined) return undefined;
  const setting =
    flag === 'memory' && !call.words.some((word) => /^--memory(=|$)/.test(word))
      ? '-m'
      : `--${flag}`;
  const fixes = (better: string) =>
    retryWithFlag({ q: site.q, call }, setting, (old) => (old === value ? better : old));
  return {
    setting,
    value,
    say: (fact, better, shows) => causeAt(site, fact, shows, better ? fixes(better) : []),
  };
}

async function inFile(
  { site, call, name }: RefusedLimit,
  flag: Flag,
): Promise<Setting | undefined> {
  const files = await composeFilesOf(site, call);
  const service = serviceNamed(files, name);
  for (const file of files.toReversed())
    for (const key of KEYS[flag]) {
      const node = service && yamlKey(file, ['services', service, ...key.split('.')])?.value;
      const { value, line } = (node && (node.target ?? node)) || {};
      const place = file[(line ?? 0) - 1];
      if (value && place) return settingAt(site, call, place, key.replace(/.*\./, ''), value);
    }
  return undefined;
}

/** The service whose container has this name. The longest match wins, because `web` is also in `web-api`. */
function serviceNamed(files: readonly Place[][], container: string): string | undefined {
  const isOwn = (service: string) =>
    container.includes(`-${service}-`) ||
    files.some(
      (file) => yamlKey(file, ['services', service, 'container_name'])?.value.value === container,
    );
  return files
    .flatMap((file) => yamlKey(file, ['services'])?.value.content ?? [])
    .filter(({ kind, value }) => kind === 'scalar' && value && isOwn(value))
    .map(({ value }) => value)
    .sort((a, b) => b.length - a.length)[0];
}

function settingAt(
  site: Site,
  call: DockerCall,
  place: Place,
  setting: string,
  value: string,
): Setting {
  const { path, line } = place;
  const edit = (better: string) =>
    replaceIn(
      place,
      new RegExp(`(?<=${setting}:\\s+)(".*?"|'.*?'|\\$\\{.*?\\}|[^\\s,}]+)`),
      `"${better}"`,
    );
  const fixes = (better: string): Fix[] =>
    retryFix(site.q, call, {}).map((fix) => ({ ...fix, edits: [edit(better)] }));
  return {
    setting,
    value,
    say(fact, better, shows) {
      const showsLine = commandLine(['sed', '-n', `${line}p`, path]);
      const where = causeAt(
        site,
        { kind: 'limit-line', path, line },
        showsLine,
        better ? fixes(better) : [],
      );
      return follow(causeAt(site, fact, shows).links, 'and', where);
    },
  };
}
