/**
 * `node tools/trace.ts --seed S --nodes N --until SECONDS --host inline|worker|pool [--workers W]
 * [--engine-version V]`: forms a swarm with a service, runs for the given time, and prints the run's hash as
 * the last line.
 */
import { versionNamed } from '../src/api/versions/index.ts';
import { createHost, runTrace } from '../src/host/create.ts';
import { installWorkers } from '../src/host/node/worker-threads.ts';
import { parseCommandLine } from './usage.ts';

const USAGE = `Usage:  node tools/trace.ts [OPTIONS]

Simulate a swarm with one service and print the trace hash

Options:
  --seed SEED                 Random seed (default 1)
  --nodes N                   Number of nodes (default 3)
  --until SECONDS             Virtual time to simulate (default 60)
  --host inline|worker|pool   Where the simulation runs (default inline)
  --workers N                 Number of threads for --host pool
  --engine-version VERSION    Docker version to simulate
  --quiet                     Print only the hash`;

const { values } = parseCommandLine(USAGE, {
  options: {
    seed: { type: 'string', default: '1' },
    nodes: { type: 'string', default: '3' },
    until: { type: 'string', default: '60' },
    host: { type: 'string', default: 'inline' },
    workers: { type: 'string' },
    'engine-version': { type: 'string' },
    quiet: { type: 'boolean', default: false },
  },
});

async function main(): Promise<number> {
  const { host: kind, quiet } = values;
  const [seed, nodes, until] = [values.seed, values.nodes, values.until].map(Number);
  const workers = values.workers === undefined ? undefined : Number(values.workers);
  const known = kind === 'inline' || kind === 'worker' || kind === 'pool';
  const numbers = [seed, nodes, workers ?? 1].every(Number.isInteger) && Number(until) >= 0;
  const asked = values['engine-version'];
  const engineVersion = versionNamed(asked);
  const isVersion = asked === undefined || engineVersion !== undefined;
  if (!known || !numbers || !isVersion || nodes! < 1) {
    console.error(USAGE);
    return 2;
  }
  installWorkers();
  const host = createHost(kind, {
    seed: seed!,
    nodes: nodes!,
    hub: 'stand-in',
    speed: 0,
    paused: true,
    ...(workers === undefined ? {} : { workers }),
    ...(engineVersion === undefined ? {} : { engineVersion }),
  });
  const failed = new Promise<never>((_resolve, reject) => {
    host.onFailure((message) => reject(new Error(message)));
  });
  try {
    const report = quiet ? () => undefined : (line: string) => console.log(line);
    const untilUs = Math.round(until! * 1_000_000);
    const run = runTrace(host, { nodes: nodes!, untilUs, report });
    console.log(await Promise.race([run, failed]));
    return 0;
  } catch (error) {
    console.error(error instanceof Error ? error.message : String(error));
    return 1;
  } finally {
    await host.stop();
  }
}

process.exitCode = await main();
