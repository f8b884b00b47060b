/** The multi-node scene's objects: the cluster's facts with the words and colors that they are drawn in. */
import type { ActiveFault } from '../../../api/index.ts';
import { language } from '../../../i18n/index.ts';
import { roleWord } from '../words/terms.ts';
import { resourcesOf, serviceWithId } from '../../../model/index.ts';
import type {
  NodeFacts,
  ResourceFacts,
  ServiceFacts,
  TimerFacts,
  UpdateFacts,
} from '../../../model/index.ts';
import type { ClusterState } from '../../state/cluster-store.ts';
import {
  conditionsOf,
  rankOf,
  swarmNumber,
  type Condition,
  type NodeRank,
} from '../words/node-words.ts';
import { islandGroups, type IslandModel } from './islands.ts';
import { containerTile, pastTile, taskTile, type Tile } from './tiles.ts';

export interface NodeModel {
  readonly name: string;
  readonly rank: NodeRank;
  /** The role as drawn. A node without power keeps the role that the managers have on record. */
  readonly role: string;
  readonly isOff: boolean;
  /** An internal error of the simulator powered it off. */
  readonly isCrashed: boolean;
  /** Which of several swarms it is in, from 1; 0 if there is only one. */
  readonly swarm: number;
  readonly conditions: readonly Condition[];
  readonly hasWhy: boolean;
  readonly labels: readonly string[];
  /** Ports that containers publish on this node only. */
  readonly ports: readonly number[];
  readonly meshPorts: readonly number[];
  readonly images: number;
  /** User-defined local networks. */
  readonly networks: readonly string[];
  readonly tiles: readonly Tile[];
  /** The roles, labels and stored objects that a lab asks for. */
  readonly goals?: readonly string[];
  /** Its tiles show their load. */
  readonly hasLoad?: boolean;
  readonly faults?: readonly ActiveFault[];
  readonly timers?: readonly TimerFacts[] | undefined;
}

type Counts = 'desired' | 'running' | 'current' | 'starting' | 'listedRunning';

export interface ServiceModel extends Pick<
  ServiceFacts,
  'id' | 'name' | 'stack' | 'image' | 'mode' | 'ports' | Counts
> {
  /** The name without its stack's prefix, unless another service would then have the same one. */
  readonly label: string;
  /** Tasks that the leader has given up, but that run on. */
  readonly stale: number;
  /** The number of those that are frozen with their node. */
  readonly frozen: number;
  readonly update: UpdateFacts['state'] | undefined;
  readonly hasWhy: boolean;
  /** Tasks without a node. */
  readonly pending: readonly Tile[];
  /** The placement constraints, such as "node.labels.gpu==yes". */
  readonly constraints: readonly string[];
}

export type ResourceModel = ResourceFacts;

export interface SceneModel {
  /** Island by island. */
  readonly nodes: readonly NodeModel[];
  readonly islands: readonly IslandModel[];
  readonly services: readonly ServiceModel[];
  readonly resources: readonly ResourceModel[];
}

const BUILT_IN_NETWORKS = new Set(['bridge', 'host', 'none', 'docker_gwbridge']);
/** The most failed tasks that stay in the picture after a rollback. */
const MAX_PAST = 3;

type SceneSource = Pick<ClusterState, 'model' | 'clock' | 'heartbeats'>;

let inputs: readonly unknown[] = [];
let scene: SceneModel = { nodes: [], islands: [], services: [], resources: [] };

/** A selector for `useCluster`. Parts that didn't change keep their identity, so they aren't rendered again. */
export function selectScene(state: SceneSource): SceneModel {
  const { model, clock } = state;
  const next = [
    model.detailed,
    model.services,
    model.swarms,
    model.network,
    Math.floor(clock.now / 1e6),
    language(),
  ];
  if (next.every((input, i) => input === inputs[i])) return scene;
  const islands = reuse(scene.islands, islandGroups(model));
  const order = islands.flatMap(({ members }) => members);
  const sorted = model.detailed.toSorted((a, b) => order.indexOf(a.name) - order.indexOf(b.name));
  const nodes = reuse(
    scene.nodes,
    sorted.map((node) => nodeOf(node, state)),
  );
  const services = reuse(
    scene.services,
    model.services.map((each) => serviceOf(each, model.services)),
  );
  const resources = reuse(scene.resources, resourcesOf(model));
  // Set only now. React ignores a selector's first error and calls it again while rendering, so it must throw
  // again to reach the error boundary.
  inputs = next;
  const parts = { nodes, islands, services, resources };
  if (Object.values(parts).some((part, i) => part !== Object.values(scene)[i])) scene = parts;
  return scene;
}

