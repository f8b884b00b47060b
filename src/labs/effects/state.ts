/**
 * A cluster's objects and their facts, without IDs, placement or anything else that depends on timing. The nodes'
 * reports list the objects, and `survey` reads the rest of their specs. Neither changes the cluster.
 * Untranslated: the strings are keys.
 */
import { isGeneratedName, jsonRequest, plainImage } from '../../api/index.ts';
import type { ContainerDetails, ContainerSummary, NodeScreen } from '../../api/index.ts';
import type { ClusterReport } from '../../host/index.ts';
import { decodeUtf8 } from '../../lib/base/index.ts';
import { leaderOf, type LabView } from '../../sim/conditions/view.ts';
import { entriesIn, idOf, isKind, objectOf, type LabObject, type ObjectId } from './object-id.ts';
import { fileFacts, type Look } from './files.ts';
import { containerFacts, flatten, imageFacts, isAnonymous, portText } from './specs.ts';
import { serviceFacts, UNKNOWN, type Facts, type ImageConfig } from './specs.ts';

/** Null means that an object doesn't exist. An unknown one has no entry. */
export type State = Readonly<Record<ObjectId, Facts | null>>;

/** The nodes' reports, and the faults if the cluster reports them. */
export type Scene = Pick<LabView, 'screens' | 'requests'> &
  Partial<Pick<ClusterReport, 'nodes' | 'links'>>;

export const portsOf = (facts: Facts | null | undefined): string[] =>
  facts?.['--publish']?.match(/(?<=published=)\d+|(?<=^|:)\d+(?=:\d+(\/\w+)?$)/gm) ?? [];

/** The ports inside a container to which its published ones lead, unless it also publishes those numbers. */
export function innerPortsOf(facts: Facts | null | undefined): string[] {
  const targets = facts?.['--publish']?.match(/(?<=target=)\d+|(?<=:)\d+(?=(\/\w+)?$)/gm) ?? [];
  return targets.filter((port) => !portsOf(facts).includes(port));
}

const isTask = ({ Labels }: ContainerSummary) => 'com.docker.swarm.task.id' in Labels;

export function containerOf({ screens }: Scene, { node, name }: LabObject) {
  const isIt = ({ Names, Ports }: ContainerSummary) =>
    Names.includes(`/${name}`) || Ports.some(({ PublicPort }) => name === `:${PublicPort}`);
  return screens[node]?.containers.find((each) => !isTask(each) && isIt(each));
}

/** A container that keeps restarting is running only by chance. */
const stateText = (state: string) => (state === 'restarting' ? 'running' : state);

function hostFacts({ name, power, info }: NodeScreen, { nodes, links }: Scene): Facts {
  const own = nodes?.find((node) => node.name === name);
  const peers = (isHit: (link: NonNullable<typeof links>[number]) => unknown) =>
    links?.filter((link) => link.from === name && isHit(link)).map(({ to }) => to) ?? UNKNOWN;
  return flatten({
    power,
    docker: info?.ServerVersion?.split('.')[0] ?? UNKNOWN,
    'chaos cut': peers(({ cut }) => cut),
    'chaos loss': peers(({ lossPermille }) => lossPermille),
    'chaos freeze': own ? own.frozen : UNKNOWN,
    chaos: own?.faults.map(({ of }) => of) ?? UNKNOWN,
  });
}

type Entry = readonly [id: ObjectId, facts: Facts];

function* nodeEntries(screen: NodeScreen, scene: Scene): Generator<Entry> {
  const { name: node, images, networks, containers } = screen;
  yield [idOf('host', '', node), hostFacts(screen, scene)];
  for (const tag of images.flatMap(({ RepoTags }) => RepoTags ?? []))
    yield [idOf('image', node, plainImage(tag)), {}];
  for (const { Name, IPAM, ...network } of networks)
    if (network.Scope === 'local' && !/^(bridge|host|none|docker_gwbridge)$/.test(Name))
      yield [idOf('network', node, Name), flatten({ ...network, IPAM: { ...IPAM, Config: null } })];
  for (const { Names, State, Ports } of containers.filter((each) => !isTask(each))) {
    const published = Ports.filter(({ PublicPort }) => PublicPort);
    const ports = published.map(({ IP, PublicPort, PrivatePort, Type }) =>
      portText(IP, PublicPort, `${PrivatePort}/${Type}`),
    );
    const facts = flatten({ state: stateText(State), '--publish': ports });
    for (const name of [Names[0]!.slice(1), ...published.map(({ PublicPort }) => `:${PublicPort}`)])
      yield [idOf('container', node, name), facts];
  }
}

