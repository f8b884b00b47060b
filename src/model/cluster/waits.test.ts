/** Requests under way and timers, compared with what the cluster really does. */
import { beforeAll, describe, expect, test } from 'vitest';
import { HANDFUL } from '../../api/index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { modelOf, type ClusterModel } from '../index.ts';
import { sceneOf, stillOf } from '../scene/scene.ts';
import { Audit, busySwarm, move, play } from './testdata/random-waits.ts';
import { inject, must } from './testdata/swarm.ts';
import { Watcher } from './testdata/watcher.ts';

const SLOW = { tags: ['slow'] };

let idle: InlineCluster;
beforeAll(() => {
  idle = new InlineCluster({ seed: 1, nodes: 3, managers: 1 });
  must(idle, 'node1', 'docker service create -q --name web --replicas 3 -p 80:80 nginx:1.28');
  idle.runFor(5 * SECOND_US);
});

function watch(...faults: string[]): Watcher {
  const watcher = new Watcher(idle.clone());
  for (const fault of faults) {
    inject(watcher.cluster, fault);
    watcher.after(fault.startsWith('traffic') ? 3 : 0);
  }
  return watcher;
}

const taskOn = ({ model }: Watcher, node: string) =>
  model.services[0]!.tasks.find((task) => task.node === node)!;
const places = ({ inFlight }: ClusterModel) => inFlight.waiting.map(({ place }) => place.key);
const badges = ({ inFlight }: ClusterModel) => inFlight.failures.map(({ id }) => id);

test('a dead node holds requests, and three detectors count', () => {
  const watcher = watch('traffic 80 10');
  expect(watcher.model).toMatchObject({ timers: [], inFlight: { waiting: [], failures: [] } });
  expect(watcher.model.inFlight.lives).toHaveLength(15);

  inject(watcher.cluster, 'crash node2');
  const { lives } = watcher.look().inFlight;
  expect(lives.filter(({ entry, place }) => [entry, place.node].includes('node2'))).toEqual([]);
  expect(watcher.timers()).toEqual(['balancer node2 0/2', 'heartbeat node2']);

  const model = watcher.after(2.5);
  expect(watcher.timers()).toEqual(['balancer node2 1/2', 'suspicion node2', 'heartbeat node2']);
  expect(places(model)).toEqual(['node2']);
  const { running, actual } = sceneOf(model).service!;
  expect(running - actual!).toBe(model.nodes[1]!.tasks.length);
  const { count, oldest } = model.inFlight.waiting[0]!;
  expect(count).toBeGreaterThan(HANDFUL);
  expect(oldest.map(({ sentAt, deadline }) => deadline! - sentAt)).toEqual(
    Array(HANDFUL).fill(2e6),
  );
  expect(new Set(oldest.map(({ entry }) => entry)).size).toBeGreaterThan(1);
  expect(model.inFlight.failures).toMatchObject([
    { id: 'node2 timeout', count: model.requests!.failed },
  ]);
  expect(JSON.stringify(stillOf(sceneOf(model), 0)).length).toBeLessThan(5000);
  expect(watcher.after(0.25).timers.at(-1)).toBe(model.timers.at(-1));

  expect(watcher.after(30)).toMatchObject({ timers: [], inFlight: { waiting: [], failures: [] } });
});

test('each countdown ends in its action, and watching changes nothing', SLOW, () => {
  const cluster = busySwarm(1);
  const unwatched = cluster.clone();
  const audit = new Audit(new Watcher(cluster));
  for (const [line, seconds] of [
    ['docker service update -d --force web; docker service update -d --force deaf', 22],
    ['chaos crash node1', 60],
  ] as const) {
    for (const each of [cluster, unwatched]) move(each, line);
    audit.runFor(seconds * SECOND_US);
    unwatched.runTo(cluster.now);
  }
  expect(audit.problems).toEqual([]);
  expect([...audit.ended].sort().join(' ')).toBe(
    'election heartbeat restart restart-delay stop-delay stop-grace suspicion update-delay update-monitor',
  );
  expect(audit.shown).toBeGreaterThan(0);
  expect(cluster.traceHash()).toBe(unwatched.traceHash());
});

