/**
 * `node tools/clients/main.ts`: runs real, unmodified Docker clients against a served cluster and reports what
 * worked and what did not. It then runs a fixed swarm exercise (clients/lab.ts) with docker 20.10 and with our
 * own client, and compares them. Ends with `N passed, N failed`; a client that is not installed is listed with
 * installation instructions.
 *
 * `node tools/clients/main.ts --fuzz [--lines N] [--seed S] [--write FOLDER]` runs plausible commands with
 * the real client and with our own client, and compares each output. `--from FILE` runs the commands in a file
 * instead, and `--fuzz compose` runs sessions in Compose project folders.
 */
import { readFileSync } from 'node:fs';
import { parse } from 'node:path';
import { releaseOf, versionNamed } from '../../src/api/versions/index.ts';
import { createHost } from '../../src/host/create.ts';
import { Bench, type Outcome } from './bench.ts';
import { ADVICE, find, type ClientName } from './found.ts';
import { TYPISTS, compareTyped, readerOf } from './fuzz.ts';
import { compareLab } from './lab.ts';
import { DOCKER_PY } from './docker-py.ts';
import { DOCKERODE, TESTCONTAINERS } from './libraries.ts';
import { BUILDKIT, BUILDX, COMPOSE, DOCKER, type ClientStep } from './steps.ts';
import { listen } from '../../src/bin/serve/listen.ts';
import { ThisComputer } from '../../src/bin/serve/this-computer.ts';
import { parseCommandLine, reportCounts } from '../usage.ts';

const USAGE = `Usage:  node tools/clients/main.ts [--engine-version V] [CLIENT...]
        node tools/clients/main.ts --fuzz [compose] [OPTIONS]

Test real Docker clients against a simulated cluster (all installed clients by default).
CLIENT is one of: ${[...Object.keys(ADVICE), 'lab'].join(', ')}

Options:
  --engine-version V   Docker version of the cluster, and of the fuzzed client (default 28)
  --fuzz               Compare the real and simulated clients on generated commands
  --lines N            Number of commands to generate (default 20000)
  --seed SEED          Random seed (default 1)
  --from FILE          Read the commands from FILE instead
  --write FOLDER       Write the results to FOLDER`;

const PORT = 23_740;

/** Each client gets a fresh served cluster, so none sees another's leftovers. */
async function withCluster(work: (bench: Bench) => Promise<Outcome[]>): Promise<Outcome[]> {
  const epochUs = Date.now() * 1000;
  const host = createHost('inline', {
    seed: 1,
    nodes: 1,
    engineVersion,
    hub: 'real',
    speed: 1,
    epochUs,
  });
  await host.start();
  await host.runTo(Date.now() * 1000 - epochUs);
  const around = new ThisComputer(host, ['node1'], console.log);
  const server = await listen(host, 'node1', PORT, around);
  const bench = await Bench.open(PORT);
  try {
    return await work(bench);
  } finally {
    await bench.close();
    around.stop();
    server.close();
    server.closeAllConnections();
    await host.stop();
  }
}

async function take(
  bench: Bench,
  program: string,
  steps: readonly ClientStep[],
): Promise<Outcome[]> {
  const outcomes: Outcome[] = [];
  for (const step of steps) outcomes.push(await bench.take(program, step));
  return outcomes;
}

async function runClient(name: ClientName, program: string, bench: Bench): Promise<Outcome[]> {
  const buildx = find('buildx');
  if (buildx !== undefined) await bench.plugIn(buildx);
  switch (name) {
    case 'docker 20.10':
      return take(bench, program, [...DOCKER, ...BUILDKIT]);
    case 'docker 28':
    case 'docker 29':
      return take(bench, program, [...DOCKER, ...(buildx === undefined ? [] : BUILDKIT)]);
    case 'buildx':
      return take(bench, find('docker 29') ?? find('docker 28') ?? 'docker', BUILDX);
    case 'compose 2':
    case 'compose 5':
      return take(bench, program, COMPOSE);
    case 'docker-py':
      return bench.report(program, ['-'], DOCKER_PY, bench.folder);
    case 'dockerode':
      return bench.report(process.execPath, ['--input-type=module', '-'], DOCKERODE, program);
    case 'testcontainers':
      await bench.plugInCompose(find('compose 5') ?? find('compose 2') ?? 'docker-compose');
      return bench.report(process.execPath, ['--input-type=module', '-'], TESTCONTAINERS, program);
  }
}

