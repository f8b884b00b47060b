/** `node tools/real/fuzz.ts`: the command line of the differential fuzzer (../differential). */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '../../src/backend/faults.ts';
import { compare, type Finding, type Players } from '../differential/compare.ts';
import { play, simulate } from '../differential/play.ts';
import { RealEngines } from '../differential/real-engines.ts';
import { generate } from '../differential/scenario.ts';
import { shrink } from '../differential/shrink.ts';
import { indented, transcriptOf } from '../differential/transcript.ts';
import { parseCommandLine } from '../usage.ts';
import { withGround } from './test-cluster.ts';

const USAGE = `Usage:  node tools/real/fuzz.ts [OPTIONS] [SEED|FIRST-LAST...]

Play generated Swarm scenarios on real engines and on Drydock, and compare the settled outcome
of each step (requires root). The default seeds are 1-10. A run takes a minute or two.

Options:
  --jobs N       Real clusters that run at once (default 4)
  --out FOLDER   Where to write transcript tests (default test-results/real-fuzz)
  --no-shrink    Don't shrink differences, which takes several minutes each

Verdicts (the last three make the exit code 1):
  same        The real run matches Drydock with some simulator seed
  race        It doesn't, but a repeat on real engines does
  different   Three real runs differ from Drydock in the same way
  unstable    Three real runs match neither Drydock nor each other
  error       The scenario could not be played, or did not settle`;

function refuse(problem: string): never {
  console.error(`${problem}\n\n${USAGE}`);
  process.exit(2);
}

function seedsOf(range: string): number[] {
  const [, first, last = first] = /^(\d{1,6})(?:-(\d{1,6}))?$/.exec(range) ?? [];
  const length = Number(last) - Number(first) + 1;
  if (first === undefined || length < 1) refuse(`invalid seed or range: ${range}`);
  return Array.from({ length }, (_, at) => Number(first) + at);
}

const { values, positionals } = parseCommandLine(USAGE, {
  allowPositionals: true,
  options: {
    jobs: { type: 'string', default: '4' },
    out: { type: 'string', default: 'test-results/real-fuzz' },
    'no-shrink': { type: 'boolean', default: false },
  },
});
if (!/^[1-9]\d?$/.test(values.jobs)) refuse('--jobs must be between 1 and 99');
const jobs = Number(values.jobs);
const seeds = (positionals.length > 0 ? positionals : ['1-10']).flatMap(seedsOf);
const counts = { same: 0, race: 0, different: 0, unstable: 0, error: 0 };

function report(seed: number, label: string, finding: Finding, version: string): void {
  const { step, aspect, simulated } = finding.difference;
  const file = join(values.out, `${label}-${seed}.txt`);
  mkdirSync(values.out, { recursive: true });
  writeFileSync(file, transcriptOf(finding, version));
  const lines = [`seed ${seed}: ${label} (${aspect} after step ${step + 1}), see ${file}`];
  for (const real of new Set(finding.realRuns.map((run) => run[step]![aspect])))
    lines.push(' Docker:', ...indented(real));
  console.log([...lines, ' Drydock:', ...indented(simulated)].join('\n'));
}

async function fuzz(seed: number, players: Players, version: string): Promise<keyof typeof counts> {
  try {
    const finding = await compare(players, generate(seed));
    if (finding) report(seed, finding.verdict, finding, version);
    else console.log(`seed ${seed}: same`);
    if (finding?.verdict === 'different' && !values['no-shrink'])
      report(seed, 'shrunk', await shrink(players, finding), version);
    return finding?.verdict ?? 'same';
  } catch (error) {
    console.log(`seed ${seed}: error (${messageOf(error)})`);
    return 'error';
  }
}

await withGround(async (ground) => {
  const engines = new RealEngines(ground, jobs);
  const version = await engines.version();
  console.log(`Comparing Drydock with Docker ${version}`);
  const players: Players = {
    real: (scenario) => engines.withCluster(scenario.nodes, (cluster) => play(cluster, scenario)),
    simulated: (scenario, seed) => simulate(scenario, seed, version),
  };
  const queue = seeds.values();
  const work = async () => {
    for (const seed of queue) counts[await fuzz(seed, players, version)]++;
  };
  await Promise.all(Array.from({ length: jobs }, work));
});
const totals = Object.entries(counts).map(([verdict, count]) => `${count} ${verdict}`);
console.log(totals.join(', '));
process.exit(counts.same + counts.race === seeds.length ? 0 : 1);