test.each(Array.from({ length: 12 }, (_, i) => i + 1))('random faults, seed %i', SLOW, (seed) => {
  const audit = play(seed);
  expect(audit.problems).toEqual([]);
  expect(audit.ended.size).toBeGreaterThan(0);
});

describe('requests', SLOW, () => {
  test('wait on a cut link, at a frozen node and at a hung task', () => {
    expect(places(watch('traffic 80 10', 'cut node2 node3').after(1.5))).toEqual([
      'node2>node3',
      'node3>node2',
    ]);
    expect(places(watch('traffic 80 10', 'freeze node3').after(1.5))).toEqual(['node3']);
    const watcher = watch('traffic 80 10');
    const { id, name, container } = taskOn(watcher, 'node3');
    inject(watcher.cluster, `hang ${container!.id} on node3`);
    expect(places(watcher.after(3))).toEqual([id]);
    expect(badges(watcher.model)).toEqual([`${id} timeout`]);
    expect(watcher.timers()).toEqual([`no-health-check ${name}`]);
  });

  test('at a high rate, only the answered ones are a sample, which has every task', () => {
    const watcher = watch('traffic 80 100');
    const { lives } = watcher.model.inFlight;
    expect(lives.length).toBeCloseTo(30, -1);
    expect(new Set(lives.map(({ entry, place }) => `${entry} ${place.name}`)).size).toBe(9);
    inject(watcher.cluster, 'traffic 81 100');
    const { inFlight, requests } = watcher.after(1);
    expect(inFlight.lives.filter(({ failure }) => failure)).toHaveLength(requests!.failed);
    expect(badges(watcher.model)).toEqual(['node1 refused', 'node2 refused', 'node3 refused']);
  });

  test('of a user’s curl wait until it gives up', () => {
    const watcher = watch();
    const terminal = watcher.cluster.openTerminal('node1');
    const { id, container } = taskOn(watcher, 'node3');
    inject(watcher.cluster, `hang ${container!.id} on node3`);
    watcher.cluster.type(terminal, 'for i in 1 2 3; do curl -m 2 node2 & done\r');
    const { lives, waiting } = watcher.after(1).inFlight;
    expect(lives.map(({ endedAt }) => endedAt !== undefined).sort((a, b) => +a - +b)).toEqual([
      false,
      true,
      true,
    ]);
    const life = { entry: 'node2', from: { node: 'node1', isPublished: true } };
    expect(waiting).toMatchObject([{ place: { id }, count: 1, oldest: [life] }]);
    expect(watcher.after(2).inFlight).toMatchObject({
      waiting: [],
      failures: [{ id: `${id} timeout`, count: 1 }],
    });

    inject(watcher.cluster, 'crash node2');
    watcher.cluster.type(terminal, 'curl node2\r');
    expect(places(watcher.after(1))).toEqual(['node2']);
    watcher.cluster.type(terminal, '\x03');
    expect(places(watcher.after(0.5))).toEqual([]);
    watcher.cluster.type(terminal, 'curl node3:81; sleep 1; curl node3:81\r');
    expect(watcher.after(2).inFlight.failures).toContainEqual(
      expect.objectContaining({ id: 'node3 refused', count: 2 }),
    );
  });

  test('never look answered after status 500, also on a connection that was kept alive', () => {
    const watcher = watch();
    const config = 'server { location /bad { return 500; } location / { return 200; } }';
    const server = `echo '${config}' > site.conf; docker run -d -p 81:80 -v /root/site.conf:/etc/nginx/conf.d/default.conf nginx:1.28`;
    must(watcher.cluster, 'node1', server);
    for (const paths of [['bad'], ['', 'bad']]) {
      watcher.after(2);
      must(
        watcher.cluster,
        'node1',
        `curl ${paths.map((path) => `127.0.0.1:81/${path}`).join(' ')}`,
      );
      expect(watcher.after(0.1).inFlight.lives).toMatchObject([{ failure: '5xx' }]);
    }
  });

  test('of a task to a hung one never look answered', () => {
    const watcher = watch();
    const poll = "sh -c 'while true; do wget -T 1 -qO- 192.168.0.12; sleep 0.2; done'";
    must(watcher.cluster, 'node1', `docker service create -q --name poll nginx:alpine ${poll}`);
    const answered = ({ inFlight }: ClusterModel) =>
      inFlight.lives.filter(({ endedAt, failure }) => endedAt !== undefined && !failure);
    expect(answered(watcher.after(1))).not.toEqual([]);
    inject(watcher.cluster, 'hang web');
    watcher.after(2);
    for (let i = 0; i < 8; i++) expect(answered(watcher.after(0.3))).toEqual([]);
  });

  test('of an earlier simulator build travel and are counted, without timers', () => {
    const { cluster } = watch('traffic 80 10', 'crash node2');
    let model: ClusterModel | undefined;
    for (let i = 0; i < 5; i++) {
      cluster.runFor(SECOND_US);
      const { inFlight: _, requests, screens, ...report } = cluster.report();
      const { streaks: __, ...older } = requests!;
      const plain = Object.values(screens).map(({ timers: ___, ...rest }) => [rest.name, rest]);
      model = modelOf({ ...report, requests: older, screens: Object.fromEntries(plain) }, model);
    }
    expect(model!.inFlight.lives.length).toBeGreaterThan(5);
    expect(model!.inFlight.failures).toMatchObject([{ count: model!.requests!.failed }]);
    expect(model!.timers).toEqual([]);
  });
});

