/** The objects that a step's checks ask for. The picture draws those that don't exist yet with dashed lines. */
import { taggedImage } from '../../api/index.ts';
import { wordTable } from '../../lib/base/index.ts';
import type { Check } from './lab.ts';

/** An object on one node. `user` is the container that it must be attached to. */
export interface HostGoal {
  readonly kind: 'container' | 'image' | 'port' | 'network' | 'volume' | 'bind';
  readonly name: string;
  readonly node: string;
  readonly user?: string;
}

type SwarmObject = 'service' | 'secret' | 'config';

export type GoalObject =
  | HostGoal
  /** Running containers of the image `name`, or of any image if that is ''. */
  | {
      readonly kind: 'containers';
      readonly name: string;
      readonly node: string;
      readonly count: number;
    }
  /** Running tasks of the service `name`. Without a node, the scheduler has a choice. */
  | {
      readonly kind: 'tasks';
      readonly name: string;
      readonly node?: string;
      readonly count: number;
    }
  /** What a node must be or have, such as "manager", "disk=ssd", "drained", "off" or "29". */
  | {
      readonly kind: 'role' | 'label' | 'state' | 'engine';
      readonly name: string;
      readonly node: string;
    }
  /** The image that all tasks of the service `name` must run. */
  | { readonly kind: 'version'; readonly name: string; readonly image: string }
  | { readonly kind: 'removal'; readonly name: string; readonly of: SwarmObject }
  | { readonly kind: 'swarm'; readonly name: 'node' | 'manager'; readonly count: number }
  | {
      readonly kind: SwarmObject | 'mesh-port' | 'overlay' | 'traffic';
      readonly name: string;
    };

const on = (node: string, kind: HostGoal['kind'], name: string): HostGoal[] => [
  { kind, name, node },
];
const attached = (node: string, user: string, kind: HostGoal['kind'], name: string) => [
  ...on(node, 'container', user),
  { kind, name, node, user },
];
const image = (name: string, node: string) => on(node, 'image', taggedImage(name));
const service = (name: string): GoalObject => ({ kind: 'service', name });
const tasks = (name: string, count: string, node = ''): GoalObject[] => [
  { kind: 'tasks', name, count: Number(count), ...(/^\w+$/.test(node) && { node }) },
];
const nodeState = (node: string, name: string): GoalObject[] => [{ kind: 'state', name, node }];

/** By `Statement.kind`. The arguments are the statement's values, of which the optional ones may be undefined. */
export const DRAWN_STATEMENTS = wordTable<Record<string, (...values: string[]) => GoalObject[]>>({
  'container web is running on node1': (name, state, node) =>
    state === 'gone' ? [] : on(node, 'container', name),
  'container c1 healthy': (node, name, state) =>
    state.toLowerCase() === 'gone' ? [] : on(node || 'node1', 'container', name),
  'container web publishes port 8080 on node1': (name, port, node) =>
    attached(node, name, 'port', port),
  'container web is in network front on node1': (name, not, network, node) =>
    not ? [] : attached(node, name, 'network', network),
  'container db mounts volume data at /var/lib/db on node1': (name, volume, path, _at, node) =>
    attached(node, name, volume ? 'volume' : 'bind', volume || path),
  'node1 runs 2 containers of redis': (node, verb, count, state, name = '') =>
    count !== 'no' && (state ? state === 'running ' : verb === 'runs')
      ? [{ kind: 'containers', name, node, count: Number(count) }]
      : [],
  'image app:1 exists on node1': (name, gone, node) => (gone ? [] : image(name, node)),
  'image localhost:5000/app:1 has been pushed from node1': image,
  'network front exists on node1': (name, gone, node) => (gone ? [] : on(node, 'network', name)),
  'volume data exists on node1': (name, how, node) =>
    how === 'exists' ? on(node, 'volume', name) : [],
  'the swarm has 3 nodes': (count) => [{ kind: 'swarm', name: 'node', count: Number(count) }],
  'the swarm has 3 ready nodes': (count) => [{ kind: 'swarm', name: 'node', count: Number(count) }],
  'the swarm has 3 managers': (count) => [{ kind: 'swarm', name: 'manager', count: Number(count) }],
  'node1 is the leader': (node) => [{ kind: 'role', name: 'leader', node }],
  'node2 is a worker': (node, name) => [{ kind: 'role', name, node }],
  'node2 has the label zone=a': (node, key, value) => [
    { kind: 'label', name: value ? `${key}=${value}` : key, node },
  ],
  'node3 is down': nodeState,
  'node2 is drained': nodeState,
  'node2 is switched off': nodeState,
  'node3 has Docker 28': (node, name) => [{ kind: 'engine', name, node }],
  'service web exists': (name, how) => [
    how === 'exists' ? service(name) : { kind: 'removal', name, of: 'service' },
  ],
  'service web uses image nginx': (name) => [service(name)],
  'every running task of web uses nginx:1.13': (name, tag) => [
    { kind: 'version', name, image: tag },
  ],
  'service web is scaled to 4': tasks,
  'service web has all its replicas running outside rack3': (name) => [service(name)],
  'service web has 5 running tasks': tasks,
  'service web has 5 running tasks on node2 and node3': tasks,
  'service web 3/3': (name, count) => tasks(name, count),
  'service web publishes port 80': (name, port) => [
    service(name),
    { kind: 'mesh-port', name: port },
  ],
  'service web forwards port 8080 to port 80': (name, port) => [
    service(name),
    { kind: 'mesh-port', name: port },
  ],
  'service web is in network back': (name, not, network) =>
    not ? [] : [service(name), { kind: 'overlay', name: network }],
  'secret password exists': (kind, name, gone) => [
    gone ? { kind: 'removal', name, of: kind as SwarmObject } : { kind: kind as SwarmObject, name },
  ],
  'traffic is flowing to port 80': (name) => [{ kind: 'traffic', name }],
});

export const objectsOf = ({ statement }: Check): GoalObject[] =>
  (statement && DRAWN_STATEMENTS[statement.kind]?.(...statement.values)) ?? [];
