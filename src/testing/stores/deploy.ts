/** The key-value stores of the labs and of `e2e/stores`, deployed as a global service on three nodes. */
import { readFileSync } from 'node:fs';
import { extname } from 'node:path';
import type { Trial, TrialEvent } from '../../api/index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { textOf } from '../../labs/lab/lab.ts';
import { replicasOf, type SearchOptions, type StoreGoal } from '../../labs/search/index.ts';
import { parseEvent } from '../../labs/search/trial-text.ts';
import { SECOND_US, assert } from '../../lib/base/index.ts';
import { ownLab } from '../own-labs.ts';
import { DURABLE, FLAWS } from './flaws.ts';

export const PORT = 8000;
const NODES = ['node1', 'node2', 'node3'];
const HOSTS = NODES.map((node, i) => `--host ${node}:192.168.0.${11 + i}`).join(' ');

const RUNTIMES: Readonly<Record<string, string>> = {
  '.py': 'python:3.12-slim python /store.py',
  '.js': 'node:22-alpine node /store.js',
  '.php': 'php:8.3-cli php -S 0.0.0.0:8000 /store.php',
  '.go': 'golang:1.23-alpine go run /store.go',
};

/** The commands that install a store's packages. */
const INSTALLS: Readonly<Record<string, string>> = {
  'retry-twice.js': 'cd /usr && npm install express axios && mv node_modules /',
  'wall_clock.py': 'pip install fastapi uvicorn httpx',
};

/** The image and command of a store. One with packages gets its own image on each node. */
function runtimeOf(cluster: InlineCluster, file: string): string {
  const runtime = RUNTIMES[extname(file)]!;
  const install = INSTALLS[file];
  if (!install) return runtime;
  const [base = ''] = runtime.split(' ');
  for (const node of NODES) {
    const build = `printf 'FROM ${base}\\nRUN ${install}' | docker build -t store -`;
    const { exitCode, stderr } = cluster.exec(node, build);
    assert(exitCode === 0, stderr);
  }
  return runtime.replace(base, 'store');
}

/** The stores that a lab teaches with, each after that many of the edits in its solutions. */
const TAUGHT: Readonly<Record<string, { lab: string; edits: number }>> = {
  'early-answer.py': { lab: 'replicate-it-yourself', edits: 0 },
  'two-primaries.py': { lab: 'replicate-it-yourself', edits: 1 },
  'local-read.py': { lab: 'replicate-it-yourself', edits: 2 },
  'majority.py': { lab: 'replicate-it-yourself', edits: 3 },
  'no-retry.js': { lab: 'diverging-replicas', edits: 0 },
};

export function edited(source: string, before: string, after: string): string {
  const parts = source.split(before);
  assert(parts.length === 2, `the store must contain this exactly once: ${before}`);
  return parts.join(after);
}

export function storeSource(file: string): string {
  const flaw = FLAWS[file];
  if (flaw) return edited(storeSource(flaw.store), flaw.correct, flaw.flawed);
  const taught = TAUGHT[file];
  if (!taught) return readFileSync(new URL(`../../../e2e/stores/${file}`, import.meta.url), 'utf8');
  const { setup, steps } = ownLab(taught.lab);
  const name = `store${extname(file)}`;
  const cluster = new InlineCluster({ nodes: 1 });
  for (const act of setup)
    if (act.kind === 'file') cluster.writeFile('node1', act.file.path, act.file.text);
  const edits = steps
    .flatMap(({ solution }) => solution.map(textOf))
    .filter((text) => text.includes(name))
    .slice(0, taught.edits);
  const script = ['cd /root', ...edits, `cat ${name}`].join(' && ');
  const { exitCode, stdout, stderr } = cluster.exec('node1', script);
  assert(exitCode === 0, stderr);
  return stdout;
}

export const screensOf = (cluster: InlineCluster) => cluster.report().screens;

export function deployStore(
  file: string,
  seed = 1,
  source = storeSource(file),
  flags = '',
): InlineCluster {
  const cluster = new InlineCluster({ nodes: 3, managers: 1, seed, engineVersion: '29' });
  const extension = extname(file);
  cluster.writeFile('node1', '/root/store', source);
  const { exitCode, stderr } = cluster.exec(
    'node1',
    `docker config create store /root/store && docker service create -d --name store --mode global \
      --publish mode=host,published=${PORT},target=${PORT} --env 'NODE={{.Node.Hostname}}' \
      ${HOSTS} --config source=store,target=/store${extension} --mount source=store,target=/data \
      ${flags} ${runtimeOf(cluster, file)}`,
  );
  assert(exitCode === 0, stderr);
  for (let s = 0; s < 60 && replicasOf(screensOf(cluster), PORT).length < 3; s++)
    cluster.runFor(SECOND_US);
  return cluster;
}

/** As `drydock break` deploys a store. A plain container restarts much sooner than a task. */
export function runStore(file: string, seed = 1, source = storeSource(file)): InlineCluster {
  const cluster = new InlineCluster({ nodes: 3, seed, engineVersion: '29' });
  const runtime = runtimeOf(cluster, file);
  for (const node of NODES) {
    cluster.writeFile(node, '/root/store', source);
    const { exitCode, stderr } = cluster.exec(
      node,
      `docker run -d --restart always --network host -e NODE=${node} ${HOSTS.replaceAll('--', '--add-')} \
        -v /root/store:/store${extname(file)} -v store:/data ${runtime}`,
    );
    assert(exitCode === 0, stderr);
  }
  return cluster;
}

export const trialOf = (...lines: string[]): Trial => ({
  events: lines.map((line) => parseEvent(line, []) as TrialEvent),
});

export const durable = (...trials: Trial[]): StoreGoal => ({
  port: PORT,
  promise: DURABLE,
  trials,
});

export const searchOn = (cluster: InlineCluster): SearchOptions => ({
  screens: screensOf(cluster),
  open: () => cluster.sandbox(),
});