function* swarmEntries({ screens }: Scene): Generator<Entry> {
  const { cluster } = leaderOf(screens) ?? {};
  for (const { name, info: own, isStopping } of Object.values(screens)) {
    const status = isStopping ? undefined : own?.Swarm?.LocalNodeState;
    const known = [own?.Swarm, ...(own?.Swarm?.RemoteManagers ?? [])].map((each) => each?.NodeID);
    const isStranger = status === 'active' && cluster?.nodes.every(({ ID }) => !known.includes(ID));
    const inside = isStranger ? 'elsewhere' : 'yes';
    const member = status ? (status === 'inactive' ? 'no' : inside) : UNKNOWN;
    const nodes = cluster?.nodes.filter(({ Description }) => Description.Hostname === name);
    const spec = nodes?.find(({ ID }) => ID === own?.Swarm?.NodeID)?.Spec;
    const facts = member === 'no' ? {} : spec ? flatten(spec) : { '*': UNKNOWN };
    yield [idOf('node', '', name), { ...facts, member }];
  }
  if (!cluster) return;
  yield [idOf('swarm', '', 'swarm'), { '*': UNKNOWN }];
  const networkName = (id: string) => cluster.networks.find(({ ID }) => ID === id)?.Spec.Name ?? id;
  for (const service of cluster.services) {
    const { Spec, UpdateStatus } = service;
    // An update that may yet roll back hasn't settled on a spec.
    const isOpen = UpdateStatus?.State === 'updating' && Spec.UpdateConfig?.FailureAction;
    const facts = isOpen === 'rollback' ? { '*': UNKNOWN } : serviceFacts(service, networkName);
    yield [idOf('service', '', Spec.Name), facts];
  }
  for (const kind of ['network', 'secret', 'config'] as const)
    for (const { Spec } of cluster[`${kind}s`])
      if (!/^(bridge|host|ingress)$/.test(Spec.Name ?? ''))
        yield [idOf(kind, '', Spec.Name), flatten({ ...Spec, Name: null, ...dataOf(Spec) })];
}

const dataOf = (spec: object) =>
  'Data' in spec && typeof spec.Data === 'string' ? { Data: atob(spec.Data).slice(0, 500) } : {};

/** The objects in the nodes' reports. Containers and images have only some of their facts here. */
export function listed(scene: Scene): State {
  const { port, rate } = scene.requests ?? {};
  const entries = [
    ...Object.values(scene.screens).flatMap((screen) => [...nodeEntries(screen, scene)]),
    ...swarmEntries(scene),
  ];
  if (rate) entries.push([idOf('traffic', '', 'traffic'), flatten({ port, rate })]);
  return Object.fromEntries(entries);
}

/** A node that is off lists nothing, and neither does a swarm without a leader. Their objects aren't gone. */
function isVisible({ kind, node, name }: LabObject, { screens }: Scene): boolean {
  if (kind === 'traffic') return true;
  if (kind === 'host' || kind === 'node') return name in screens;
  if (node) return screens[node]?.info !== undefined && !screens[node].isUnattached;
  const isOutside = ({ info }: NodeScreen) => info?.Swarm?.LocalNodeState === 'inactive';
  return leaderOf(screens)?.cluster !== undefined || Object.values(screens).every(isOutside);
}

/** Null if the object doesn't exist, and undefined if the node doesn't answer. */
export async function read<T>(look: Look, node: string, path: string) {
  const answer = await look(node, jsonRequest('GET', path)).catch(() => undefined);
  if (answer?.status === 200) return JSON.parse(decodeUtf8(answer.body)) as T;
  return answer?.status === 404 ? null : undefined;
}

interface HistoryEntry {
  readonly Created: number;
  readonly CreatedBy: string;
}

const DAY_SECONDS = 86_400;