function reuse<T>(before: readonly T[], after: readonly T[]): readonly T[] {
  const merged = after.map((item, i) =>
    JSON.stringify(item) === JSON.stringify(before[i]) ? before[i]! : item,
  );
  const isSame = merged.length === before.length && merged.every((item, i) => item === before[i]);
  return isSame ? before : merged;
}

/** Whether an update was paused or rolled back. */
export const isAborted = (update: UpdateFacts | undefined): update is UpdateFacts =>
  update !== undefined && update.state !== 'updating' && update.state !== 'completed';

function serviceOf(service: ServiceFacts, all: readonly ServiceFacts[]): ServiceModel {
  const { id, name, shortName, stack, image, mode, ports, tasks, update } = service;
  return {
    id,
    name,
    label: all.some((other) => other !== service && other.shortName === shortName)
      ? name
      : shortName,
    stack,
    image,
    mode,
    ports,
    desired: service.desired,
    running: service.running,
    current: service.current,
    starting: service.starting,
    stale: tasks.filter(({ phase }) => phase === 'stale').length,
    frozen: tasks.filter(({ phase, isFrozen }) => phase === 'stale' && isFrozen).length,
    listedRunning: service.listedRunning,
    update: update?.state,
    hasWhy:
      isAborted(update) ||
      tasks.some(
        ({ phase, replaces }) =>
          phase === 'failed' || replaces || (phase === 'complete' && mode !== 'job'),
      ),
    pending: tasks
      .filter(({ phase }) => phase === 'pending')
      .map((task) => taskTile(task, service)),
    constraints: service.record.Spec.TaskTemplate.Placement?.Constraints ?? [],
  };
}

function nodeOf(node: NodeFacts, state: SceneSource): NodeModel {
  const { name, role, engine, record, tasks } = node;
  const { model } = state;
  const past = model.services.flatMap((service) =>
    (service.update?.state.startsWith('rollback') ? service.update.failed.slice(0, MAX_PAST) : [])
      .filter((task) => task.node === name && !tasks.some(({ id }) => id === task.id))
      .map((task) => pastTile(task, service)),
  );
  // A swarm that starts formed has location labels, which say nothing while all nodes share them.
  const isTelling = ([key, value]: [string, string]) =>
    (key !== 'rack' && key !== 'zone') ||
    model.nodes.some(
      (other) =>
        other.swarm === node.swarm && other.record && other.record.Spec.Labels?.[key] !== value,
    );
  const isMember = role !== 'standalone';
  return {
    name,
    rank: rankOf(node),
    role: role === 'unknown' ? '' : roleWord(role),
    isOff: node.power === 'off',
    isCrashed: node.crashed !== undefined,
    swarm: swarmNumber(model, node),
    conditions: conditionsOf(node, state),
    hasWhy:
      isMember &&
      (node.isDown ||
        (node.power === 'off' && record !== undefined) ||
        node.standing === 'no-quorum'),
    labels: Object.entries((isMember && record?.Spec.Labels) || {})
      .filter(isTelling)
      .map(([k, v]) => (v ? `${k}=${v}` : k)),
    ports: node.ports,
    meshPorts: node.meshPorts,
    images: engine?.images.length ?? 0,
    networks: (engine?.networks ?? []).flatMap(({ Name, Scope }) =>
      Scope === 'local' && !BUILT_IN_NETWORKS.has(Name) ? [Name] : [],
    ),
    tiles: [
      // Published tasks come first, where requests reach them directly.
      ...tasks
        .map((task) => [task, serviceWithId(model, task.serviceId)!] as const)
        .sort(([, a], [, b]) => Math.sign(b.ports.length) - Math.sign(a.ports.length))
        .map(([task, service]) => taskTile(task, service)),
      ...node.otherContainers.toReversed().map((container) => containerTile(node, container)),
      ...past,
    ],
  };
}
