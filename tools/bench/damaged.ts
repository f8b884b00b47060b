/** Benchmark of a swarm with one damaged node, relative to the same swarm after a plain restart of that node. */
import { SECOND_US } from '../../src/lib/base/index.ts';
import { formSwarm, run } from './cluster.ts';
import { cpuSeconds, effort, median, type Measurement } from './row.ts';

const FOLDER = '/var/lib/docker/swarm';
/** The first minute includes one-time work: systemd's restarts, and the replacement of the node's tasks. */
const FIRST_US = effort(60, 5) * SECOND_US;
/** An idle swarm costs so little that one garbage collection would decide a shorter sample. */
const LATER_US = effort(1200, 5) * SECOND_US;
const DAMAGES = [
  ['a manager restored from an older copy', 'node3', 'rm -r ./*; cp -a /root/old/* .'],
  ['a manager without its Raft log', 'node3', 'rm -r raft'],
  ['a manager without its root certificate', 'node3', 'rm certificates/swarm-root-ca.crt'],
  ['a manager with a damaged key', 'node3', ': > certificates/swarm-node.key'],
  ['a worker without state.json', 'node7', 'rm state.json'],
  ['a cloned worker', 'node7', `ssh node6 tar -cC ${FOLDER} . | tar -x`],
] as const;

export const measureDamaged: Measurement = () => {
  const formed = formSwarm();
  run(formed, 'node3', `cp -a ${FOLDER} /root/old`);
  run(formed, 'node1', 'docker config create page /etc/hostname; sleep 2');
  const cost = (node: string, damage: string) => {
    const cluster = formed.clone();
    run(cluster, node, `systemctl stop docker; cd ${FOLDER}; ${damage}`);
    const first = cpuSeconds(() => {
      cluster.exec(node, 'systemctl start docker');
      cluster.runFor(FIRST_US);
    });
    return { first, later: cpuSeconds(() => cluster.runFor(LATER_US)) };
  };
  const rounds = Array.from({ length: effort(3) }, () => {
    const plain = { node3: cost('node3', 'true'), node7: cost('node7', 'true') };
    return DAMAGES.map(([, node, damage]) => ({ own: cost(node, damage), plain: plain[node] }));
  });
  return DAMAGES.map(([name], i) => {
    const ratio = (part: 'first' | 'later') =>
      median(rounds.map((round) => round[i]!.own[part] / round[i]!.plain[part])).toFixed(2);
    return {
      what: `CPU time with ${name}, relative to a plain restart`,
      value: `${ratio('later')}× (${ratio('first')}× in the first minute)`,
      aim: 'under 1.5×',
    };
  });
};
