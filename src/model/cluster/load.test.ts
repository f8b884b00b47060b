import { beforeAll, expect, test } from 'vitest';
import { InlineCluster } from '../../host/inline/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { modelOf, type ClusterModel } from '../index.ts';
import { follow as listen, textOf } from '../story/testdata/audience.ts';
import { inject, must } from './testdata/swarm.ts';

let idle: InlineCluster;
beforeAll(() => {
  idle = new InlineCluster({ seed: 1, nodes: 1 });
  must(idle, 'node1', 'docker run -d --name shop --cpus 0.25 -p 80:80 lab/shop');
  must(idle, 'node1', 'docker pull -q progrium/stress');
  idle.runFor(12 * SECOND_US);
});

/** Follows the cluster as the page does. */
function follow(cluster: InlineCluster) {
  let model: ClusterModel | undefined;
  return (seconds: number, ...faults: string[]) => {
    inject(cluster, ...faults);
    for (let i = 0; i < seconds; i++) {
      cluster.runFor(SECOND_US);
      model = modelOf(cluster.report(), model);
    }
    const { load, nodes } = model!;
    const named = nodes[0]!.otherContainers.map(({ id, name }) => [name, load.containers[id]]);
    return { ...load, ...Object.fromEntries(named), model };
  };
}

test(
  'a queue grows at the CPU limit, fills with abandoned requests, and empties again',
  { tags: ['slow'] },
  () => {
    const after = follow(idle.clone());
    const calm = after(4, 'traffic 80 2');
    expect(calm).toMatchObject({ strained: [], behind: [] });
    expect(calm.shop).toMatchObject({ quotaCpus: 0.25, requests: { arriving: 2, answered: 2 } });
    expect(calm.shop.busy).toBeCloseTo(0.4, 1);
    expect(calm.shop.limit).toBeUndefined();

    const slow = after(4, 'traffic 80 7');
    expect(slow.shop).toMatchObject({ busy: 1, limit: 'quota', requests: { isBehind: true } });
    expect(slow.behind).toEqual([{ name: 'shop', arriving: 7, answered: expect.closeTo(5, -0.1) }]);

    const total = after(10).shop.requests!;
    expect(total).toMatchObject({ arriving: 7, answered: 0, wasted: expect.closeTo(5, -0.1) });
    expect(total.abandoned).toBeGreaterThan(0);
    expect(total.abandoned).toBeLessThan(total.waiting);

    const quiet = after(12, 'traffic stop');
    expect(quiet).toMatchObject({ shop: undefined, behind: [], strained: ['shop'] });
    expect(after(30).strained).toEqual([]);
  },
);

test('the story tells when a container falls behind, and when it catches up', () => {
  const { start } = listen(idle.clone());
  const rush = start('chaos traffic 80 7', 5)();
  expect(textOf(rush)).toBe('shop falls behind, and requests wait');
  expect(rush[0]!.why).toEqual({ type: 'container', name: 'shop' });
  expect(textOf(start('docker update --cpus 1 shop', 6)())).toContain('shop catches up');
});

test.each([
  ['thread', '', 1, undefined],
  ['cpuset', '--cpuset-cpus 0', 2, undefined],
  ['node', '', 4, ''],
  ['weight', '-c 256', 4, ''],
])('%s limits a container with "%s" and %i workers', (limit, flags, workers, rival) => {
  const cluster = idle.clone();
  must(cluster, 'node1', `docker run -d --name hog ${flags} progrium/stress --cpu ${workers}`);
  if (rival !== undefined) must(cluster, 'node1', 'docker run -d progrium/stress --cpu 4');
  const after = follow(cluster);
  expect(after(2).strained).toEqual([]);
  expect(after(4).hog).toMatchObject({ limit, busy: 1, isShortOfCpu: true });
});

test(
  'a container that keeps up has no limit, although it sometimes waits for a CPU',
  { tags: ['slow'] },
  () => {
    const cluster = idle.clone();
    must(cluster, 'node1', 'docker update --cpus 2 shop; docker run -d progrium/stress --cpu 2');
    must(cluster, 'node1', 'docker run -d progrium/stress --cpu 2');
    const { shop } = follow(cluster)(4, 'traffic 80 8');
    expect(shop.busy).toBeGreaterThan(shop.cpus + 0.15);
    expect(shop.limit).toBeUndefined();
  },
);

test('a hung container has a queue, but no limit', () => {
  const { shop, behind, strained } = follow(idle.clone())(4, 'hang shop on node1', 'traffic 80 3');
  expect(shop).toMatchObject({ busy: 0, requests: { answered: 0, isBehind: true } });
  expect([behind, strained]).toEqual([[], []]);
});

test("an idle node's load keeps its revision, and that of real engines is unknown", () => {
  const cluster = idle.clone();
  const revision = cluster.machine('node1').revision!('load');
  cluster.runFor(5 * SECOND_US);
  expect(cluster.machine('node1').revision!('load')).toEqual(revision!.slice());
  const report = cluster.report();
  expect(modelOf(report).load).toMatchObject({ isMeasured: true, containers: {} });
  const { load: _, ...real } = report.screens['node1']!;
  expect(modelOf({ ...report, screens: { node1: real } }).load.isMeasured).toBe(false);
});
