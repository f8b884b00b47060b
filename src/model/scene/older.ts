/** The scenes that the simulator build of 7d17cb3f sends for a what-if. They have worded labels, and no quorum. */
import type { NodeScreen, RaftScreen } from '../../api/index.ts';
import type { ClusterReport } from '../../host/index.ts';
import { modelOf } from '../cluster/model.ts';
import { quorumsOf } from './scene.ts';
import type { Scene, SceneNode, SceneNote, SceneService, SceneTask } from './facts.ts';

type Task = Pick<SceneTask, 'id' | 'state'> & { readonly label: string };
type Node = Omit<SceneNode, 'note' | 'tasks' | 'writes'> & {
  readonly writes: readonly { readonly text: string; readonly isCommitted: boolean }[];
  readonly note: string;
  readonly tasks: readonly Task[];
};

export interface OlderScene extends Pick<Scene, 'cuts' | 'isRegistryDown' | 'requests'> {
  readonly partitions: readonly (readonly Node[])[];
  readonly network: string;
  readonly service?: Omit<SceneService, 'note' | 'pending'> & {
    readonly update: string;
    readonly pending: readonly Task[];
  };
}

function noteOf(text: string): SceneNote | undefined {
  if (text === 'Down' || text === 'Drain') return { kind: text === 'Down' ? 'down' : 'drain' };
  return text ? { kind: 'recorded', text } : undefined;
}

const taskOf = ({ id, state, label }: Task): SceneTask => ({ id, state, note: noteOf(label) });

export function fromOlderScene(scene: OlderScene): Scene {
  const { partitions, service, network } = scene;
  const groups = partitions.map((nodes) => nodes.map(({ name }) => name));
  return {
    ...scene,
    ...quorumsOf(modelOf(reportOf(scene)), groups),
    partitions: partitions.map((nodes) =>
      nodes.map((node) => ({
        ...node,
        note: noteOf(node.note),
        tasks: node.tasks.map(taskOf),
        writes: node.writes.map(({ text, isCommitted }) => ({
          change: { kind: 'described', names: [text] },
          isCommitted,
        })),
      })),
    ),
    network: noteOf(network),
    service: service && {
      ...service,
      note: noteOf(service.update),
      pending: service.pending.map(taskOf),
    },
  };
}

/** Rebuilds enough of the managers' state for the model to judge their quorum. */
function reportOf({ partitions, cuts }: OlderScene): ClusterReport {
  const managers = partitions.flat().filter(({ role }) => role !== '' && role !== 'worker');
  const members = managers.map(({ name }) => ({
    name,
    raftId: name,
    nodeId: name,
    address: '',
    reachable: true,
  }));
  const screenOf = ({ name, role, term = 0, follows = '' }: Node): NodeScreen => {
    const isRunning = role === 'leader' || role === 'candidate' || role === 'follower';
    const raft: RaftScreen | undefined = isRunning
      ? {
          raftId: name,
          role,
          term,
          votedFor: '',
          leader: follows,
          log: [],
          members,
          progress: [],
          votes: [],
        }
      : undefined;
    return {
      name,
      address: '',
      power: 'on',
      info: undefined,
      containers: [],
      images: [],
      networks: [],
      cluster: undefined,
      raft,
      gossip: undefined,
    };
  };
  const isCut = (a: Node, b: Node) =>
    !partitions.some((nodes) => nodes.includes(a) && nodes.includes(b)) ||
    cuts.some(([from, to]) => from === a.name && to === b.name);
  return {
    nodes: managers.map(({ name, power }) => ({
      name,
      address: '',
      power: power === 'off' ? 'off' : 'on',
      frozen: power === 'frozen',
      faults: [],
    })),
    links: managers.flatMap((a) =>
      managers.map((b) => ({
        from: a.name,
        to: b.name,
        cut: isCut(a, b),
        delayUs: 0,
        lossPermille: 0,
      })),
    ),
    screens: Object.fromEntries(managers.map((node) => [node.name, screenOf(node)])),
  };
}
