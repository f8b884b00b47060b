/** The selection of facts that makes a scene. */
import { HANDFUL, isLarge, sumOfCounts } from '../../api/index.ts';
import { dotsOf } from '../cluster/dots.ts';
import type {
  ClusterModel,
  ManagerFacts,
  NetworkFacts,
  NodeFacts,
  RequestFacts,
} from '../cluster/facts.ts';
import { managerNamed, nodeNamed } from '../cluster/find.ts';
import { quorumOf } from '../cluster/quorum.ts';
import { gossipOf } from './gossip.ts';
import { sceneLoadOf } from './load.ts';
import { hasLog, writesOf } from './log.ts';
import { storedOn } from './stored.ts';
import { serviceOf, tasksOn } from './tasks.ts';
import type { Scene, SceneNode, SceneNote } from './facts.ts';

const STRIP_SECONDS = 40;
const RECENT_PATHS = 3;
/** A follower's lag is shown from this many Raft log entries. */
const FAR_BEHIND = 100;

/**
 * `subject` is the object that the scene is about, as `KIND:NAME`. If it isn't a service, the newest one is shown.
 */
export function sceneOf(model: ClusterModel, subject = '', view?: string): Scene {
  const [kind, subjectName] = subject.split(':');
  const isService = kind === 'service' || kind === 'load';
  const { nodes, network, requests } = model;
  const isRacked = isLarge(nodes.length);
  const groups = isRacked ? [] : network.partitions;
  const { quorums, acceptsWrites } = quorumsOf(model, groups);
  return {
    partitions: groups.map((names, i) =>
      names.map((name) =>
        nodeOf(nodeNamed(model, name)!, model, kind === 'entry', quorums[i]?.hasQuorum),
      ),
    ),
    quorums,
    acceptsWrites,
    cuts: network.faulty
      .filter(
        ({ from, to, isCut }) => isCut && groups.some((g) => g.includes(from) && g.includes(to)),
      )
      .map(({ from, to }) => [from, to]),
    network: worstLink(network),
    isRegistryDown: nodes.some(({ faults }) => faults.some(({ of }) => of === 'registry')),
    service: serviceOf(model, isService ? subjectName : undefined),
    ...(isRacked && {
      racks: { dots: dotsOf(model), down: nodes.filter(({ isDown }) => isDown).length },
    }),
    ...(view === 'gossip' && {
      gossip: gossipOf(model, kind === 'link' ? subjectName : undefined),
    }),
    ...(requests && { requests: requestsOf(requests) }),
    ...(!isRacked && waitsOf(model)),
  };
}

function waitsOf({ inFlight, timers }: ClusterModel): Pick<Scene, 'inFlight' | 'timers'> {
  const { lives, waiting, failures } = inFlight;
  return {
    ...(lives.length + waiting.length + failures.length > 0 && { inFlight }),
    ...(timers.length > 0 && { timers }),
  };
}

/** Adds the time to a scene that is drawn without a clock, and leaves out most of its traveling requests. */
export function stillOf(scene: Scene, now: number): Scene {
  const { inFlight, timers } = scene;
  if (!inFlight) return timers ? { ...scene, now } : scene;
  return { ...scene, now, inFlight: { ...inFlight, lives: inFlight.lives.slice(-HANDFUL) } };
}

/** Adds the load to the scene of that model. */
export function withLoad(scene: Scene, model: ClusterModel, span = STRIP_SECONDS): Scene {
  const seconds = model.requests?.report.seconds ?? [];
  const from = Math.max(seconds[0]?.second ?? 0, (seconds.at(-1)?.second ?? 0) + 1 - span);
  return { ...scene, load: sceneLoadOf(model, from) };
}

export function quorumsOf(
  { managers }: ClusterModel,
  groups: NetworkFacts['partitions'],
): Pick<Scene, 'quorums' | 'acceptsWrites'> {
  const quorums = groups.map((names) => {
    const own = managers.filter(({ name }) => names.includes(name));
    const side = quorumOf(own);
    if (!side) return null;
    const { reachable, total, hasQuorum, leader } = side;
    const isLeaderCutOff =
      hasQuorum &&
      !leader &&
      own.some(({ state, standing }) => state === 'leader' && standing === 'no-quorum');
    return { reachable, total, hasQuorum, ...(isLeaderCutOff && { isLeaderCutOff }) };
  });
  return { quorums, acceptsWrites: managers.some(({ standing }) => standing === 'commits') };
}

