/**
 * Benchmark of what-if comparisons (docs/teach/present.md), which play a fault on copies of a cluster: the time
 * to clone a five-manager swarm, and to record one virtual minute of the clone.
 */
import { demoNamed } from '../../src/host/index.ts';
import { createHost } from '../../src/host/create.ts';
import { playSide } from '../../src/labs/demos/play-sides.ts';
import { prepareDemo } from '../../src/labs/demos/play-what-if.ts';
import { readWhatIf } from '../../src/labs/format/what-if.ts';
import { effort, median, type Measurement } from './row.ts';

export const measureFork: Measurement = async () => {
  const host = createHost('inline', { seed: 1, nodes: 1, hub: 'real', paused: true });
  await host.start();
  await prepareDemo(host, demoNamed('split-vote')!, 1);
  const whatIf = readWhatIf(['A | B', 'chaos crash node1', 'wait 60s'])!;
  const copies: number[] = [];
  const sides: number[] = [];
  for (let round = 0; round < effort(7); round++) {
    const start = performance.now();
    copies.push((await playSide(host, whatIf, false, 0)).forkMs);
    sides.push(performance.now() - start);
  }
  await host.stop();
  const ms = (values: number[]) => `${Math.round(median(values))} ms`;
  return [
    { what: 'forking a five-node cluster', value: ms(copies), aim: 'under 1 s' },
    { what: 'recording a minute of the fork', value: ms(sides), aim: '', figure: 'what-if' },
  ];
};
