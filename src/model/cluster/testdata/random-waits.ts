/** Random faults and changes, and a comparison of the countdowns and badges with what then happens. */
import { BADGE_US, sumOfCounts, type RequestReport } from '../../../api/index.ts';
import { InlineCluster } from '../../../host/inline/index.ts';
import { MILLISECOND_US, RandomStream, SECOND_US } from '../../../lib/base/index.ts';
import { managerNamed, nodeNamed, serviceWithId, taskWithId, timersOn } from '../../index.ts';
import type { ClusterModel, TimerFacts } from '../../index.ts';
import { must } from './swarm.ts';
import { Watcher } from './watcher.ts';

const STEP_US = SECOND_US / 2;
/** An effect can be brief: a node that is marked Down may register again at once. */
const SHORT_STEP_US = 40 * MILLISECOND_US;

const SETUP = [
  'docker service create -q --name web --replicas 3 -p 80:80 --update-delay 2s --update-monitor 3s nginx:1.28',
  'docker service create -q --name deaf --stop-grace-period 2s --restart-delay 2s alpine sleep 1d',
  'docker run -d --name box --stop-timeout 2 alpine sleep 1d',
  'docker run -d --name flaky --restart always alpine false',
];

export function busySwarm(seed: number): InlineCluster {
  const cluster = new InlineCluster({ seed, nodes: 4, managers: 3 });
  for (const command of SETUP) must(cluster, 'node1', command);
  cluster.chaos('traffic 80 5');
  return cluster;
}

const containerOf = ({ nodes }: ClusterModel, { id }: TimerFacts['on']) =>
  nodes
    .flatMap(({ engine }) => engine?.containers ?? [])
    .find((each) => each.id === id || each.taskId === id);

function suspectsOf(model: ClusterModel, name: string) {
  const { address } = nodeNamed(model, name)!;
  return model.nodes.filter(({ gossip }) =>
    gossip?.some((member) => member.address === address && member.state === 'suspect'),
  );
}

type Effect = (on: TimerFacts['on'], before: ClusterModel, after: ClusterModel) => boolean;

/** Each action as the rest of the model shows it, with the milliseconds that it may take. */
const EFFECTS: Partial<Record<TimerFacts['kind'], readonly [number, Effect]>> = {
  heartbeat: [300, ({ id }, a, b) => !nodeNamed(a, id)!.isDown && nodeNamed(b, id)!.isDown],
  suspicion: [
    1,
    ({ id }, a, b) => {
      const still = suspectsOf(b, id).map(({ name }) => name);
      return suspectsOf(a, id).some(({ name }) => !still.includes(name));
    },
  ],
  election: [
    1,
    ({ id }, a, b) => {
      const { raft } = managerNamed(b, id)!;
      const hasRestarted = raft.electionElapsed! < managerNamed(a, id)!.raft.electionElapsed!;
      return hasRestarted && raft.role !== 'follower';
    },
  ],
  'stop-delay': [
    100,
    (on, a, b) =>
      containerOf(a, on)?.state === 'running' &&
      (containerOf(b, on)?.state !== 'running' ||
        b.timers.some(({ id }) => id === `stop-grace ${on.id}`)),
  ],
  'stop-grace': [
    60,
    (on, a, b) =>
      containerOf(a, on)?.state === 'running' && (containerOf(b, on)?.exitCode ?? 137) === 137,
  ],
  restart: [
    1,
    (on, a, b) =>
      containerOf(a, on)?.state === 'restarting' && containerOf(b, on)?.state === 'running',
  ],
  'restart-delay': [
    100,
    ({ id }, a, b) => {
      const { name, record } = taskWithId(a, id)!;
      const mayRun = serviceWithId(b, record.ServiceID!)!.history.filter(
        (task) => task.name === name && task.believed === 'running' && task.id !== id,
      );
      const isStarted = taskWithId(b, id)?.record.DesiredState !== 'ready';
      return record.DesiredState !== 'running' && (isStarted || mayRun.length > 0);
    },
  ],
  'update-delay': [
    100,
    ({ id }, a, b) => {
      const known = serviceWithId(a, id)!.history.map((task) => task.id);
      const hasNewTask = serviceWithId(b, id)!.history.some((task) => !known.includes(task.id));
      // The next slot may be up to date already, or there may be none.
      const waitOf = (model: ClusterModel) => timersOn(model.timers, id)[0]?.countdown!.startedAt;
      return hasNewTask || waitOf(b)! > waitOf(a)!;
    },
  ],
  'update-monitor': [
    100,
    ({ id }, a, b) =>
      serviceWithId(a, id)!.update?.state === 'updating' &&
      serviceWithId(b, id)!.update?.state === 'completed',
  ],
};