async function specOf(object: LabObject, scene: Scene, look: Look) {
  const { kind, node, name } = object;
  const get = <T>(path: string) => read<T>(look, node, path);
  const inspect = (image: string) => get<{ Config: ImageConfig | null }>(`/images/${image}/json`);
  if (kind === 'file') {
    const [owner = ''] = name.split(':');
    const isGone = !name.startsWith('/') && !containerOf(scene, { ...object, name: owner });
    return isGone ? undefined : fileFacts(node, name, look);
  }
  if (kind === 'swarm') {
    const leader = leaderOf(scene.screens)?.name;
    const swarm = leader ? await read<{ Spec: object }>(look, leader, '/swarm') : null;
    return swarm && flatten({ ...swarm.Spec, Name: null });
  }
  if (kind === 'volume') {
    const volume = await get<object>(`/volumes/${name}`);
    return volume && flatten({ ...volume, Name: null });
  }
  if (kind === 'image') {
    const image = await inspect(name);
    const history = image && (await get<HistoryEntry[]>(`/images/${name}/history`));
    // The steps of the base image are much older than the image's own.
    const steps = history
      ?.filter(({ Created }) => Created > history[0]!.Created - DAY_SECONDS)
      .map(({ CreatedBy }) => CreatedBy.replace(/\/bin\/sh -c (#\(nop\) +)?| # buildkit$/g, ''));
    const Dockerfile = steps?.toReversed().join('\n') ?? UNKNOWN;
    return image && { ...imageFacts(image.Config ?? {}), ...flatten({ Dockerfile }) };
  }
  const id = containerOf(scene, object)?.Id;
  const details = id === undefined ? null : await get<ContainerDetails>(`/containers/${id}/json`);
  if (!details) return details;
  const image = await inspect(details.Image);
  const facts = image ? containerFacts(details, image.Config ?? {}) : { '*': UNKNOWN };
  const isNamed = name.startsWith(':') && !isGeneratedName(details.Name);
  const naming = isNamed && { '--name': details.Name.slice(1) };
  return { ...facts, ...naming, state: stateText(details.State.Status) };
}

/** The whole specs of some objects. */
export async function survey(ids: readonly ObjectId[], scene: Scene, look: Look): Promise<State> {
  const state = listed(scene);
  const entries = ids.map(async (id) => {
    const object = objectOf(id);
    if (!isVisible(object, scene)) return [];
    const isDeep = isKind(id, 'swarm', 'file', 'volume', 'image', 'container');
    const facts = isDeep ? await specOf(object, scene, look) : (state[id] ?? null);
    return facts === undefined ? [] : [[id, facts] as const];
  });
  return Object.fromEntries((await Promise.all(entries)).flat());
}

/** The IDs of the named volumes, which the nodes' reports lack. */
export async function volumesOf({ screens }: Scene, look: Look): Promise<ObjectId[]> {
  const lists = Object.keys(screens).map(async (node) => {
    const found = await read<{ Volumes: { Name: string }[] | null }>(look, node, '/volumes');
    const names = (found?.Volumes ?? []).map(({ Name }) => Name).filter((n) => !isAnonymous(n));
    return names.map((name) => idOf('volume', node, name));
  });
  return (await Promise.all(lists)).flat();
}

const isSameValue = (aspect: string, own: string, lab: string) =>
  own === lab ||
  own === UNKNOWN ||
  lab === UNKNOWN ||
  (/^(--)?image$/.test(aspect) && own.split(' ').some((name) => lab.split(' ').includes(name)));

/** The aspects in which two objects differ. If one has the aspect `*`, only those that it lists are known. */
export function mismatches(own: Facts | null, lab: Facts | null): string[] {
  if (!own || !lab) return own === lab ? [] : ['exists'];
  // Two parsed files are compared by meaning, and any others by text.
  const unused = own['meaning'] && lab['meaning'] ? 'text' : 'meaning';
  return Object.keys({ ...own, ...lab }).filter((aspect) => {
    const [mine, wanted] = [own, lab].map((facts) => facts[aspect] ?? facts['*'] ?? '');
    return aspect !== unused && !isSameValue(aspect, mine!, wanted!);
  });
}

/** Whether the nodes' reports agree with some changes, as far as they go. */
export function agreesWith(changes: State, scene: Scene): boolean {
  const state = listed(scene);
  return entriesIn(changes).every(([id, facts]) => {
    const object = objectOf(id);
    const own = state[id] ?? null;
    if (isKind(id, 'file', 'volume')) return true;
    const isPartial = own && isKind(id, 'container', 'image');
    // Only a running container lists its ports.
    const ports = own?.['state'] === 'running' && { '--publish': '' };
    const known = isPartial ? { '*': UNKNOWN, ...ports, ...own } : own;
    return isVisible(object, scene) && mismatches(known, facts).length === 0;
  });
}
