/** Benchmarks of busy containers and demos: the simulator's CPU time for each simulated second. */
import { playDemo } from '../../src/bin/labs/verify-demo.ts';
import { InlineCluster } from '../../src/host/inline/index.ts';
import { SECOND_US } from '../../src/lib/base/index.ts';
import { DEMOS, type Demo } from '../../src/sim/loop/index.ts';
import { cpuSeconds, effort, IS_QUICK, type Row } from './row.ts';

const LOOPS = [
  `alpine sh -c 'while :; do :; done'`,
  `--cpus 0.5 alpine sh -c 'while :; do :; done'`,
  `--cpus 0.1 alpine sh -c 'while :; do :; done'`,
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
  `--cpus 0.1 ruby ruby -e 'i = 0; while true do i += 1 end'`,
  `golang sh -c 'echo "package main; func main() { for {} }" > a.go; go run a.go'`,
  `progrium/stress --cpu 8`,
];

function loopRow(what: string): Row {
  const cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'real' });
  cluster.exec('node1', `docker run -d ${what}`);
  const start = cpuSeconds(() => cluster.runFor(effort(6, 0) * SECOND_US));
  const seconds = effort(5);
  const cost = cpuSeconds(() => cluster.runFor(seconds * SECOND_US)) / seconds;
  if (cluster.exec('node1', 'docker ps -q').stdout === '') throw new Error(`${what} has exited`);
  const value = `${cost.toFixed(2)} CPU s per second, after ${start.toFixed(1)} s for the start`;
  return { what, value, aim: '0.2 or less' };
}

/** Measures the beats, without the setup. An earlier play loads the code and builds the images. */
function demoRow(demo: Demo): Row {
  if (!IS_QUICK) playDemo(demo, {});
  let start: NodeJS.CpuUsage | undefined;
  const { beats, failures } = playDemo(demo, {}, { onBeat: () => (start ??= process.cpuUsage()) });
  const { user, system } = process.cpuUsage(start);
  if (failures[0]) throw new Error(`${demo.name}: ${failures[0].text}`);
  const cost = (user + system) / (beats.at(-1)!.to - beats[0]!.to);
  return { what: demo.name, value: `${cost.toFixed(2)} CPU s per second`, aim: '0.25 or less' };
}

const LOAD_DEMOS = DEMOS.filter(({ group }) => group === 'Load');

export const LOAD_PARTS = {
  demos: () => LOAD_DEMOS.slice(0, effort(LOAD_DEMOS.length)).map(demoRow),
  loops: () => LOOPS.slice(-effort(LOOPS.length)).map(loopRow),
};
