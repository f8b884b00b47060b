/** The flags of traefik, versions 2 and 3, as far as they are simulated. */
import { pinnedClientOf, traefikMajor, traefikProvider } from '../../../api/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';

interface EntryPoint {
  readonly name: string;
  readonly port: number;
  /** Whether all of its routers use TLS. */
  readonly isTls?: boolean;
  /** Whether it redirects every request to HTTPS. */
  readonly redirects?: boolean;
}

export interface Options {
  readonly version: string;
  readonly major: 2 | 3;
  /** The Engine API version that it insists on. Without one, it negotiates. */
  readonly apiVersion: string | undefined;
  /** The provider's name in logs, and after the `@` in the names of routers and services. */
  readonly providerName: 'docker' | 'swarm';
  readonly logsJson: boolean;
  readonly logLevel: string;
  readonly entries: readonly EntryPoint[];
  readonly hasApi: boolean;
  readonly pingPort: number | undefined;
  readonly hasAccessLog: boolean;
  readonly provider: 'containers' | 'swarm' | undefined;
  /** Containers without `traefik.enable` are served too. */
  readonly isOpen: boolean;
  readonly network: string | undefined;
  /** Enabled providers that aren't simulated. */
  readonly otherProviders: readonly string[];
  /** The interval at which it lists containers or services. */
  readonly refreshUs: number;
  /** Set after `chaos placeholder apps`: the flags that aren't simulated, which then cause only a notice. */
  readonly ignored: readonly string[] | undefined;
}

export const API_PORT = 8080;

/** A substitute for following the engine's events. */
const CONTAINER_REFRESH_US = 3 * SECOND_US;

/** Options for swarms that belong to the other major version. The group is the part that Traefik rejects. */
const FOREIGN = {
  2: /^--?providers\.(?:(swarm)\b|docker\.(refreshseconds))/i,
  3: /^--?providers\.(?:(?:docker|swarm)\.(swarmmoderefreshseconds)|swarm\.(swarmmode)|docker\.(refreshseconds))/i,
};

/** Version 3 explains that it has removed this option. */
export const hasRemovedOption = (flags: readonly string[], version: string) =>
  traefikMajor(version) === 3 &&
  flags.some((flag) => /^--?providers\.docker\.swarmmode(=|$)/i.test(flag));

export const unknownField = (flags: readonly string[], version: string) =>
  flags.flatMap((flag) => FOREIGN[traefikMajor(version)].exec(flag)?.slice(1) ?? []).find(Boolean);

/** Parses a duration such as `5s`. A bare number means seconds. */
export function durationOf(text = ''): number | undefined {
  const [, count, unit] = /^(\d+(?:\.\d+)?)(ms|s|m)?$/.exec(text) ?? [];
  return (
    Math.round(Number(count) * SECOND_US * (unit === 'ms' ? 0.001 : unit === 'm' ? 60 : 1)) ||
    undefined
  );
}

const QUIET =
  /^(api|api\.(dashboard|debug)|log|log\.(level|format)|global\..*|providers\.(docker|swarm)\.(endpoint|watch|swarmmoderefreshseconds|refreshseconds))$/;

function providerOptions(flags: ReadonlyMap<string, string>, version: string) {
  const providers = new Set(
    [...flags.keys()].flatMap((name) => /^providers\.(\w+)/.exec(name)?.[1] ?? []),
  );
  const isSwarm =
    providers.has('swarm') || (flags.get('providers.docker.swarmmode') ?? 'false') !== 'false';
  const providerName = traefikProvider({ version, isSwarm });
  const of = (option: string) => flags.get(`providers.${providerName}.${option}`);
  const pollUs = durationOf(of('refreshseconds') ?? of('swarmmoderefreshseconds'));
  return {
    provider: isSwarm ? 'swarm' : providers.has('docker') ? 'containers' : undefined,
    providerName,
    otherProviders: [...providers].filter((name) => name !== providerName),
    refreshUs: isSwarm ? (pollUs ?? 15 * SECOND_US) : CONTAINER_REFRESH_US,
    isOpen: of('exposedbydefault') !== 'false',
    network: of('network'),
  } as const;
}

/** Options; a text is the flag that is not simulated. */
export function optionsOf(
  args: readonly string[],
  version: string,
  env: Readonly<Record<string, string>>,
  isLenient: boolean,
): Options | string {
  const flags = new Map<string, string>();
  for (const arg of args) {
    const [, name, value = 'true'] = /^--?([^=]+)(?:=(.*))?$/s.exec(arg) ?? [];
    if (name === undefined) return arg;
    flags.set(name.toLowerCase(), value);
  }
  const isOn = (name: string) => flags.has(name) && flags.get(name) !== 'false';
  const has = (prefix: string) => [...flags.keys()].some((name) => name.startsWith(prefix));
  const entries: EntryPoint[] = [];
  const ignored: string[] = [];
  const known = [
    'api.insecure',
    'ping',
    'ping.entrypoint',
    'accesslog',
    'providers.docker',
    'providers.swarm',
  ];
  for (const [name, value] of flags) {
    const entry = /^entrypoints\.([\w-]+)\.address$/.exec(name)?.[1];
    const port = Number(/:(\d+)(?:\/tcp)?$/.exec(value)?.[1]);
    if (entry !== undefined && port > 0)
      entries.push({
        name: entry,
        port,
        isTls:
          has(`entrypoints.${entry}.http.tls`) &&
          flags.get(`entrypoints.${entry}.http.tls`) !== 'false',
        redirects: has(`entrypoints.${entry}.http.redirections`),
      });
    else if (
      !known.includes(name) &&
      !QUIET.test(name) &&
      !/^providers\.(docker|swarm)\.(swarmmode|exposedbydefault|network)$/.test(name)
    )
      ignored.push(`--${name}`);
  }
  if (ignored[0] && !isLenient) return ignored[0];
  const pingEntry = flags.get('ping.entrypoint')?.toLowerCase() ?? 'traefik';
  return {
    version,
    major: traefikMajor(version),
    apiVersion: pinnedClientOf('library/traefik', version)?.api ?? env['DOCKER_API_VERSION'],
    logsJson: flags.get('log.format') === 'json',
    logLevel: flags.get('log.level')?.toUpperCase() ?? 'ERROR',
    entries: entries.length > 0 ? entries : [{ name: 'http', port: 80 }],
    hasApi: isOn('api.insecure'),
    pingPort:
      isOn('ping') || has('ping.')
        ? (entries.find(({ name }) => name === pingEntry)?.port ?? API_PORT)
        : undefined,
    ignored: isLenient
      ? ignored.filter((flag) => !/\.http\.(tls$|redirections)/.test(flag))
      : undefined,
    hasAccessLog: isOn('accesslog'),
    ...providerOptions(flags, version),
  };
}
