/**
 * Plays every failure demo with five seeds, and those about load with twelve. A condition that a demo step (beat)
 * waits for must be false when the step starts, and become true in time. The step's checks must hold when the demo
 * pauses after it.
 */
import { describe, expect, it } from 'vitest';
import { playDemo } from '../../bin/labs/verify-demo.ts';
import { readDemo } from '../../labs/demos/read-demo.ts';
import { staleMessages } from '../../../tools/committed/generator.ts';
import { playForStills } from '../../../tools/committed/stills.ts';
import { DEMOS, DEMO_PATIENCE_S, demoNamed, type Demo } from '../../sim/loop/index.ts';
import { IS_GATE, sample } from '../../testing/sample.ts';
import { resetSafetyChecks, checkSafety } from '../../ui/state/safety.ts';
import { modelOf } from '../../model/index.ts';
import { InlineCluster } from './index.ts';

/** The maximum duration of one step (beat) of a built-in demo, in virtual time. */
const LONGEST_BEAT_US = 90_000_000;

function freshCluster(): InlineCluster {
  const cluster = new InlineCluster({ seed: 1, nodes: 3 });
  cluster.runFor(1_000_000);
  return cluster;
}

function expectAsScripted({ beats, failures }: ReturnType<typeof playDemo>, demo: Demo): void {
  expect(failures).toEqual([]);
  expect(beats).toHaveLength(demo.beats.length);
  expect(Math.max(...beats.map(({ from, to }) => to - from))).toBeLessThan(LONGEST_BEAT_US);
}

describe('a built-in demo', () => {
  it.each(DEMOS)('is a short story with one question: $name', ({ beats }) => {
    expect(beats.length).toBeGreaterThanOrEqual(4);
    expect(beats.length).toBeLessThanOrEqual(8);
    expect(beats.filter(({ caption }) => caption.endsWith('?'))).toHaveLength(1);
    for (const { caption, highlight, script } of beats) {
      expect(caption).toMatch(/^((?![.?] ).)+[.?]$/);
      expect(highlight, caption).not.toBe('');
      expect(script.at(-1)?.text, caption).toMatch(/^(until|check) /);
    }
  });

  it.each(sample(DEMOS, 12))('goes as scripted: $name', (demo) => {
    resetSafetyChecks();
    const broken = new Set<string>();
    const onTick = (cluster: InlineCluster) => {
      // Check only the first seven nodes, which include all managers. Any further nodes in a demo are workers.
      const screens = Object.fromEntries(
        cluster.nodes.slice(0, 7).map((name) => [name, cluster.screen(name)]),
      );
      const nodes = Object.values(screens).map(({ name, address, power }) => ({
        name,
        address,
        power,
        frozen: false,
        faults: [],
      }));
      const { managers } = modelOf({ nodes, links: [], screens });
      for (const property of Object.keys(checkSafety(managers, cluster.now))) broken.add(property);
    };
    const { played, files } = playForStills(demo, onTick);
    expectAsScripted(played, demo);
    // The `two-leaders` demo must violate linearizability, and any demo may: as in real Swarm, a deposed leader
    // serves stale reads. No other safety property may be violated.
    expect(broken.delete('linearizable') || demo.name !== 'two-leaders').toBe(true);
    expect([...broken]).toEqual([]);
    expect(staleMessages(`stills ${demo.name}`, files)).toEqual([]);
  });

  // With about one seed in twelve, such as 4, a split vote lets the old leader step down without a rival.
  const firstSeedOf = ({ name }: Demo) => (name === 'two-leaders' ? 5 : 2);
  const seeded = DEMOS.flatMap((demo) =>
    Array.from({ length: demo.group === 'Load' ? 11 : 4 }, (_, i) => ({
      ...demo,
      seed: firstSeedOf(demo) + i,
    })),
  );
  it.skipIf(IS_GATE).each(seeded)('goes as scripted with seed $seed: $name', (demo) =>
    expectAsScripted(playDemo(demo, {}), demo),
  );

  const older = DEMOS.flatMap((demo) => demo.otherEngines!.map((engine) => ({ ...demo, engine })));
  it.skipIf(IS_GATE).each(older)('goes as scripted with Docker $engine: $name', (demo) =>
    expectAsScripted(playDemo(demo, {}), demo),
  );
});

