/** The model of the first page's swarm as it goes live. The page draws it while the simulator starts. */
import { NEWEST_VERSION } from '../../src/api/versions/index.ts';
import { createHost } from '../../src/host/create.ts';
import { modelOf } from '../../src/model/index.ts';
import { CLUSTER, setUpSwarm } from '../../src/ui/app/welcome/swarm-setup.ts';
import type { Files } from './generator.ts';

export async function openingFiles(): Promise<Files> {
  const host = createHost('inline', { ...CLUSTER, hub: 'real', engineVersion: NEWEST_VERSION });
  await host.start();
  try {
    await setUpSwarm(host);
    // A fork reads the whole state at once. In merged updates, the order of the keys depends on the wall clock.
    const fork = await host.fork({ actions: [], from: 0, to: 0 });
    if (typeof fork === 'string') throw new Error(fork);
    return { 'src/ui/app/welcome/still.json': `${JSON.stringify(modelOf(fork.reports![0]!))}\n` };
  } finally {
    await host.stop();
  }
}
