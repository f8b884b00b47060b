/**
 * An object's whole spec as flat facts. Every field counts unless `IGNORED` lists it, so a setting that nobody
 * thought of is still compared. `FLAGS` only gives fields the names that a learner types.
 * Untranslated: the strings are fields and flags.
 */
import { plainImage } from '../../api/index.ts';
import type {
  ContainerDetails,
  FileReference,
  MountPoint,
  PortConfig,
  Service,
} from '../../api/index.ts';
import { formatDuration } from '../../lib/go-compat/index.ts';
import { FLAGS } from './field-flags.ts';

/** Values by flag, or else by field. Defaults are left out. The items of a set are sorted, one on each line. */
export type Facts = Readonly<Record<string, string>>;

/** A value that Drydock can't tell. */
export const UNKNOWN = '?';

/** Streams and terminals, bookkeeping, and fields that are compared in their resolved form. */
const IGNORED = new RegExp(
  `(^|\\.)(${[
    'Attach(Stdin|Stdout|Stderr)|Tty|TTY|OpenStdin|StdinOnce|ConsoleSize|ArgsEscaped|MacAddress',
    'Id|ID|Created(At)?|Mountpoint|Scope|Containers|Peers|Status|EnableIPv4|Platforms|ForceUpdate',
    'Binds|ExposedPorts|MaskedPaths|ReadonlyPaths|SwapBytes|Privileges|CAConfig|Raft\\.\\w+Tick',
  ].join('|')})$`,
);
const BOOKKEEPING = /^com\.docker\.(compose\.(?!project=|service=)|stack\.image)/;
const RANDOM = /SWMTKN[\w-]+|\b([\da-f]{64}|[\da-f]{12}|[\da-z]{25})\b/g;
/** The lists whose order matters, and the objects whose keys are data. */
const SEQUENCE = /(Cmd|Entrypoint|Command|Args|Test|Shell)$/;
const MAP = /(Labels|\bOptions|Opts|Sysctls|Tmpfs|Annotations|LogConfig\.Config)$/;

export const FLAG_NAMES = FLAGS.map(([, flag]) => flag);

/** The value that a flag has when a spec leaves it out. */
export const defaultOf = (flag: string): string =>
  FLAGS.find(([, name]) => name === flag)?.[2] ?? '';

const MB = 1024 * 1024;

function numberText(path: string, value: number): string {
  if (/NanoCpus$/i.test(path)) return String(value / 1e9);
  if (/(Memory\w*|ShmSize)$/.test(path) && value > 0 && value % MB === 0) return `${value / MB}m`;
  const isTime = value >= 1e6 && /(Delay|Monitor|Interval|Timeout|Period|Window)$/.test(path);
  return isTime ? formatDuration(value) : String(value);
}

const itemText = (item: unknown): string =>
  typeof item === 'object' && item !== null
    ? Object.entries(flatten(item))
        .map(([name, value]) => `${name.replace(/^--/, '').toLowerCase()}=${value}`)
        .sort()
        .join()
    : String(item);

function valueText(path: string, value: unknown): string {
  if (typeof value === 'number') return numberText(path, value);
  if (typeof value !== 'object') return String(value as string | true);
  if (Array.isArray(value) && SEQUENCE.test(path)) return value.join(' ');
  const items = Array.isArray(value)
    ? value.map(itemText)
    : Object.entries(value!).map(([key, text]) => `${key}=${String(text)}`);
  return [...new Set(items.filter((item) => item && !BOOKKEEPING.test(item)))].sort().join('\n');
}

export function flatten(spec: object, prefix = ''): Record<string, string> {
  const facts: Record<string, string> = {};
  for (const [key, value] of Object.entries(spec) as [string, unknown][]) {
    const path = prefix + key;
    if (value === null || value === undefined || value === false || IGNORED.test(path)) continue;
    if (typeof value === 'object' && !Array.isArray(value) && !MAP.test(path)) {
      Object.assign(facts, flatten(value, `${path}.`));
      continue;
    }
    const [, name = path, standard = '0'] =
      FLAGS.find(([field]) => `.${path}`.endsWith(`.${field}`)) ?? [];
    const text = valueText(path, value).replace(RANDOM, '').trim();
    if (text !== '' && text !== standard) facts[name] = text;
  }
  return facts;
}

/** An image's name and identity. Two images are the same if either is. */
const imageFact = (name: string, id = '') =>
  `${plainImage(name)} ${id.replace('sha256:', '').slice(0, 8)}`.trim();

export const isAnonymous = (volume: string): boolean => /^[\da-f]{64}$/.test(volume);

function mountText({ Type, Name = '', Source, Destination, RW }: MountPoint): string {
  const source = Type === 'tmpfs' ? Type : Name || Source;
  return `${isAnonymous(source) ? '' : `${source}:`}${Destination}${RW ? '' : ':ro'}`;
}