function worstLink({ faulty }: NetworkFacts): SceneNote | undefined {
  const open = faulty.filter(({ isCut }) => !isCut);
  if (open.length === 0) return undefined;
  const permille = Math.max(...open.map(({ lossPermille }) => lossPermille));
  if (permille > 0) return { kind: 'loss', permille };
  return { kind: 'delay', us: Math.max(...open.map(({ delayUs }) => delayUs)) };
}

/** `span` is the number of seconds to keep. */
export function requestsOf(
  { answered, failed, report: { port, seconds } }: RequestFacts,
  span = STRIP_SECONDS,
) {
  return {
    port,
    answered,
    failed,
    seconds: seconds
      .slice(-span)
      .map((second) => [sumOfCounts(second.answered), sumOfCounts(second.failed)] as const),
  };
}

const versionOf = ({ record }: NodeFacts) => record?.Description.Engine.EngineVersion;

function nodeOf(
  node: NodeFacts,
  model: ClusterModel,
  isAboutLog: boolean,
  isOnQuorumSide = false,
): SceneNode {
  const { name, power } = node;
  const manager = managerNamed(model, name);
  const paths =
    model.requests?.report.recent?.filter(({ entry }) => entry === name).slice(-RECENT_PATHS) ?? [];
  const forwardsTo = [
    ...new Set(paths.flatMap((path) => (path.failure || path.node === name ? [] : path.node))),
  ];
  const showsVersion = model.nodes.some(
    (other) => other.isReinstalled || (other.record && versionOf(other) !== versionOf(node)),
  );
  return {
    name,
    power,
    role: manager ? 'manager' : node.role === 'worker' ? 'worker' : '',
    note: noteOf(node, manager, isOnQuorumSide) ?? storedOn(node, model),
    writes: [],
    entry: model.requests?.entries[name],
    version: showsVersion ? versionOf(node) : undefined,
    ...(manager &&
      hasLog(manager) && {
        ...raftOf(manager),
        writes: writesOf(manager, model.managers, isAboutLog),
      }),
    ...(forwardsTo.length > 0 && { forwardsTo }),
    tasks: tasksOn(model, name),
  };
}

function noteOf(
  node: NodeFacts,
  manager: ManagerFacts | undefined,
  isOnQuorumSide: boolean,
): SceneNote | undefined {
  // The chaos command that repairs a fault identifies it in every simulator build.
  for (const { mend, detail } of node.faults) {
    const [verb] = mend.split(' ');
    const time = detail && 'time' in detail && { time: detail.time };
    if (verb === 'disk-full') return { kind: verb };
    if (verb === 'slow-disk') return { kind: verb, ...time };
    if (verb === 'skew') return { kind: 'wrong-clock', ...time };
  }
  if (node.unknown === 'daemon-stopped') return { kind: 'stopped' };
  // Otherwise the label of its partition says so.
  if (isOnQuorumSide && node.standing === 'no-quorum') return { kind: 'no-quorum' };
  if (manager && manager.behind >= FAR_BEHIND) return { kind: 'behind', entries: manager.behind };
  if (node.isDown) return { kind: 'down' };
  return node.record?.Spec.Availability === 'drain' ? { kind: 'drain' } : undefined;
}

function raftOf({ raft, follows }: ManagerFacts): Partial<SceneNode> {
  const { role, term, electionElapsed = 0, electionTimeout = 1 } = raft;
  return {
    role: role === 'pre-candidate' ? 'candidate' : role,
    term,
    timer: role === 'leader' ? 0 : Math.round((100 * electionElapsed) / electionTimeout) / 100,
    follows,
    votes: raft.votes.filter(({ granted }) => granted).length,
    ...(role === 'follower' && { waited: electionElapsed }),
    ...(raft.isStalled && { isSilent: true }),
    ...((raft.firstIndex ?? 1) > 1 && { hasSnapshot: true }),
  };
}
