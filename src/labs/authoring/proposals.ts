/**
 * Suggests lab checks based on what a user did: check sentences that are true after the user's actions but
 * were false before.
 * Untranslated: its strings are lab syntax.
 */
import { plainImage, withoutDigest, type ContainerSummary } from '../../api/index.ts';
import { parseCheck } from '../format/check.ts';
import { serviceNamed } from '../../sim/conditions/index.ts';
import { clusterOf, type LabView } from '../../sim/conditions/view.ts';

/** The cluster's state at one point in time. `LabView` has no information on volumes, so they are added here. */
export interface ClusterSnapshot extends LabView {
  /** The names of each node's volumes. A node that didn't respond has no entry. */
  readonly volumes: Readonly<Record<string, readonly string[]>>;
}

/** Maximum number of suggestions; more would be redundant. */
const MOST = 8;
/** Networks that Docker creates and attaches without being asked. */
const BUILT_IN_NETWORKS = ['bridge', 'host', 'none', 'ingress', 'docker_gwbridge'];
const ANONYMOUS_VOLUME = /^[\da-f]{64}$/;

export function proposeChecks(before: ClusterSnapshot, after: ClusterSnapshot): string[] {
  const isNew = (sentence: string) => {
    const check = parseCheck(sentence);
    return check !== undefined && check.evaluate(after).done && !check.evaluate(before).done;
  };
  const sentences = [...ofSwarm(after), ...ofServices(before, after), ...ofNodes(before, after)];
  return [...[...new Set(sentences)].filter(isNew), ...ofVolumes(before, after)].slice(0, MOST);
}

function* ofSwarm(after: LabView): Generator<string> {
  const nodes = clusterOf(after)?.nodes ?? [];
  const ready = nodes.filter(({ Status }) => Status.State === 'ready').length;
  const managers = nodes.filter(({ Spec }) => Spec.Role === 'manager').length;
  for (const [name, { raft }] of Object.entries(after.screens))
    if (raft?.role === 'leader') yield `${name} is the leader`;
  yield `the swarm has ${ready} ready ${ready === 1 ? 'node' : 'nodes'}`;
  if (managers > 1) yield `the swarm has ${managers} managers`;
  for (const { Description, Spec, Status } of nodes) {
    const name = Description.Hostname;
    if (!name) continue;
    if (Status.State === 'down') yield `${name} is down`;
    if (Spec.Availability === 'drain') yield `${name} is drained`;
    for (const [key, value] of Object.entries(Spec.Labels))
      yield `${name} has the label ${key}=${value}`;
  }
}

function* ofServices(before: LabView, after: LabView): Generator<string> {
  const {
    services = [],
    tasks = [],
    secrets = [],
    configs = [],
    networks = [],
  } = clusterOf(after) ?? {};
  for (const { ID, Spec, Endpoint } of services) {
    const { Name: name = '' } = Spec;
    const running = tasks.filter(
      (task) =>
        task.ServiceID === ID && task.DesiredState === 'running' && task.Status.State === 'running',
    );
    yield `service ${name} has ${running.length} running ${running.length === 1 ? 'task' : 'tasks'}`;
    const image = withoutDigest(running[0]?.Spec.ContainerSpec?.Image);
    if (image) yield `every running task of ${name} uses ${image}`;
    for (const { PublishedPort } of Endpoint.Ports ?? [])
      yield `service ${name} publishes port ${PublishedPort}`;
    for (const network of networks) {
      yield `service ${name} is in network ${network.Spec.Name}`;
      if (serviceNamed(before, name))
        yield `service ${name} is not in network ${network.Spec.Name}`;
    }
  }
  for (const { Spec } of clusterOf(before)?.services ?? []) yield `service ${Spec.Name} is gone`;
  for (const { Spec } of secrets) yield `secret ${Spec.Name} exists`;
  for (const { Spec } of configs) yield `config ${Spec.Name} exists`;
}

const PROJECT = 'com.docker.compose.project';
/**
 * True for a standalone container. For Compose and Swarm containers, the suggested checks refer to the
 * service instead.
 */
const isOwn = ({ Labels }: ContainerSummary) =>
  Labels[PROJECT] === undefined && Labels['com.docker.swarm.service.id'] === undefined;
const nameOf = ({ Names }: ContainerSummary) => (Names[0] ?? '').slice(1);

function* ofNodes(before: LabView, after: LabView): Generator<string> {
  for (const [node, screen] of Object.entries(after.screens)) {
    const { containers, images, networks } = screen;
    if (screen.power === 'off') yield `${node} is switched off`;
    for (const container of containers.filter(isOwn))
      for (const fact of factsOf(container))
        yield `container ${nameOf(container)} ${fact} on ${node}`;
    for (const container of (before.screens[node]?.containers ?? []).filter(isOwn)) {
      yield `container ${nameOf(container)} is gone from ${node}`;
      for (const network of networksOf(container))
        yield `container ${nameOf(container)} is not in network ${network} on ${node}`;
    }
    for (const project of new Set(containers.flatMap(({ Labels }) => Labels[PROJECT] ?? []))) {
      const count = containers.filter(
        ({ Labels, State }) => Labels[PROJECT] === project && State === 'running',
      ).length;
      yield `project ${project} runs ${count} ${count === 1 ? 'container' : 'containers'}`;
    }
    const used = new Set(containers.map(({ Image }) => Image));
    for (const tag of images.flatMap(({ RepoTags }) => RepoTags ?? []))
      if (!used.has(tag) && !used.has(plainImage(tag))) yield `image ${tag} exists on ${node}`;
    for (const { Name } of [...networks, ...(before.screens[node]?.networks ?? [])]) {
      if (BUILT_IN_NETWORKS.includes(Name)) continue;
      yield `network ${Name} exists on ${node}`;
      yield `network ${Name} is gone from ${node}`;
    }
  }
}

const networksOf = ({ NetworkSettings }: ContainerSummary) =>
  Object.keys(NetworkSettings.Networks ?? {}).filter((name) => !BUILT_IN_NETWORKS.includes(name));

function* factsOf(container: ContainerSummary): Generator<string> {
  yield `is ${container.State}`;
  for (const { PublicPort } of container.Ports)
    if (PublicPort !== undefined) yield `publishes port ${PublicPort}`;
  for (const { Type, Name = '', Source, Destination } of container.Mounts) {
    if (Type === 'bind') yield `mounts ${Source} at ${Destination}`;
    else if (Type === 'volume' && !ANONYMOUS_VOLUME.test(Name))
      yield `mounts volume ${Name} at ${Destination}`;
  }
  for (const network of networksOf(container)) yield `is in network ${network}`;
}

/**
 * Suggests volume checks by comparing the two snapshots' volume lists. Other suggestions are found by evaluating
 * check sentences on the snapshots, but a volume check needs to run a script on a node.
 */
function* ofVolumes(before: ClusterSnapshot, after: ClusterSnapshot): Generator<string> {
  const added = (from: readonly string[], to: readonly string[]) =>
    to.filter((name) => !from.includes(name) && !ANONYMOUS_VOLUME.test(name));
  for (const [node, now] of Object.entries(after.volumes)) {
    const earlier = before.volumes[node] ?? now;
    for (const name of added(earlier, now)) yield `volume ${name} exists on ${node}`;
    for (const name of added(now, earlier)) yield `volume ${name} is gone from ${node}`;
  }
}