export function portText(ip: string | undefined, host: unknown, target: string): string {
  const address = ip && !/^(0\.0\.0\.0|::)$/.test(ip) ? `${ip}:` : '';
  return `${address}${host ? `${host as string}:` : ''}${target.replace('/tcp', '')}`;
}

export interface ImageConfig {
  readonly Volumes?: object | null;
  readonly ExposedPorts?: object | null;
}

export function imageFacts({ Volumes, ...config }: ImageConfig): Facts {
  const [volumes, ports] = [Volumes, config.ExposedPorts].map((each) => Object.keys(each ?? {}));
  return flatten({ ...config, '--volume': volumes, '--expose': ports });
}

/** What a container inherits belongs to its image, and is left out. */
export function containerFacts(details: ContainerDetails, image: ImageConfig): Facts {
  const { Config, HostConfig, Mounts, NetworkSettings, Name } = details;
  const { PortBindings, NetworkMode, Memory } = HostConfig;
  const networks = Object.entries(NetworkSettings.Networks ?? {});
  const isSwapImplied = 'MemorySwap' in HostConfig && HostConfig.MemorySwap === 2 * Memory;
  const own = flatten({
    ...Config,
    ...HostConfig,
    ...RESOLVED,
    ...(isSwapImplied && { MemorySwap: null }),
    '--volume': Mounts.map(mountText),
    '--publish': Object.entries(PortBindings ?? {}).flatMap(([target, hosts]) =>
      (hosts ?? []).map(({ HostIp, HostPort }) => portText(HostIp, HostPort, target)),
    ),
    '--network': NetworkMode.startsWith('container:') ? 'container' : networks.map(([n]) => n),
    '--network-alias': networks.flatMap(([, { Aliases }]) =>
      (Aliases ?? []).filter((alias) => `/${alias}` !== Name),
    ),
    '--ip': networks.flatMap(([, { IPAMConfig }]) => IPAMConfig?.IPv4Address ?? []),
  });
  const inherited = imageFacts(image);
  const facts = Object.entries(own).flatMap(([name, value]) => {
    const rest = value.split('\n').filter((item) => !inherited[name]?.split('\n').includes(item));
    return rest.length > 0 ? [[name, rest.join('\n')] as const] : [];
  });
  return { ...Object.fromEntries(facts), image: imageFact(Config.Image, details.Image) };
}

const RESOLVED = {
  Image: null,
  Volumes: null,
  Mounts: null,
  PortBindings: null,
  NetworkMode: null,
};

function servicePortText(port: PortConfig): string {
  const { PublishedPort = 0, TargetPort = 0, Protocol = 'tcp', PublishMode } = port;
  const target = `${TargetPort}/${Protocol}`;
  return PublishMode === 'host'
    ? `published=${PublishedPort},target=${target.replace('/tcp', '')},mode=host`
    : portText('', PublishedPort, target);
}

export function serviceFacts({ Spec }: Service, networkName: (id: string) => string): Facts {
  const { Mode, EndpointSpec, TaskTemplate: task } = Spec;
  const { Image = '', Mounts, Secrets, Configs, Labels, ...container } = task.ContainerSpec ?? {};
  const [mode = '', counts] = Object.entries(Mode).find(([, each]) => each) ?? [];
  const networks = [...(task.Networks ?? []), ...(Spec.Networks ?? [])];
  const grant = (source: string, file: FileReference['File']) => {
    const { Name, UID, GID, Mode: bits } = file ?? {};
    const target = Name === source || Name === `/${source}` ? null : Name;
    return { source, target, UID, GID, bits: bits === 0o444 ? null : bits?.toString(8) };
  };
  const facts = flatten({
    ...Spec,
    ...(counts as object),
    Name: null,
    Networks: null,
    Mode: mode.replace(/\BJob/, '-job').toLowerCase(),
    EndpointSpec: { Mode: EndpointSpec?.Mode },
    TaskTemplate: { ...task, ...container, ContainerSpec: null, Networks: null, Runtime: null },
    '--container-label': Object.entries(Labels ?? {}).map((entry) => entry.join('=')),
    '--publish': EndpointSpec?.Ports?.map(servicePortText),
    '--network': networks.map(({ Target = '', Aliases }) =>
      [networkName(Target), ...(Aliases ?? [])].join(',alias='),
    ),
    '--mount': Mounts?.map((mount) => ({ ...mount, Type: mount.Type || 'volume' })),
    '--secret': Secrets?.map(({ SecretName = '', File }) => grant(SecretName, File)),
    '--config': Configs?.map(({ ConfigName = '', File }) => grant(ConfigName, File)),
  });
  const constraints = facts['--constraint']?.replaceAll(' ', '').split('\n').sort().join('\n');
  return {
    ...facts,
    ...(constraints && { '--constraint': constraints }),
    '--image': imageFact(Image, Image.split('@')[1]),
  };
}
