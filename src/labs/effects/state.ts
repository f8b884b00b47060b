/**
 * A cluster's state as flat facts, without IDs or anything else that depends on timing. Two routes have had the
 * same effect if they lead to the same facts.
 * Untranslated: the strings are keys.
 */
import type { ContainerSummary, NodeScreen, Service } from '../../api';
import { clusterOf, type LabView } from '../../sim/conditions/view';

/** In the order in which they depend on each other, which is the order of repair. */
export const KINDS = [
  'host',
  'node',
  'file',
  'image',
  'network',
  'volume',
  'secret',
  'config',
  'container',
  'project',
  'service',
  'traffic',
] as const;
export type Kind = (typeof KINDS)[number];

export interface LabObject {
  readonly kind: Kind;
  /** `:8080` is whichever container publishes that port. */
  readonly name: string;
  /** The node that has the object, or '' if it belongs to the swarm. */
  readonly node: string;
}

/** Values by `KIND|NODE|NAME|ASPECT`. In a list of changes, '' means that the fact is gone. */
export type State = Readonly<Record<string, string>>;

export const idOf = ({ kind, node, name }: LabObject): string => `${kind}|${node}|${name}`;

export function readKey(key: string): LabObject & { readonly aspect: string } {
  const [kind, node = '', name = '', ...aspect] = key.split('|');
  return { kind: kind as Kind, node, name, aspect: aspect.join('|') };
}

export const plainImage = (image: string): string =>
  image.replace(/^(docker\.io\/)?(library\/)?/, '').replace(/(:latest)?(@sha256:\w+)?$/, '');

type Value = string | number | boolean | null | undefined | readonly (string | undefined)[];
type Aspects = Readonly<Record<string, Value>>;
type Entry = readonly [kind: Kind, node: string, name: string | undefined, aspects: Aspects];

const EXISTS = { exists: true };
const ANONYMOUS = /^[\da-f]{64}$/;

const each = <T>(items: readonly T[] | null | undefined, entry: (item: T) => [string, Value]) =>
  Object.fromEntries((items ?? []).map(entry));

function* containerEntries(node: string, container: ContainerSummary): Generator<Entry> {
  const { Names, Image, Command, State, Ports, Mounts, NetworkSettings } = container;
  const published = Ports.filter(({ PublicPort }) => PublicPort);
  const mounts = Mounts.filter(({ Name = '' }) => !ANONYMOUS.test(Name));
  const image = plainImage(Image);
  const aspects = {
    ...EXISTS,
    image,
    command: Command,
    state: State,
    ...each(published, (port) => [`port ${port.PublicPort}`, port.PrivatePort]),
    ...each(mounts, ({ Name, Source, Destination }) => [`mount ${Name || Source}`, Destination]),
    ...each(Object.keys(NetworkSettings.Networks ?? {}), (name) => [`network ${name}`, true]),
  };
  yield ['container', node, Names[0]!.slice(1), aspects];
  for (const { PublicPort, PrivatePort } of published)
    yield ['container', node, `:${PublicPort}`, { image, [`port ${PublicPort}`]: PrivatePort }];
}

function* nodeEntries(node: string, screen: NodeScreen): Generator<Entry> {
  const { power, info, images, networks, containers } = screen;
  yield ['host', '', node, { power, docker: info?.ServerVersion?.split('.')[0] }];
  const membership = info?.Swarm?.LocalNodeState;
  yield ['node', '', node, { member: membership && (membership === 'inactive' ? 'no' : 'yes') }];
  for (const tag of images.flatMap(({ RepoTags }) => RepoTags ?? []))
    yield ['image', node, plainImage(tag), EXISTS];
  for (const { Name, Scope, Driver } of networks)
    if (Scope === 'local' && !/^(bridge|host|none|docker_gwbridge)$/.test(Name))
      yield ['network', node, Name, { exists: Driver }];
  for (const container of containers)
    if (!('com.docker.swarm.task.id' in container.Labels)) yield* containerEntries(node, container);
}