it(
  'repairs what an earlier demo left broken, and adapts to the nodes that have the roles',
  { tags: ['slow'] },
  () => {
    const cluster = freshCluster();
    for (const name of [
      'replace-dead-manager',
      'force-new-cluster',
      'leader-crash',
      'worker-crash',
    ]) {
      expect(cluster.chaos(`demo ${name}`).exitCode).toBe(0);
      let text = '';
      for (let i = 0; i < 60 && !/Demo (finished|failed)/.test(text); i++) {
        cluster.runFor(5_000_000);
        ({ text } = cluster.chaos('demo more'));
      }
      expect(text).toContain(`# ${demoNamed(name)!.beats.at(-1)!.caption}`);
      expect(text).toContain('Demo finished.');
    }
  },
);

describe('the services that a demo removes', () => {
  const create = (name: string) => `docker service create -d --replicas 0 --name ${name} nginx`;
  const names = (cluster: InlineCluster) =>
    cluster.exec('node1', 'docker service ls --format {{.Name}}').stdout.trim().split('\n');

  function play(cluster: InlineCluster, ...lines: string[]): string {
    cluster.chaos(
      `demo play ${encodeURIComponent(['swarm 1 managers 1 workers', ...lines].join('\n'))}`,
    );
    for (let i = 0; i < 100 && !/Demo (finished|failed)/.test(cluster.chaos('demo more').text); i++)
      cluster.runFor(1_000_000);
    return cluster.chaos('demo more').text;
  }

  function ownCluster(): InlineCluster {
    const cluster = new InlineCluster({ seed: 1, nodes: 2 });
    cluster.runFor(1_000_000);
    cluster.exec('node1', `docker swarm init; ${create('demo_db')}; ${create('democracy')}`);
    return cluster;
  }

  it('are those that a demo made, whatever their names', () => {
    const cluster = ownCluster();
    const stack = `echo 'services: {app: {image: nginx}}' | docker stack deploy -d -c - shop`;
    play(cluster, ...[create('web'), create('demo-web'), stack].map((line) => `node1$ ${line}`));
    expect(names(cluster)).toEqual(['demo-web', 'demo_db', 'democracy', 'shop_app', 'web']);
    cluster.exec('node1', `docker service rm demo-web; ${create('demo-web')}`);
    expect(play(cluster)).toContain('Demo finished.');
    expect(names(cluster)).toEqual(['demo-web', 'demo_db', 'democracy']);
    const changes = [create('democracy'), 'docker service rm democracy'];
    expect(
      play(cluster, ...changes.flatMap((line) => ['beat', `node1$ ${line}`, '# Next.'])),
    ).toContain('Demo failed: it needs the name of your service democracy');
    expect(names(cluster)).toContain('democracy');
  });

  it("don't include those of a swarm that it would have to replace", () => {
    const cluster = ownCluster();
    cluster.exec('node2', 'docker swarm init');
    expect(play(cluster)).toMatch(/Demo failed: .* would lose your service demo/);
    expect(names(cluster)).toEqual(['demo_db', 'democracy']);
  });
});

it('copy-up gives the disk space back, even if it is stopped', { tags: ['slow'] }, () => {
  const cluster = freshCluster();
  const isFull = () => cluster.exec('node1', 'df /var').stdout.includes('100%');
  for (const ending of ['stop', 'more']) {
    cluster.chaos('demo copy-up');
    for (let i = 0; i < 60 && !isFull(); i++) cluster.runFor(1_000_000);
    expect(isFull()).toBe(true);
    cluster.chaos(`demo ${ending}`);
    cluster.runFor(20_000_000);
    expect(isFull()).toBe(false);
  }
});

