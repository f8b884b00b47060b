/** The table of `chaos` verbs: for each, a command, a measurement of its effect, and what must end it. */
import type { FaultDetail, FaultPlace } from '../../api/index.ts';
import type { InlineCluster } from '../../host/inline/index.ts';
import { fails, output, pings, play, secondsOf, type Step } from './swarm.ts';

/** The reason why a column can't apply to a row. */
export interface Why {
  readonly why: string;
}

export interface Row {
  readonly line: string;
  /** What the command needs, such as the fault that it repairs. */
  readonly given?: readonly Step[];
  /** Whether the command's effect is there. It gets a copy of the cluster, and the command's answer. */
  isHit(cluster: InlineCluster, answer: string): boolean;
  /** Seconds until the effect, or its end, shows. */
  readonly seconds?: number;
  /** Its line in `list`, and its mark in the model. Such a fault must also end by `mend` and by its own repair. */
  readonly fault: readonly [RegExp, FaultDetail['kind'], FaultPlace['kind']] | Why;
  /** `refused`: `undo` says that it can't. */
  readonly undo: 'ends' | 'refused' | Why;
  /** The same command with a target that doesn't exist. It fails, unless it says that it `waits` for one. */
  readonly missing: string | { readonly waits: string } | Why;
  /** What the command does if `node` is powered off, and if it is frozen. `later`: it hits once the node runs. */
  readonly halted: { readonly node: string; readonly off: Halted; readonly frozen: Halted } | Why;
}

type Halted = 'refused' | 'later' | 'now';

const why = (text: string): Why => ({ why: text });
const node4 = (off: Halted, frozen: Halted = off) => ({ node: 'node4', off, frozen });
const NO_TARGET = why('it names no target');
const A_REPAIR = why('it ends a fault');
const AN_EVENT = why('it is over at once, and leaves no fault');
const NO_CHANGE = why('it only prints');

type Measure = Row['isHit'];
const isSilent: Measure = (cluster) => pings(cluster).lost === 10;
const answers: Measure = (cluster) => pings(cluster).lost === 0;
const soloFails: Measure = (cluster) => fails(cluster, 'node1', 'curl -sm 2 node4:8080');
const raftOf = (cluster: InlineCluster, node: string) => cluster.screen(node).raft!;
const viewOf = (cluster: InlineCluster, other: number) =>
  cluster.screen('node1').gossip!.members.find(({ address }) => address.endsWith(`.1${other}`));

/** A lasting fault of node4 or of its links. */
const lasting = (line: string, fault: Row['fault'], isHit: Measure, rest?: Partial<Row>): Row => ({
  line,
  isHit,
  fault,
  undo: 'ends',
  missing: line.replace('node4', 'node9'),
  halted: node4('later'),
  ...rest,
});

/** A lasting fault of the whole cluster. */
const shared = (line: string, fault: Row['fault'], isHit: Measure, rest?: Partial<Row>): Row =>
  lasting(line, fault, isHit, { missing: NO_TARGET, ...rest });

const timer = (line: string, isHit: Measure, rest?: Partial<Row>): Row => ({
  line,
  isHit,
  seconds: 0,
  fault: AN_EVENT,
  undo: 'refused',
  missing: line.replace(/node\d/, 'node9'),
  halted: { node: /node\d/.exec(line)![0], off: 'refused', frozen: 'refused' },
  ...rest,
});

const printing = (line: string, text: RegExp, given: readonly Step[] = []): Row => ({
  line,
  given,
  isHit: (_, answer) => text.test(answer),
  fault: NO_CHANGE,
  undo: NO_CHANGE,
  missing: NO_TARGET,
  halted: NO_TARGET,
});

function duplicatesPings(cluster: InlineCluster): boolean {
  const capture = cluster.startExec('node4', 'tcpdump -lni eth0 icmp');
  pings(play(cluster, 1));
  return capture.stdout.split('echo request').length - 1 > 10;
}

/** Whether a node spreads news to only one peer at a time. */
function gossipsToOne(cluster: InlineCluster): boolean {
  cluster.takeFlights();
  play(cluster, 'node1$ docker service scale -d web=3', 2);
  const rounds = new Map<string, Set<string>>();
  for (const { channel, label, from, to, sentAt } of cluster.takeFlights()) {
    const key = `${from} ${sentAt} ${label}`;
    if (channel === 'gossip') rounds.set(key, (rounds.get(key) ?? new Set()).add(to));
  }
  return [...rounds.values()].every(({ size }) => size < 3);
}

