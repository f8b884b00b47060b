/**
 * A program that prints the trace hash of each golden link. Its argument is an installed package. The threads are that
 * package's own, so they read its archives as they do under `drydock serve --run`, which prints no hash.
 */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Worker as Thread } from 'node:worker_threads';
import { createHost } from '../../src/host/create.ts';
import { buildOf } from '../../src/host/older/builds.ts';
import { readRun } from '../../src/ui/state/run/read-run.ts';
import type { SharedRun } from '../../src/ui/state/run/run-link.ts';
import { GOLDEN_LINKS } from '../helpers/golden-links.ts';

const root = process.argv[2]!;

class InstalledWorker extends Thread {
  constructor(path: string) {
    const workerData = { entry: pathToFileURL(join(root, 'dist', path)).href };
    super(join(root, 'programs/thread-entry.js'), { workerData, execArgv: [] });
  }
}
Object.assign(globalThis, { Worker: InstalledWorker });

for (const { name, fragment } of GOLDEN_LINKS) {
  const { run } = readRun(fragment) as SharedRun;
  const options = { seed: 1, nodes: 1, hub: 'real', speed: 0, paused: true } as const;
  const host = createHost('inline', { ...options, build: buildOf(run)! });
  await host.start();
  await host.loadRun(run);
  console.log(name, await host.traceHash());
  await host.stop();
}
