/** After any faults, `chaos mend` and five minutes bring a swarm back. */
import { expect, test } from 'vitest';
import { modelOf } from '../../model/index.ts';
import { fc } from '../properties.ts';
import { IS_GATE } from '../sample.ts';
import { play, swarm, traffic } from './swarm.ts';

const node = fc.constantFrom('node1', 'node2', 'node3', 'node4', 'leader');
const nodes = fc.oneof(node, node, fc.constantFrom('all', 'node1,node2', 'node3,node4'));
const links = fc.oneof(
  nodes,
  fc.tuple(node, fc.constantFrom(' ', ' to '), node).map((words) => words.join('')),
);
const workload = fc.constantFrom('web', 'web.1', 'web.3', 'web on node2', 'solo');

const line = (verbs: string, target: fc.Arbitrary<string>, values = '') =>
  fc
    .tuple(fc.constantFrom(...verbs.split(' ')), target, fc.constantFrom(...values.split(' ')))
    .map((words) => words.join(' ').trim());
const none = fc.constant('');

const FAULT = fc.oneof(
  line('crash stop freeze restart start thaw partition disk-full campaign', nodes),
  line('cut heal', links),
  line('delay', links, '200ms 10s 5m off'),
  line('loss duplicate reorder', links, '30% 100%'),
  line('bandwidth', links, '8kbit 1mbit'),
  line('drop', links, '3 1000'),
  line('block', nodes, '2377 7946 4789/udp 80'),
  line('mtu', nodes, '600'),
  line('slow-disk', nodes, '2s 10m'),
  line('skew', nodes, '30s 2h -5m'),
  line('kill oom hang', workload),
  line('delay', workload, '300ms 10m'),
  line('start-time election-timeout', none, '3s 60s'),
  fc.constantFrom('registry down', 'registry limit', 'fanout 1', 'power-cut', 'undo', 'mend'),
);
const STEPS = fc.array(fc.tuple(FAULT, fc.constantFrom(0, 0, 1, 8, 40)), {
  minLength: 3,
  maxLength: 10,
});

test(
  'mend ends random faults, and then every request is answered',
  { timeout: 600_000 },
  async () => {
    const mends = fc.property(STEPS, (steps) => {
      const cluster = swarm();
      for (const [fault, seconds] of steps) {
        const { text, exitCode } = cluster.chaos(fault);
        // A fault can miss, as when there is no leader, or both ends of a link are the same node.
        // The manual gives three verbs the code 2 for a miss, too.
        const isMiss = /^(kill|oom|hang) /.test(fault) && / is (not running|down)/.test(text);
        if (exitCode === 2 && !isMiss) expect(text).toContain('no link to itself');
        play(cluster, seconds);
      }
      play(cluster, 'mend', 300);
      expect(cluster.chaos('list').text).toBe('nothing is broken\n');
      expect(modelOf(cluster.report()).faults).toEqual([]);
      const { answered, failed } = traffic(cluster, 5);
      expect(failed).toBe(0);
      expect(answered).toBeGreaterThanOrEqual(49);
    });
    await fc.assert(mends, { numRuns: IS_GATE ? 1 : 40 });
  },
);