function sendsHeartbeats(cluster: InlineCluster): boolean {
  return cluster
    .takeFlights()
    .some(({ kind, sentAt }) => kind === 'heartbeat' && sentAt >= cluster.now - 1);
}

const NODES: readonly Row[] = [
  lasting('crash node4', [/^node4 is down$/m, 'off', 'node'], isSilent, {
    halted: node4('refused', 'now'),
  }),
  lasting('stop node4', [/^node4 is down$/m, 'off', 'node'], isSilent, {
    halted: node4('refused'),
    seconds: 12,
  }),
  lasting('freeze node4', [/^node4 is frozen$/m, 'frozen', 'node'], isSilent, {
    halted: node4('refused'),
  }),
  lasting('restart node4', AN_EVENT, soloFails, { undo: 'refused', halted: node4('now') }),
  lasting('start node4', A_REPAIR, answers, {
    given: ['crash node4'],
    halted: why('it is the repair of a node that is off'),
  }),
  lasting('thaw node4', A_REPAIR, answers, {
    given: ['freeze node4'],
    halted: why('it is the repair of a frozen node'),
  }),
  shared('power-cut', [/^node1 is down$/m, 'off', 'node'], isSilent, { halted: node4('now') }),
  lasting(
    'slow-disk all 500ms',
    [/^node1: writes take 500ms$/m, 'slow-disk', 'node'],
    (cluster) => secondsOf(cluster, 'node1', 'docker node update --label-add a=b node4') > 0.5,
    { missing: 'slow-disk node9 1s' },
  ),
  lasting('disk-full node4', [/^node4: the disk is full$/m, 'disk-full', 'node'], (cluster) =>
    fails(cluster, 'node4', 'dd if=/dev/zero of=/root/file bs=1M count=1'),
  ),
  lasting('skew node4 2d', [/^node4: the clock is off by 48h$/m, 'skew', 'node'], (cluster) => {
    const [one, four] = ['node1', 'node4'].map((node) => Number(output(cluster, node, 'date +%s')));
    return Math.round((four! - one!) / 3600) === 48;
  }),
];

const LINKS: readonly Row[] = [
  lasting('cut node4', [/^node4 -> node2: cut$/m, 'cut', 'node-links'], isSilent),
  lasting('cut node4 to leader', [/^node4 -> node1: cut\n$/, 'cut', 'links'], isSilent),
  lasting('partition node3,node4', [/^node3 -> node1: cut$/m, 'cut', 'links'], isSilent),
  lasting('heal node4', A_REPAIR, answers, { given: ['cut node4', 'drop node1 node4 5000'] }),
  lasting('delay node1 node4 5m', [/^node1 -> node4: delay 300s$/m, 'delay', 'links'], isSilent),
  lasting(
    'loss node4 50%',
    [/^node4 -> node3: loss 50%$/m, 'loss', 'node-links'],
    (cluster) => pings(cluster).lost > 2,
  ),
  lasting(
    'duplicate node1 to node4 100%',
    [/^node1 -> node4: duplication 100%$/m, 'duplicate', 'links'],
    duplicatesPings,
  ),
  lasting(
    'reorder node4 100%',
    [/^node1 -> node4: reordering 100%$/m, 'reorder', 'node-links'],
    (cluster) => pings(cluster).meanMs > 1.5,
  ),
  lasting(
    'bandwidth all 8kbit',
    [/^node1 -> node4: 8kbit$/m, 'bandwidth', 'all-links'],
    (cluster) => !(pings(cluster, '-s 1000').meanMs < 100),
    { missing: 'bandwidth node9 8kbit' },
  ),
  lasting(
    'drop node1 node4 5000',
    [/^node1 -> node4: drops the next \d+ messages$/m, 'drop', 'links'],
    isSilent,
  ),
  lasting('block node4 icmp', [/^node4: icmp is blocked$/m, 'block', 'node'], isSilent),
  lasting('unblock node4', A_REPAIR, answers, { given: ['block node4 icmp'] }),
  lasting(
    'mtu node4 1000',
    [/^node4: the path MTU is 1000$/m, 'mtu', 'node'],
    (cluster) => pings(cluster, '-M do -s 1200').lost === 10,
  ),
];

const container = (line: string, fault: Row['fault'], isHit: Measure, rest?: Partial<Row>) =>
  lasting(line, fault, isHit, {
    missing: line.replace(/solo|web/, 'nosuch'),
    halted: node4('refused'),
    ...rest,
  });

