/** A seeded fuzz test of tcpdump's filter expressions. */
import { expect, test } from 'vitest';
import { Runtime } from '../../lib/base/index.ts';
import { InlineCluster } from './inline-cluster.ts';

const WORDS = (
  'and or not ( ) ! & | = != src dst host net port portrange proto tcp udp ip ip6 80 1-9 - 10.0 1.2.3.4/ ' +
  '10.0.0.0/8 ::1/999 node1 constructor tcp[13] tcp-syn ether'
).split(' ');

test('a random filter either captures or gets an error message', () => {
  const random = new Runtime(1, 'fuzz').random('filters');
  const cluster = new InlineCluster({ seed: 1, nodes: 1 });
  cluster.exec('node1', 'ping -i 0.2 localhost >/dev/null 2>&1 &');
  const statuses = new Set<number | undefined>();
  for (let i = 0; i < 300; i++) {
    const filter = Array.from({ length: 1 + (i % 4) }, () => random.pick(WORDS)).join(' ');
    const { exitCode, stderr } = cluster.exec('node1', `timeout 0.3 tcpdump -i lo -- '${filter}'`);
    expect(stderr, filter).toMatch(exitCode === 124 ? /captured/ : /^(tcpdump|not simulated): /);
    statuses.add(exitCode);
  }
  expect(statuses).toEqual(new Set([1, 124, 125]));
});
