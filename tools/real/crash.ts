/**
 * `node tools/real/crash.ts [-- ROUNDS [SEED]]`: each round starts a backend and a cluster, and sends SIGKILL
 * to the backend, a dockerd or a containerd at a random moment. If the cluster was up by then, the backend is
 * restarted and must find the same cluster. At the end of the round, nothing may be left on the host.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { RandomStream, decodeUtf8 } from '../../src/lib/base/index.ts';
import { jsonRequest } from '../../src/api/index.ts';
import type { ClusterHost } from '../../src/host/index.ts';
import { ControlGroups } from '../../src/backend/cluster/control-groups.ts';
import { groupOf } from '../../src/backend/cluster/prepare.ts';
import { NODE_ROOT } from '../../src/backend/cluster/user-namespace.ts';
import { until } from './checks.ts';
import { enter, joinBackend } from './member.ts';
import { endBackend, startBackend } from './own-backend.ts';
import { TEST_STATE } from './test-cluster.ts';
import { exitOnHelp } from '../usage.ts';

exitOnHelp(`Usage:  node tools/real/crash.ts [ROUNDS [SEED]]

Kill processes at random (50 rounds by default) and check for leftovers (requires root)`);

const CLEAN_TRIES = 300;
const TRY_MS = 100;
/** The maximum random delay before a process is killed. A cluster usually finishes starting within this time. */
const LIFE_MS = 9000;

const FLAGS = ['--resume', '30s'];

/** Lists the resources, such as cgroups and processes, that test clusters currently have on the host. */
function leftovers(): string[] {
  const found: string[] = [];
  const groups = new ControlGroups(groupOf(TEST_STATE));
  for (const { path } of groups.hierarchies) {
    for (const name of [groups.name, `${groups.name}-watcher`]) {
      if (existsSync(join(path, name))) found.push(`cgroup ${name} in ${path}`);
    }
  }
  for (const pid of readdirSync('/proc').filter((name) => /^\d+$/.test(name))) {
    const status = tryRead(`/proc/${pid}/status`);
    const isNodes = Number(/^Uid:\s+(\d+)/m.exec(status)?.[1]) >= NODE_ROOT;
    // Check the cgroup too: clusters from another state folder run as the same users, but in their own
    // cgroups.
    const [, owner = groups.name] = /\/(drydock-[^/]+)/.exec(tryRead(`/proc/${pid}/cgroup`)) ?? [];
    if (isNodes && owner === groups.name) found.push(`process ${pid}`);
  }
  const loops = spawnSync('losetup', ['-l', '-n', '-O', 'BACK-FILE'], { encoding: 'utf8' }).stdout;
  if (loops.includes(`${TEST_STATE}/`)) found.push('loop device');
  if (readFileSync('/proc/mounts', 'utf8').includes(TEST_STATE)) found.push('mount');
  if (spawnSync('ip', ['link'], { encoding: 'utf8' }).stdout.includes(' port1'))
    found.push('cable');
  const sessions = `${TEST_STATE}/sessions`;
  if (existsSync(sessions) && readdirSync(sessions).length > 0) found.push('session folder');
  return found;
}

function tryRead(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

async function waitUntilClean(): Promise<string[]> {
  for (let tries = 0; tries < CLEAN_TRIES && leftovers().length > 0; tries++)
    await setTimeout(TRY_MS);
  return leftovers();
}

/** The processes of a program in all clusters. */
function pidsOf(program: string): number[] {
  const groups = new ControlGroups(groupOf(TEST_STATE));
  return groups.processes('.').filter((pid) => tryRead(`/proc/${pid}/comm`).trim() === program);
}

/** Returns the ID and PID of node1's engine, which together change whenever the engine restarts. */
async function engineId(cluster: ClusterHost): Promise<string> {
  const line = jsonRequest('GET', '/xray/files?path=/run/docker.pid');
  const [info, pid] = await Promise.all([
    cluster.requestApi('node1', jsonRequest('GET', '/info')),
    cluster.look('node1', line),
  ]);
  const { ID } = JSON.parse(decodeUtf8(info.body)) as { ID: string };
  return `${ID} ${decodeUtf8(pid.body)}`;
}

/**
 * Restarts the backend and checks that it has the same cluster, with its engines undisturbed. If no cluster
 * was created before the crash, the backend is simply stopped again.
 */
async function resume(cookie: string, id: string | undefined): Promise<void> {
  const next = await startBackend(...FLAGS);
  if (id === undefined) return endBackend(next);
  const { link } = next;
  const cluster = await joinBackend(link, 1, cookie);
  cluster.onFailure(() => undefined);
  await cluster.start();
  const found = await engineId(cluster);
  const { text } = await cluster.chaos('undo');
  await endBackend(next);
  if (found !== id) throw new Error(`after a restart of the backend: ${found} instead of ${id}`);
  if (!text.startsWith('undone')) throw new Error(`the last fault was not restored: ${text}`);
}

async function round(random: RandomStream): Promise<string> {
  const { process: backend, link, ended } = await startBackend(...FLAGS);
  const cookie = await enter(link);
  const cluster = await joinBackend(link, 1 + random.below(2), cookie);
  cluster.onFailure(() => undefined);
  let up = false;
  const started = cluster.start().then(
    () => (up = true),
    () => false,
  );
  const after = random.below(LIFE_MS);
  await setTimeout(after);
  const victim = (['backend', 'dockerd', 'containerd'] as const)[random.below(3)]!;
  // Wait until the daemon that is to be killed has started.
  if (victim !== 'backend') await until(() => pidsOf(victim).length > 0);
  const [pid] = victim === 'backend' ? [backend.pid!] : pidsOf(victim);
  if (pid === undefined) throw new Error(`there was no ${victim} to kill`);
  if (leftovers().length === 0)
    throw new Error('the leftover check finds nothing even while the cluster is running');
  const id = victim === 'backend' && up ? await engineId(cluster) : undefined;
  if (id !== undefined) await cluster.chaos('registry down');
  process.kill(pid, 'SIGKILL');
  let what = `${victim} killed after ${after} ms`;
  if (victim === 'backend') {
    await ended;
    await resume(cookie, id);
    if (id !== undefined) what += ', cluster found again';
  } else {
    await started;
    if (up) {
      const { exitCode } = await cluster.chaos('restart node1');
      const { status } = await cluster.requestApi('node1', jsonRequest('GET', '/_ping'));
      if (exitCode !== 0 || status !== 200) throw new Error(`${what}: node1 did not start again`);
      const id = await engineId(cluster);
      await cluster.chaos('registry down');
      const signal = random.below(2) === 0 ? 'SIGTERM' : 'SIGKILL';
      backend.kill(signal);
      await ended;
      await resume(cookie, id);
      what += `, cluster found again after ${signal}`;
    } else backend.kill('SIGINT');
  }
  await ended;
  const left = await waitUntilClean();
  if (left.length > 0) throw new Error(`${what}: left behind: ${left.join(', ')}`);
  return what;
}

const rounds = Number(process.argv[2] ?? 50);
const seed = Number(process.argv[3] ?? 1);
const random = new RandomStream(seed, 'crash');
let failed = 0;
for (let number = 1; number <= rounds; number++) {
  try {
    console.log(`${number}: ${await round(random)}`);
  } catch (error) {
    failed++;
    console.log(`${number}: FAILED: ${error instanceof Error ? error.message : String(error)}`);
  }
}
console.log(`${rounds - failed} passed, ${failed} failed`);
process.exit(failed === 0 ? 0 : 1);
