/**
 * The comparison with `@ngrok/webernetes`, a Kubernetes that runs in a tab, at the same node and replica counts.
 */
import { execFile } from 'node:child_process';
import { existsSync, mkdtempDisposableSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { build } from 'vite';
import { effort, spread, type Measurement, type Row } from '../row.ts';
import type { SwarmRun } from './swarm-run.ts';
import { runsOf } from './swarms.ts';

const FOLDER = process.env['DRYDOCK_WEBERNETES'] ?? join(homedir(), '.cache', 'drydock-webernetes');
const PACKAGE = '@ngrok/webernetes';
const INSTALLED = join(FOLDER, 'node_modules', PACKAGE);

type PeerRun = Pick<SwarmRun, 'deploy' | 'idle'>;

/** Deploys three pods per node and idles for a minute of real time, in a child process. */
export async function runWebernetes(nodes: number): Promise<PeerRun> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'drydock-webernetes-'));
  // Bundle the package first. Node.js can't load it directly, because its imports have no file extensions.
  await build({
    root: FOLDER,
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    ssr: { noExternal: true },
    build: {
      ssr: true,
      outDir: folder.path,
      rolldownOptions: { input: PACKAGE, output: { entryFileNames: 'peer.mjs' } },
    },
  });
  const script = join(import.meta.dirname, 'peers/webernetes.mjs');
  const args = [script, pathToFileURL(join(folder.path, 'peer.mjs')), nodes, effort(60)].map(
    String,
  );
  return JSON.parse((await promisify(execFile)(process.execPath, args)).stdout) as PeerRun;
}

const FIGURES = [
  ['CPU time, deploy', ({ deploy }: PeerRun) => deploy.cpu, ' s', 'under 1×'],
  ['CPU time, idle', ({ idle }: PeerRun) => idle.cpu, ' s', 'under 1×'],
  ['peak memory', ({ idle }: PeerRun) => idle.megabytes, ' MB', ''],
] as const;

/**
 * Measures Webernetes, the simulator used for comparison. It runs in real time, so each size is measured only
 * once.
 */
export const measureWebernetes: Measurement = async () => {
  if (!existsSync(INSTALLED)) {
    const value = `not installed: npm install --prefix ${FOLDER} ${PACKAGE}@0.3.5`;
    return [{ what: 'relative to webernetes', value, aim: '' }];
  }
  const rows: Row[] = [];
  for (const nodes of [10, 100]) {
    const ours = await runsOf(nodes);
    const peer = await runWebernetes(effort(nodes, 4));
    for (const [name, read, unit, aim] of FIGURES) {
      const ratios = ours.map((run) => read(run) / read(peer));
      rows.push(
        { what: `${nodes} nodes: ${name}, webernetes`, value: spread([read(peer)], unit), aim: '' },
        {
          what: `${nodes} nodes: ${name}, relative to webernetes`,
          value: spread(ratios, '×'),
          aim,
        },
      );
    }
  }
  return rows;
};
