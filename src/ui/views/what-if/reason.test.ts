import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { NEWEST_VERSION } from '../../../api/versions/index.ts';
import { demoNamed, type ForkRecording } from '../../../host/index.ts';
import { createHost } from '../../../host/create.ts';
import { playBoth, prepareDemo, readWhatIf } from '../../../labs/texts.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { modelOf, withEvents, type ClusterEvent } from '../../../model/index.ts';
import { sample } from '../../../testing/sample.ts';
import { reasonOf } from './reason.ts';

const host = createHost('inline', {
  seed: 1,
  nodes: 1,
  hub: 'real',
  paused: true,
  engineVersion: NEWEST_VERSION,
});
const started = host.start();
afterAll(() => host.stop());
afterEach(() => void vi.restoreAllMocks());
let prepared = '';

/** The events of a recording as the story has them, timed from its first frame. */
function eventsOf({ reports }: ForkRecording): readonly ClusterEvent[] {
  const start = reports![0]!.now!;
  let events: readonly ClusterEvent[] = [];
  let before = modelOf(reports![0]!);
  for (const report of reports!) {
    const model = modelOf(report, before);
    events = withEvents(events, before, model, report.now! - start, report.now! - start);
    before = model;
  }
  return events;
}

/** Plays the lines on a demo's swarm. `secondOf` is the time of the first such event on the changed side. */
async function compare(name: string, lines: string) {
  await started;
  if (prepared !== name) await prepareDemo(host, demoNamed(name)!, 1);
  prepared = name;
  const fork = vi.spyOn(host, 'fork');
  const whatIf = readWhatIf(`A | B\n${lines}`.split('\n'))!;
  const forks = await playBoth(host, whatIf, 0);
  const events = eventsOf((await fork.mock.results.at(-1)!.value) as ForkRecording);
  const secondOf = (kind: string) => {
    expect(events.map(({ fact }) => fact.kind)).toContain(kind);
    return events.find(({ fact }) => fact.kind === kind)!.at / SECOND_US;
  };
  return { reason: reasonOf(forks, whatIf.titles), secondOf, forks };
}

const UNRELATED =
  'node1$ docker service create -d --name cache --replicas 2 --constraint node.hostname!=node2 redis';
const ONLY_ON_NODE2 =
  'node1$ docker service update -d --replicas 1 --constraint-add node.hostname==node2 demo-web';

interface Case {
  readonly demo: string;
  readonly setup?: string;
  /** The fault, and a wait until the cluster has healed or settled. */
  readonly lines: string;
  readonly reason: RegExp;
  /** The kinds of the events that the reason's seconds lie between. Without a first, they count from the start. */
  readonly span: readonly [from: string | undefined, to: string];
  /** The seconds by which the events may be off. */
  readonly slack?: number;
}

