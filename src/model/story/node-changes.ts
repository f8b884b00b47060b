/** Changes of nodes, their links, and the contents of their engines. */
import type {
  ClusterModel,
  ContainerFacts,
  EngineFacts,
  LinkFacts,
  NetworkFacts,
  NodeFacts,
} from '../cluster/facts.ts';
import { isRunningNode } from '../cluster/find.ts';
import { groupBy } from '../cluster/groups.ts';
import type { Change, Happening, ResourceType } from './facts.ts';
import { changedPairs, missingFrom } from './pairs.ts';

export function* linkChanges(
  before: NetworkFacts,
  { network: after, managers, nodes }: ClusterModel,
): Generator<Change> {
  const isManager = (node: string) => managers.some(({ name }) => name === node);
  const pairs = changedPairs(before.faulty, after.faulty, ({ from, to }) => `${from} ${to}`);
  for (const [kind, group] of groupBy(pairs, ([was, is]) => linkChange(was, is))) {
    if (!kind) continue;
    const ends = group.map(([was, is]) => (is ?? was)!).map(({ from, to }) => [from, to]);
    const names = [...new Set(ends.flat())];
    const from = [...new Set(ends.map(([name]) => name!))];
    const to = [...new Set(ends.map(([, name]) => name!))];
    const affects = [
      ...new Set(ends.flatMap((pair) => pair.filter((_, i) => isManager(pair[1 - i]!)))),
    ];
    const groups = after.partitions;
    const isSplit = groups.length > 1 && groups.join('/') !== before.partitions.join('/');
    const fact: Happening =
      kind !== 'links-cut'
        ? { kind }
        : isSplit
          ? { kind: 'partitioned', groups }
          : { kind, ...(from.length + to.length === names.length && { way: { from, to } }) };
    const gone = nodes.filter((node) => !isRunningNode(node)).map(({ name }) => name);
    yield { fact, names, affects, gone, topic: 'cluster' };
  }
}

function linkChange(was: LinkFacts | undefined, is: LinkFacts | undefined) {
  if (is?.isCut) return was?.isCut ? undefined : 'links-cut';
  if (!is || was?.isCut) return 'links-healed';
  if (is.isSlow && is.delayUs !== was?.delayUs) return 'links-slow';
  return is.lossPermille > 0 && is.lossPermille !== was?.lossPermille ? 'links-lossy' : undefined;
}

export function* nodeChanges(
  before: readonly NodeFacts[],
  after: readonly NodeFacts[],
): Generator<Change> {
  const found: [Happening, string][] = [];
  for (const [was, is] of changedPairs(before, after, ({ name }) => name)) {
    const { name } = (is ?? was)!;
    if (!was || !is) found.push([{ kind: is ? 'node-added' : 'node-deleted' }, name]);
    else
      for (const fact of [...hostFacts(was, is), ...memberFacts(was, is)]) found.push([fact, name]);
    if (was?.engine && is?.engine) yield* engineChanges(name, was.engine, is.engine);
  }
  for (const group of groupBy(found, ([fact]) => JSON.stringify(fact)).values())
    yield { fact: group[0]![0], names: group.map(([, name]) => name), topic: 'cluster' };
}

function* hostFacts(was: NodeFacts, is: NodeFacts): Generator<Happening> {
  if (was.power !== is.power) {
    if (is.power === 'on') yield { kind: was.power === 'off' ? 'powered-on' : 'thawed' };
    else yield { kind: is.power === 'off' ? 'powered-off' : 'frozen' };
  } else if ((was.unknown === 'daemon-stopped') !== (is.unknown === 'daemon-stopped'))
    yield { kind: is.unknown === 'daemon-stopped' ? 'daemon-stopped' : 'daemon-started' };
  const faultsOf = ({ faults }: NodeFacts) => faults.map(({ text }) => text);
  for (const fault of missingFrom(faultsOf(is), faultsOf(was)))
    yield { kind: 'fault-cleared', fault };
  for (const fault of missingFrom(faultsOf(was), faultsOf(is))) yield { kind: 'fault-set', fault };
}

