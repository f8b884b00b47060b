/** Benchmarks of busy containers: the simulator's CPU time for each simulated second. */
import { InlineCluster } from '../../host/inline';
import { SECOND_US } from '../../lib/base';
import { cpuSeconds, effort, type Row } from './row';

const LOOPS = [
  `alpine sh -c 'while :; do :; done'`,
  `debian bash -c 'while true; do i=$((i+1)); done'`,
  `alpine sh -c 'for i in 1 2 3 4; do while :; do :; done & done; wait'`,
  `alpine sh -c 'while :; do i=$(expr 1 + 1); done'`,
  `alpine sh -c 'cat /dev/urandom > /dev/null'`,
  `alpine awk 'BEGIN { while (1) i++ }'`,
  `alpine sh -c 'yes > /dev/null'`,
  `alpine dd if=/dev/zero of=/dev/null`,
  `python:alpine python -c 'while True: pass'`,
  `node:alpine node -e 'for (;;) Date.now()'`,
  `node:alpine node -e 'for (;;);'`,
  `php php -r 'while (true);'`,
  `ruby ruby -e 'loop {}'`,
  `golang sh -c 'echo "package main; func main() { for {} }" > a.go; go run a.go'`,
  `progrium/stress --cpu 8`,
];

function loopRow(what: string): Row {
  const cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'real' });
  cluster.exec('node1', `docker run -d ${what}`);
  cluster.runFor(effort(6, 0) * SECOND_US);
  const seconds = effort(5);
  const cost = cpuSeconds(() => cluster.runFor(seconds * SECOND_US)) / seconds;
  if (cluster.exec('node1', 'docker ps -q').stdout === '') throw new Error(`${what} has exited`);
  return { what, value: `${cost.toFixed(2)} CPU s per second`, aim: '0.2 or less' };
}

export const LOAD_PARTS = {
  loops: () => LOOPS.slice(-effort(LOOPS.length)).map(loopRow),
};
