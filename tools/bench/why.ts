/** Benchmark of explanations (docs/learn/why.md): the time to build a chain, and to try its fix on a copy. */
import { createHost } from '../../src/host/create.ts';
import { explain, sourceOn, tryFixes } from '../../src/model/why/index.ts';
import { BROKEN_SHOP } from '../../src/testing/broken-shop.ts';
import { effort, spread, type Measurement } from './row.ts';

export const measureWhy: Measurement = async () => {
  const host = createHost('inline', { seed: 1, nodes: 3, hub: 'real', paused: true });
  await host.start();
  await host.exec({ node: 'node1', command: BROKEN_SHOP });
  await host.exec({ node: 'node1', command: 'curl localhost:8080' });
  const chains: number[] = [];
  const trials: number[] = [];
  for (let round = 0; round < effort(7); round++) {
    const start = performance.now();
    const { fixes } = await explain(await sourceOn(host));
    chains.push(performance.now() - start);
    if (!(await tryFixes(host, fixes))) throw new Error('no fix cured the 502');
    trials.push(performance.now() - start);
  }
  await host.stop();
  return [
    { what: "explaining a proxy's 502", value: spread(chains, ' ms'), aim: 'under 200 ms' },
    { what: 'the same, with its tried fix', value: spread(trials, ' ms'), aim: 'under 3 s' },
  ];
};