const CONTAINERS: readonly Row[] = [
  container('kill solo', AN_EVENT, soloFails),
  container(
    'kill web.1',
    AN_EVENT,
    (cluster) => output(cluster, 'node1', 'docker service ps web').includes('non-zero exit (137)'),
    { undo: 'refused', halted: why('"kill solo" covers it') },
  ),
  container('oom solo on node4', AN_EVENT, (cluster) =>
    output(cluster, 'node4', 'docker inspect -f {{.State.OOMKilled}} solo').includes('true'),
  ),
  container('hang solo', [/^node4: container solo is hung$/m, 'hang', 'container'], soloFails),
  container(
    'hang web',
    [/^node2: container web\.\d\.\w+ is hung$/m, 'hang', 'container'],
    (cluster) => fails(cluster, 'node1', 'curl -sm 2 127.0.0.1'),
    { halted: node4('now') },
  ),
  container(
    'delay web 300ms',
    [/^service web: delay 300ms$/m, 'delay', 'service'],
    (cluster) => Math.round(secondsOf(cluster, 'node1', 'curl -s 127.0.0.1') * 10) === 6,
    { halted: node4('later') },
  ),
  container(
    'delay solo 5m',
    [/^container solo on node4: delay 300s$/m, 'delay', 'container'],
    soloFails,
    {
      halted: node4('refused', 'later'),
    },
  ),
  shared(
    'start-time 5s',
    [/^containers take 5s to start$/m, 'start-time', 'cluster'],
    (cluster) => secondsOf(cluster, 'node4', 'docker run --rm nginx:1.28 true') > 5,
  ),
  shared(
    'registry down',
    [/^node4: the registry is unreachable$/m, 'registry-down', 'registry'],
    (cluster) => fails(cluster, 'node4', 'systemctl restart docker && docker pull -q alpine'),
  ),
  lasting(
    'placeholder fail fake',
    [/^placeholders of fake respond with status 500$/m, 'placeholder-fail', 'placeholders'],
    (cluster) => output(cluster, 'node1', 'curl -si node4:9000').includes(' 500 '),
    { missing: { waits: 'placeholder fail nosuch' } },
  ),
  lasting(
    'app fake start=20s',
    why('it is a setting of an app, which mend keeps'),
    (cluster) =>
      fails(cluster, 'node4', 'docker restart -t 0 fake; sleep 3; curl -sfm 2 127.0.0.1:9000'),
    { missing: { waits: 'app nosuch start=5s' } },
  ),
];

const PROTOCOLS: readonly Row[] = [
  timer('campaign node2', (cluster) => raftOf(cluster, 'node2').role !== 'follower'),
  timer('heartbeat node1', sendsHeartbeats),
  timer('probe node1 node4', (cluster) => cluster.screen('node1').gossip?.probe !== undefined),
  timer('expire-suspicion node1', (cluster) => viewOf(cluster, 4)?.state === 'dead', {
    given: ['cut node4', 'probe node1 node4', 1.5],
  }),
  shared(
    'election-timeout 2s',
    [/^node1: the election timeout is 2s$/m, 'election-timeout', 'cluster'],
    (cluster) => {
      const { term } = raftOf(cluster, 'node2');
      return raftOf(play(cluster, 'crash node1', 8), 'node2').term > term;
    },
  ),
  shared('fanout 1', [/^node1: the gossip fan-out is 1$/m, 'fanout', 'cluster'], gossipsToOne, {
    seconds: 15,
  }),
];

const OTHERS: readonly Row[] = [
  {
    line: 'traffic 80 10 on leader',
    isHit: (cluster) => (cluster.requests()?.answered['nginx:1.28'] ?? 0) > 10,
    fault: why('traffic is no fault'),
    undo: why('"chaos traffic stop" ends it'),
    missing: 'traffic 80 10 on node9',
    halted: why('it sends to a node that is down on purpose'),
  },
  shared('mend', A_REPAIR, (cluster) => answers(cluster, '') && !soloFails(cluster, ''), {
    given: ['cut node4', 'hang solo', 'block all icmp', 'delay solo 5s'],
    halted: why('it starts and resumes every node'),
  }),
  shared('undo', A_REPAIR, answers, {
    given: ['cut node4'],
    undo: why('a second undo reverts the command before'),
    halted: NO_TARGET,
  }),
  printing('list', /^node4 is down\n$/, ['crash node4']),
  printing('help mend', /^usage: chaos mend\n/),
  printing('demo', /leader-crash/),
  printing('limits', /not simulated/i),
];

export const ROWS: readonly Row[] = [...NODES, ...LINKS, ...CONTAINERS, ...PROTOCOLS, ...OTHERS];