export class Audit {
  public watcher: Watcher;
  readonly problems: string[] = [];
  /** The kinds of the countdowns that ran to their end. */
  readonly ended = new Set<string>();
  /** The failures that the badges have shown. */
  shown = 0;
  private streaks: NonNullable<RequestReport['streaks']> = [];

  constructor(watcher: Watcher) {
    this.watcher = watcher;
  }

  /** Runs the cluster, and stops just before each deadline, to see that nothing has reset or canceled it. */
  runFor(us: number): void {
    const { watcher } = this;
    const { cluster } = watcher;
    const until = cluster.now + us;
    let due: { timer: TimerFacts; at: number; before: ClusterModel }[] = [];
    while (cluster.now < until || due.length > 0) {
      const ends = watcher.model.timers.flatMap(({ countdown }) => countdown?.endsAt ?? []);
      const stops = [...ends.map((at) => at - 1), ...due.map(({ at }) => at)];
      cluster.runTo(
        Math.min(
          cluster.now + (due.length > 0 ? SHORT_STEP_US : STEP_US),
          ...stops.filter((at) => at > cluster.now),
        ),
      );
      const model = watcher.look();
      due = due.filter(({ timer: { kind, on, countdown }, before, at }) => {
        this.ended.add(kind);
        if (EFFECTS[kind]![1](on, before, model)) return false;
        if (at <= cluster.now) this.problems.push(`${kind} of ${on.name} at ${countdown!.endsAt}`);
        return at > cluster.now;
      });
      for (const timer of model.timers)
        if (timer.countdown?.endsAt === cluster.now + 1)
          due.push({
            timer,
            before: model,
            at: cluster.now + EFFECTS[timer.kind]![0] * MILLISECOND_US,
          });
      this.countFailures();
    }
  }

  /** Every failure of the traffic's report must be counted once, and be on a badge until that fades. */
  private countFailures(): void {
    const { report, model } = this.watcher;
    const { streaks = [], failed } = report.requests!;
    for (const { id, count, last } of streaks) {
      const before = this.streaks.find((each) => each.id === id);
      const goesOn = before && count >= before.count && last.at - before.last.at < BADGE_US;
      this.shown += count - (goesOn ? before.count : 0);
    }
    this.streaks = streaks;
    const recent = streaks.filter(({ last }) => report.now! - last.at < BADGE_US);
    if (this.shown !== sumOfCounts(failed) || sum(model.inFlight.failures) !== sum(recent))
      this.problems.push(`badges at ${report.now}`);
  }
}

const sum = (all: readonly { readonly count: number }[]) =>
  all.reduce((total, { count }) => total + count, 0);

const movesOf = (a: string, b: string) => [
  `chaos crash ${a}`,
  `chaos freeze ${a}`,
  `chaos partition ${a}`,
  `chaos cut ${a} ${b}`,
  'chaos mend',
  'docker service update -d --force web',
  'docker service update -d --force deaf',
  'docker kill $(docker ps -q -f name=web -f name=deaf)',
  'docker restart box',
];

export function move(cluster: InlineCluster, line: string, node = 'node1'): void {
  if (line.startsWith('chaos ')) cluster.chaos(line.slice('chaos '.length));
  else cluster.startExec(node, line);
}

/** Plays random moves. Halfway, it goes on with a copy of the cluster, as a rewind does. */
export function play(seed: number): Audit {
  const random = new RandomStream(seed, 'waits');
  const pick = <T>(list: readonly T[]) => list[random.below(list.length)]!;
  const audit = new Audit(new Watcher(busySwarm(seed)));
  for (let round = 0; round < 8; round++) {
    if (round === 4) audit.watcher = new Watcher(audit.watcher.cluster.clone());
    const { cluster, model } = audit.watcher;
    const up = model.nodes.filter(({ power }) => power === 'on').map(({ name }) => name);
    const a = pick([model.leader ?? pick(up), pick(up)]);
    const line = pick(movesOf(a, pick(cluster.nodes.filter((name) => name !== a))));
    move(cluster, up.length < 3 ? 'chaos mend' : line, up[0]);
    audit.watcher.look();
    audit.runFor((1 + random.below(20)) * SECOND_US);
  }
  return audit;
}