const isOutside = ({ membership }: NodeFacts) => membership === 'inactive' || membership === 'left';

function* memberFacts(was: NodeFacts, is: NodeFacts): Generator<Happening> {
  if (was.membership === 'active' && isOutside(is)) yield { kind: 'left' };
  const old = was.record;
  const now = is.record;
  const role = now?.Spec.Role ?? is.role;
  const hasJoined = is.membership === 'active' && (isOutside(was) || was.membership === 'pending');
  if (hasJoined || (old && now && old.Spec.Role !== role))
    yield { kind: role === 'worker' ? 'became-worker' : 'became-manager' };
  if (!old || !now) return;
  const { Availability, Labels } = now.Spec;
  if (Availability && old.Spec.Availability !== Availability) yield { kind: Availability };
  if (JSON.stringify(old.Spec.Labels) !== JSON.stringify(Labels)) yield { kind: 'labeled' };
  // A new leader first lists every node as Unknown.
  if (is.isDown && !was.isDown) yield { kind: 'down' };
  if (was.isDown && now.Status.State === 'ready') yield { kind: 'back' };
}

export function* resourceChanges(
  type: ResourceType,
  before: readonly string[],
  after: readonly string[],
  nodes?: readonly string[],
): Generator<Change> {
  for (const [was, is] of changedPairs(before, after, (name) => name))
    yield {
      fact: { kind: is ? 'created' : 'removed', type },
      names: [(is ?? was)!],
      nodes,
      topic: `${type}:${is ?? was}`,
    };
}

const tagsOf = ({ images }: EngineFacts) =>
  images.flatMap(({ RepoTags }) => RepoTags ?? []).filter((tag) => !tag.includes('<none>'));
const localNetworksOf = ({ networks }: EngineFacts) =>
  networks.flatMap(({ Name, Scope }) =>
    Scope === 'local' && Name !== 'docker_gwbridge' ? Name : [],
  );

function* engineChanges(node: string, before: EngineFacts, after: EngineFacts): Generator<Change> {
  const nodes = [node];
  if (before.images !== after.images)
    yield* resourceChanges('image', tagsOf(before), tagsOf(after), nodes);
  if (before.networks !== after.networks)
    yield* resourceChanges('network', localNetworksOf(before), localNetworksOf(after), nodes);
  for (const [was, is] of changedPairs(before.containers, after.containers, ({ id }) => id)) {
    const { id, name, taskId } = (is ?? was)!;
    if (taskId !== undefined) continue;
    for (const fact of containerFacts(was, is))
      yield { fact, names: [name], nodes, topic: `container:${id}`, aliases: [id] };
  }
}

const networksOf = ({ record }: ContainerFacts) =>
  Object.keys(record.NetworkSettings?.Networks ?? {});

function* containerFacts(
  was: ContainerFacts | undefined,
  is: ContainerFacts | undefined,
): Generator<Happening> {
  if (!is) return yield { kind: 'container-removed' };
  if (!was) yield { kind: 'container-created' };
  const from = was?.state ?? 'created';
  const to = is.state;
  if (from !== to) {
    if (from === 'created' && to !== 'removing') yield { kind: 'container-started' };
    else if (to === 'running')
      yield { kind: from === 'paused' ? 'container-resumed' : 'container-restarted' };
    if (to === 'paused') yield { kind: 'container-paused' };
    if (to === 'exited' || to === 'restarting')
      yield {
        kind: 'container-exited',
        code: is.exitCode,
        ...(is.endedAs === 'oom' && { isOom: true }),
      };
  }
  if (to === 'running' && is.health && is.health !== 'starting' && is.health !== was?.health)
    yield { kind: is.health };
  if (!was || from !== to || to === 'created') return;
  for (const network of missingFrom(networksOf(was), networksOf(is)))
    yield { kind: 'connected', network };
  for (const network of missingFrom(networksOf(is), networksOf(was)))
    yield { kind: 'disconnected', network };
}