const { values, positionals: wanted } = parseCommandLine(USAGE, {
  allowPositionals: true,
  options: {
    'engine-version': { type: 'string', default: '28' },
    fuzz: { type: 'boolean', default: false },
    lines: { type: 'string', default: '20000' },
    seed: { type: 'string', default: '1' },
    from: { type: 'string' },
    write: { type: 'string' },
  },
});

function refuse(message: string): never {
  console.error(message);
  process.exit(2);
}

const engineVersion = versionNamed(values['engine-version']) ?? refuse(USAGE);

/** The real clients that each release's simulated clients are compared with. */
const REFERENCES = {
  '28': { docker: 'docker 28', compose: 'compose 2' },
  '29': { docker: 'docker 29', compose: 'compose 5' },
} as const;

/** `--fuzz`: runs only the differential fuzzer, which generates plausible commands. */
async function fuzz(): Promise<never> {
  const typist = wanted.includes('compose') ? 'compose' : 'docker';
  const release = releaseOf(engineVersion);
  if (release === '20.10') refuse('--fuzz needs Docker 28 or later.');
  const name = REFERENCES[release][typist];
  const program = find(name) ?? refuse(`${name} is not installed. To install it: ${ADVICE[name]}`);
  const reference = { program, release };
  const lines = Number(values.lines);
  const seed = Number(values.seed);
  const { from, write } = values;
  const reader =
    from === undefined ? undefined : readerOf(parse(from).name, readFileSync(from, 'utf8'));
  const same = await compareTyped(reader ?? TYPISTS[typist], reference, {
    ...(reader ? { lines: reader.lines, seed: 1 } : { lines, seed }),
    ...(write === undefined ? {} : { write }),
  });
  process.exit(reportCounts(same.passed, same.failed));
}
if (values.fuzz) await fuzz();

for (const name of wanted) {
  const client = (name === 'lab' ? 'docker 20.10' : name) as ClientName;
  if (!Object.hasOwn(ADVICE, client)) refuse(`no such client: ${name}\n\n${USAGE}`);
  if (!find(client)) refuse(`${client} is not installed. To install it: ${ADVICE[client]}`);
}

let passed = 0;
let failed = 0;
for (const name of Object.keys(ADVICE) as ClientName[]) {
  if (wanted.length > 0 && !wanted.includes(name)) continue;
  const program = find(name);
  if (program === undefined) {
    console.log(`skipped  ${name}: not installed. To install it: ${ADVICE[name]}`);
    continue;
  }
  const outcomes = await withCluster((bench) => runClient(name, program, bench));
  const bad = outcomes.filter(({ why }) => why !== undefined);
  passed += outcomes.length - bad.length;
  failed += bad.length;
  const done = outcomes.filter(({ why }) => why === undefined).map(({ step }) => step);
  console.log(`${name}: ${done.length} of ${outcomes.length} (${program})`);
  for (const step of done) console.log(`  passed  ${step}`);
  for (const { step, why } of bad) console.log(`  FAILED  ${step}: ${why}`);
}
const docker = find('docker 20.10');
if (docker !== undefined && (wanted.length === 0 || wanted.includes('lab'))) {
  console.log('Comparing docker 20.10 with the simulated client on the same commands:');
  const same = await compareLab(docker);
  passed += same.passed;
  failed += same.failed;
}
process.exit(reportCounts(passed, failed));