const CASES: Readonly<Record<string, Case>> = {
  'an election': {
    demo: 'leader-crash',
    lines: 'change chaos crash node1\nwait 30s',
    reason: /^B: the managers had a quorum, but needed (\d+) s to elect a leader\.$/,
    span: ['powered-off', 'wins'],
  },
  'lost tasks': {
    demo: 'container-killed',
    lines: 'change chaos crash node2\nwait 25s',
    reason: /^B: up to 33% of the tasks of demo-web were gone, and Swarm took (\d+) s to notice\.$/,
    span: ['powered-off', 'down'],
  },
  'lost tasks on a node with another fault': {
    demo: 'container-killed',
    lines: 'chaos disk-full node2\nchange chaos crash node2\nwait 25s',
    reason: /^B: up to 33% of the tasks of demo-web were gone, and Swarm took (\d+) s to notice\.$/,
    span: ['powered-off', 'down'],
  },
  'no container': {
    demo: 'container-killed',
    setup: ONLY_ON_NODE2,
    lines: 'change node2$ docker kill $(docker ps -q)\nwait 10s',
    reason: /^B: for (\d+) s, no container of demo-web was running, so nothing could answer\.$/,
    span: ['task-exited', 'task-running'],
  },
  'no suitable node': {
    demo: 'container-killed',
    setup: ONLY_ON_NODE2,
    lines: 'wait 3s\nchange chaos crash node2\nwait 25s',
    reason: /^B: from second (\d+) on, no container of demo-web .* No other node was suitable\.$/,
    span: [undefined, 'powered-off'],
  },
  'a shortage of CPU': {
    demo: 'too-few-replicas',
    lines: 'change chaos traffic rate 12\nwait 8s\nchaos traffic rate 1\nwait 25s',
    reason: /^B: for (\d+) s, demo-shop needed more CPU time than it got/,
    span: ['falls-behind', 'catches-up'],
    // The story waits two seconds before it calls a queue worked off.
    slack: 3,
  },
  'a lost quorum': {
    demo: 'leader-crash',
    lines: 'change chaos crash node2,node3\nwait 6s\nchange chaos start node2\nwait 30s',
    reason: /^B: for (\d+) s, no majority of the managers could reach each other/,
    span: ['powered-off', 'powered-on'],
    slack: 2,
  },
  'a quorum that stays lost': {
    demo: 'leader-crash',
    lines: 'wait 2s\nchaos crash node1,node2\nwait 6s',
    reason: /^Both sides: from second (\d+) on, no majority of the managers/,
    span: [undefined, 'powered-off'],
  },
};

const scriptOf = ({ setup = '', lines }: Case, first = '') =>
  `${first}\n${setup}\n${first + setup === '' ? '' : 'wait 15s'}\nwatch\n${lines}`;

test.each(sample(Object.entries(CASES), 8))(
  'the seconds of %s are those of the events',
  async (_name, each) => {
    const { reason, secondOf } = await compare(each.demo, scriptOf(each));
    expect(reason).toMatch(each.reason);
    const [from, to] = each.span;
    const measured = secondOf(to) - (from === undefined ? 0 : secondOf(from));
    const claimed = Number(each.reason.exec(reason!)![1]);
    expect(Math.abs(claimed - measured), reason).toBeLessThanOrEqual(each.slack ?? 0.75);
  },
);

test.each(Object.entries(CASES))(
  'a longer wait doesn’t change the reason of %s',
  { tags: ['slow'] },
  async (_name, each) => {
    const { reason } = await compare(each.demo, scriptOf(each));
    expect((await compare(each.demo, `${scriptOf(each)}\nwait 30s`)).reason).toBe(reason);
  },
);

// The managers' reasons aren't about a service.
test.each(Object.entries(CASES).filter(([, { demo }]) => demo !== 'leader-crash'))(
  'an unrelated service doesn’t change the reason of %s',
  { tags: ['slow'] },
  async (_name, each) => {
    const { reason } = await compare(each.demo, scriptOf(each, 'node1$ true'));
    expect((await compare(each.demo, scriptOf(each, UNRELATED))).reason).toBe(reason);
  },
);

test.each([
  ['leader-crash', 'change chaos crash node2', 'Both sides kept their quorum and their leader.'],
  [
    'leader-crash',
    'change chaos crash node1',
    'B: the managers had a quorum, but hadn’t elected a leader by the end.',
  ],
  ['container-killed', 'change node1$ true', 'Both sides always had a running container.'],
  [
    'container-killed',
    'change chaos crash node2',
    'B: up to 33% of the tasks of demo-web were gone, and Swarm hadn’t noticed by the end.',
  ],
])('in %s, %j has a reason without seconds', { tags: ['slow'] }, async (name, lines, reason) => {
  expect((await compare(name, `${lines}\nwait 6s`)).reason).toBe(reason);
});

test('the chart of a long comparison has all its failures', { tags: ['slow'] }, async () => {
  const { forks } = await compare('container-killed', 'change chaos crash node2\nwait 90s');
  const { failed, seconds } = forks[1]!.frames.at(-1)!.requests!;
  expect(failed).toBeGreaterThan(0);
  expect(seconds.reduce((sum, [, bad]) => sum + bad, 0)).toBe(failed);
});