describe('a beat that goes wrong', () => {
  const play = (kind: string, lines: string) => {
    const beat = `## One.\n~~~${kind}\n${lines}\n~~~\n## Two.\n~~~check\nnode1 is the leader\n~~~`;
    return playDemo(readDemo('x', `---\ntype: demo\nmanagers: 1\n---\n${beat}`)!.demo!, {});
  };
  it.each([
    ['play', 'node1$ true\nwait no manager leads', 8, `within ${DEMO_PATIENCE_S} seconds`],
    ['play', 'wait node1 is the leader', 7, 'already true'],
    ['play', 'node1$ false\nchaos crash node1', 7, 'exited with code 1'],
    ['play', 'node1$ sleep 1000', 7, 'took more than'],
    ['play', 'node5$ true', 7, 'no such node'],
    ['play', 'chaos explode', 7, 'not a chaos command'],
    ['check', 'node1 is the leader\nnode1 is a follower', 8, 'is false'],
  ])('fails with its line, and the demo goes on: %s %j', (kind, lines, line, text) => {
    const { beats, failures } = play(kind, lines);
    expect(failures).toEqual([{ beat: 0, line, text: expect.stringContaining(text) as string }]);
    expect(beats.map((beat) => beat.text)).toEqual(['One.', 'Two.']);
  });
});

it('a changed election timeout outlasts a restart, is listed, and is repaired', () => {
  const cluster = freshCluster();
  cluster.exec('node1', 'docker swarm init');
  const timeout = () => cluster.screen('node1').raft!.electionTimeout!;
  for (const line of ['election-timeout 30s', 'restart node1']) cluster.chaos(line);
  cluster.runFor(10_000_000);
  expect(timeout()).toBeGreaterThanOrEqual(30);
  expect(cluster.chaos('list').text).toContain('node1: the election timeout is 30s');
  cluster.chaos('mend');
  expect(timeout()).toBeLessThan(20);
});

describe('chaos demo', () => {
  it('ends on a cluster without nodes, and refuses too many nodes', () => {
    const cluster = new InlineCluster({ seed: 1, nodes: 0 });
    const play = (script: string) => cluster.chaos(`demo play ${encodeURIComponent(script)}`).text;
    expect(play('add 28\n'.repeat(8))).toContain('at most 7 nodes');
    play('beat\nuntil node1 is the leader\n# Never.');
    cluster.runFor(130_000_000);
    expect(cluster.chaos('demo more').text).toContain('not as scripted');
  });

  it('refuses a large demo in a small cluster', () => {
    const { stdout, stderr } = freshCluster().exec('node1', 'chaos demo rack-failure');
    expect(stdout + stderr).toContain('?nodes=100&managers=3');
  });

  it(
    'shows progress in the terminal that started it, and can be stopped',
    { tags: ['slow'] },
    () => {
      const cluster = freshCluster();
      const run = cluster.startExec('node3', 'chaos demo leader-crash');
      cluster.runFor(5_000_000);
      expect(run.stdout).toContain('node2$ docker swarm join --token');
      expect(run.stdout).toContain('chaos crash node1\n');
      expect(cluster.chaos('demo split-vote').text).toContain('"leader-crash" is already running');
      expect(cluster.chaos('demo stop').text).toBe('stopped leader-crash\n');
      cluster.runFor(1_000_000);
      expect(run.exitCode).toBe(130);
    },
  );

  it('replays deterministically from a saved run', { tags: ['slow'] }, () => {
    const cluster = new InlineCluster({ seed: 1, nodes: 3 });
    cluster.chaos('demo leader-crash');
    cluster.runFor(25_000_000);
    const again = InlineCluster.replay(cluster.save(), {});
    expect(again.traceHash()).toBe(cluster.traceHash());
  });
});
