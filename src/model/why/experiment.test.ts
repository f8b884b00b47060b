/** Injected faults: the experiment names those that cause the symptom, and no others. */
import { expect, test } from 'vitest';
import { InlineCluster } from '../../host/inline/index.ts';
import { sampledWhyCases, sourceOf, type WhyCase } from '../../testing/why-cases.ts';
import { explain, linkText, withoutFaults } from './index.ts';

const INIT = 'docker swarm init --advertise-addr eth0';
const WEB = 'docker run -d --name web -p 80:80 nginx:alpine; sleep 1';
const service = (flags = '') =>
  `docker service create -q --name web -p 80:80 ${flags} nginx:alpine`;
const traffic = (faults: string) => `chaos traffic 80 4; ${faults}; sleep 5`;
const FAULT = { experiment: true, rule: 'fault ended on a copy' } as const;

const CASES: WhyCase[] = [
  {
    ...FAULT,
    name: 'a delay beside an innocent fault',
    run: [WEB, traffic('chaos skew node1 1s; chaos delay web 1500ms')],
    via: ['account of a request'],
    kinds: ['traffic-failed', 'time-spent', 'fault-injected'],
    neverSays: /overloaded|skew/,
    cures: 'chaos delay web on node1 off',
  },
  {
    ...FAULT,
    name: "a delay that only the user's own timeout notices",
    run: [WEB, 'chaos delay web 700ms', 'curl -m 1 localhost'],
    kinds: ['request-failed', 'time-spent', 'fault-injected'],
    cures: 'chaos delay web',
  },
  {
    ...FAULT,
    name: 'a delay, after the traffic has stopped',
    run: [WEB, traffic('chaos delay web 1500ms'), 'chaos traffic stop'],
    kinds: ['traffic-failed', 'fault-injected'],
  },
  {
    ...FAULT,
    name: 'a slow link, which no rule knows',
    nodes: 2,
    run: [WEB, 'chaos bandwidth node1 node2 1kbit', 'node2: curl -m 1 node1'],
    kinds: ['request-failed', 'fault-injected'],
    cures: 'chaos bandwidth',
  },
  {
    ...FAULT,
    name: 'two faults that must both end, and a third that need not',
    run: [WEB, traffic('chaos hang web; chaos skew node1 1s; chaos delay web 1500ms')],
    kinds: ['fault-injected', 'fault-injected'],
    neverSays: /skew/,
  },
  {
    name: 'a hang meets a single replica without a health check',
    experiment: true,
    run: [INIT, service(), traffic('chaos hang web')],
    rule: 'service with a weakness',
    kinds: ['target-hung', 'fault-injected', 'single-replica', 'hang-unchecked'],
    cures: 'chaos hang web.1 on node1 off',
  },
  {
    name: 'decoy: a wrong port under a fault',
    experiment: true,
    run: [WEB.replace('80:80', '80:8080'), 'chaos delay web 10ms', 'curl localhost'],
    rule: 'mapping to a closed port',
    kinds: ['wrong-mapping'],
    cures: '80:80',
  },
  {
    name: 'decoy: a fault that came after the failure',
    experiment: true,
    run: [WEB, 'docker pause web', 'curl -m 1 localhost', 'docker unpause web; chaos delay web 3s'],
    rule: 'account of a request',
    kinds: ['time-spent'],
    verdict: 'unknown',
    neverSays: /delay/,
  },
  {
    name: 'decoy: an overload under a fault',
    experiment: true,
    run: [
      'docker run -d --name shop -p 80:80 --cpus 0.1 lab/shop; sleep 2',
      traffic('chaos delay shop 20ms; sleep 4'),
    ],
    rule: 'CPU limit reached',
    kinds: ['overloaded', 'cpu-quota-reached'],
    cures: '--cpus',
  },
];

sampledWhyCases(6, CASES);

test.each(['delay web 1500ms', 'hang web'])('a lab that hides faults hides "%s"', async (fault) => {
  const cluster = new InlineCluster({ nodes: 1 });
  cluster.exec('node1', `${WEB}; ${traffic(`chaos ${fault}`)}`);
  const { links, fixes, suspects } = withoutFaults(await explain(sourceOf(cluster)));
  const text = links.map((link) => `${linkText(link)} ${link.shownBy.command}`).join('\n');
  expect(text).toMatch(/timed out at `web`[^]*This lab hides/);
  expect(text).not.toMatch(/chaos|delay|hung|fault/);
  expect([fixes, suspects]).toEqual([[], undefined]);
});
