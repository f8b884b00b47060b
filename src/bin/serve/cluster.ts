/** Starts the cluster for `serve`, in the requested state. */
import { RACK_SIZE } from '../../api/index.ts';
import type { SimulatedHost } from '../../host/index.ts';
import { createHost } from '../../host/create.ts';
import { onCurrentBuild } from '../../host/older/builds.ts';
import { installWorkers } from '../../host/node/worker-threads.ts';
import { fetchWhere } from '../../host/sources/outside.ts';
import { answerFrom } from '../../host/sources/snapshots.ts';
import { tuneCompiler } from '../v8-tuning.ts';
import { prepareHeap } from './memory.ts';
import type { ServeOptions } from './options.ts';

/** Starts the cluster. Until its initial state has settled, it runs without waiting for the wall clock. */
export async function startCluster(options: ServeOptions): Promise<SimulatedHost> {
  installWorkers();
  tuneCompiler();
  const { seed, nodes, speed, engineVersion, managers, run, registries } = options;
  const startedUs = Date.now() * 1000;
  const { epochUs = startedUs, containerStartUs } = options;
  // Joining nodes one at a time is too slow for a large swarm, so the simulator forms it in bulk.
  const isLarge = managers > 0 && nodes > RACK_SIZE;
  const scenario = { seed, nodes, epochUs, engineVersion, ...(isLarge && { managers }) };
  const awaitsRun = run !== undefined;
  const host = createHost(prepareHeap(nodes) ? 'worker' : 'inline', {
    ...scenario,
    hub: 'real',
    ...(containerStartUs && { containerStartUs }),
    speed,
    paused: true,
    awaitsRun,
    skipsSnapshots: true,
    skipsTraceHash: true,
  });
  host.onFailure((message) => {
    console.error(message);
    process.exit(1);
  });
  const fetchAllowed = fetchWhere((origin) => registries.includes(origin));
  host.fetchOutside = (job) =>
    'source' in job ? Promise.resolve(answerFrom(options.snapshots, job)) : fetchAllowed(job);
  await host.start();
  if (run !== undefined) await goOnFrom(host, run);
  else if (managers > 0 && !isLarge) await formSwarm(host, nodes, managers);
  // Catch up with the wall clock, which advanced during startup, because clients compute times such as "since
  // 10m" from this computer's clock.
  if (run === undefined && options.epochUs === undefined)
    await host.runTo(Date.now() * 1000 - startedUs);
  host.resume();
  return host;
}

/**
 * Resumes a saved run. This program ships only the current simulator build, so a run saved by another release
 * is replayed with the current build.
 */
async function goOnFrom(host: SimulatedHost, run: string): Promise<void> {
  let isOlder = false;
  const stop = host.onSeek({
    missingBuild: () => (isOlder = true),
  });
  await host.loadRun(run);
  if (isOlder) {
    console.error(
      'Warning: this run was saved by another Drydock release and may replay differently.',
    );
    await host.loadRun(onCurrentBuild(run));
  }
  stop();
}

async function formSwarm(host: SimulatedHost, nodes: number, managers: number): Promise<void> {
  const run = async (node: string, command: string) => {
    const { exitCode, stdout, stderr } = await host.exec({ node, command });
    if (exitCode !== 0) throw new Error(`${node}: ${command}: ${stderr}`);
    return stdout.trim();
  };
  await run('node1', 'docker swarm init --advertise-addr eth0');
  const worker = await run('node1', 'docker swarm join-token -q worker');
  const manager = await run('node1', 'docker swarm join-token -q manager');
  for (let number = 2; number <= nodes; number++) {
    const token = number <= managers ? manager : worker;
    await run(`node${number}`, `docker swarm join --token ${token} node1:2377`);
  }
}

/**
 * The names of the cluster's current nodes. A saved run defines its own nodes, and failure demos can add
 * more.
 */
export function namesOf(host: SimulatedHost): Promise<readonly string[]> {
  return new Promise((resolve) => {
    const stop = host.subscribe(({ nodes }) => {
      resolve(nodes.map(({ name }) => name));
      queueMicrotask(() => stop());
    }, []);
  });
}