/** Each option is named after its flag. Defaults are left out, since only some commands write them. */
function serviceAspects({ Spec }: Service, networkName: (id: string) => string): Aspects {
  const { Mode, UpdateConfig, EndpointSpec, TaskTemplate } = Spec;
  const { ContainerSpec: container, Placement, Networks, Resources, ForceUpdate } = TaskTemplate;
  return {
    ...EXISTS,
    image: plainImage(container?.Image ?? ''),
    command: container?.Args?.join(' '),
    replicas: Mode.Replicated?.Replicas,
    forced: ForceUpdate || undefined,
    memory: Resources?.Reservations?.MemoryBytes || undefined,
    rollback: UpdateConfig?.FailureAction === 'rollback',
    ...each(EndpointSpec?.Ports, ({ PublishedPort, TargetPort, PublishMode = 'ingress' }) => [
      `port ${PublishedPort}`,
      `${TargetPort} ${PublishMode}`,
    ]),
    '--constraint': Placement?.Constraints?.map((text) => text.replaceAll(' ', '')),
    '--placement-pref': Placement?.Preferences?.map(({ Spread }) => Spread?.SpreadDescriptor),
    '--network': Networks?.map(({ Target = '' }) => networkName(Target)),
    '--env': container?.Env,
    '--mount': container?.Mounts?.map(({ Source, Target }) => `${Source}:${Target}`),
    '--secret': container?.Secrets?.map(({ SecretName, File }) => `${SecretName}:${File?.Name}`),
    '--config': container?.Configs?.map(({ ConfigName, File }) => `${ConfigName}:${File?.Name}`),
    '--hostname': container?.Hostname,
    '--health-cmd': container?.Healthcheck?.Test?.join(' '),
    '--update-order start-first': UpdateConfig?.Order === 'start-first',
    '--mode global': Boolean(Mode.Global),
  };
}

function* entriesOf(view: LabView): Generator<Entry> {
  for (const [node, screen] of Object.entries(view.screens)) yield* nodeEntries(node, screen);
  if (view.requests?.rate) yield ['traffic', '', 'traffic', { state: view.requests.port }];
  const cluster = clusterOf(view);
  if (!cluster) return;
  for (const { Description, Spec } of cluster.nodes) {
    const labels = each(Object.entries(Spec.Labels ?? {}), ([key, text]) => [`label ${key}`, text]);
    const aspects = { role: Spec.Role, availability: Spec.Availability, ...labels };
    yield ['node', '', Description.Hostname, aspects];
  }
  const networkName = (id: string) => cluster.networks.find(({ ID }) => ID === id)?.Spec.Name ?? id;
  for (const service of cluster.services)
    yield ['service', '', service.Spec.Name, serviceAspects(service, networkName)];
  for (const kind of ['network', 'secret', 'config'] as const)
    for (const { Spec } of cluster[`${kind}s`])
      if (!/^(bridge|host|ingress)$/.test(Spec.Name ?? '')) yield [kind, '', Spec.Name, EXISTS];
}

export function stateOf(view: LabView): State {
  const state: Record<string, string> = {};
  for (const [kind, node, name, aspects] of entriesOf(view))
    for (const [aspect, value] of Object.entries(aspects)) {
      const text = [value ?? []].flat().map(String).toSorted().join(', ');
      if (name && text !== '' && value !== false)
        state[`${idOf({ kind, node, name })}|${aspect}`] = text;
    }
  return state;
}

export function changesBetween(before: State, after: State): State {
  const keys = Object.keys({ ...before, ...after }).filter((key) => before[key] !== after[key]);
  return Object.fromEntries(keys.map((key) => [key, after[key] ?? '']));
}

/** A node that is off lists nothing, which doesn't mean that its objects are gone. */
export const hasChanges = (state: State, changes: State): boolean =>
  Object.entries(changes).every(
    ([key, value]) =>
      (state[key] ?? '') === value && state[`host||${readKey(key).node}|power`] !== 'off',
  );