describe('timers', SLOW, () => {
  test('stay away from a healthy, idle swarm', () => {
    const watcher = new Watcher(new InlineCluster({ seed: 2, nodes: 5, managers: 3 }));
    const check = '--health-cmd true --health-interval 2s';
    must(watcher.cluster, 'node1', `docker service create -q --replicas 5 ${check} nginx:1.28`);
    for (let i = 0; i < 240; i++) expect(watcher.after(0.25).timers).toEqual([]);
  });

  test('count failed health checks, after which nothing restarts a plain container', () => {
    const watcher = watch();
    const check = '--health-cmd "cat /ok" --health-interval 2s --health-retries 2';
    must(watcher.cluster, 'node1', `docker run -d --name box ${check} nginx:1.28`);
    const seen = Array.from({ length: 3 }, () => watcher.after(1.7) && watcher.timers());
    expect(seen).toEqual([[], ['health box 1/2'], ['no-restart box']]);
  });

  test('say when nothing will notice', () => {
    expect(watch('crash node1').timers()).toEqual(['no-quorum node1']);
    expect(watch('traffic 80 2 on node2', 'crash node2').timers()).toContain('no-balancer node2');
    const watcher = watch();
    const { name, container } = taskOn(watcher, 'node2');
    must(watcher.cluster, 'node2', `docker pause ${container!.id}`);
    expect(watcher.look() && watcher.timers()).toEqual([`paused ${name}`]);
  });

  test('of a frozen node aren’t shown, and the smaller side of a partition is named', () => {
    const watcher = watch('partition node3');
    watcher.after(3.5);
    expect(watcher.timers()).toContain('suspicion node3');
    expect(watcher.timers().filter((text) => text.endsWith('by node3'))).not.toEqual([]);
    inject(watcher.cluster, 'freeze node1');
    expect(watcher.look() && watcher.timers()).not.toContain('heartbeat node3');
  });

  test('name the node that suspects a running one on a side of the same size', () => {
    const watcher = watch('partition node1 / node2 / node3');
    watcher.after(3.5);
    const suspicions = watcher.timers().filter((text) => text.startsWith('suspicion'));
    expect(suspicions).not.toEqual([]);
    expect(suspicions.filter((text) => !text.includes(' by '))).toEqual([]);
  });
});
