/** `npm run gen:gate`: chooses the gate's unit tests, and records what the gate's items cost. */
import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { parseCommandLine } from '../../testing/usage';
import { writeStale } from '../committed/generator';
import { pathInCheckout } from '../suite/changes';
import { withBuild, withPacks } from '../suite/prerequisites';
import { sum, type Outcome } from '../suite/reports';
import { readRecord } from '../suite/resume';
import { commandTests, gateTests, playwright, RECORD, REPORTS, vitest } from '../suite/runners';
import { GATE } from '../suite/shards';
import { checkBudget, COSTS, currentCosts, readCosts, type Costs } from './budget';
import { choose } from './choose';
import { timeReferenceJob } from './reference-job';
import { COMMAND_TESTS, gateFiles, JOURNEYS, LEFT_OUT } from './selection';

const USAGE = `Usage:  npm run gen:gate -- [--reuse]
        npm run gen:gate -- FILE...
        npm run gen:gate -- --costs

Choose the gate's unit tests by the functions that they execute. With FILE..., only run these
test files and record their costs

Options:
  --reuse   Choose from the latest recording, without running the tests
  --costs   Only record every cost, from the latest run of the gate`;

const json = (value: unknown) => `${JSON.stringify(value, undefined, 2)}\n`;

function stop(message: string, exitCode = 1): never {
  console.error(message);
  process.exit(exitCode);
}

const passing = (outcome: Outcome) =>
  outcome.failed.length === 0 ? outcome : stop('Tests failed, so nothing was written.');

const RECORDING = join(REPORTS, 'recording');

async function record(): Promise<void> {
  rmSync(RECORDING, { recursive: true, force: true });
  mkdirSync(RECORDING, { recursive: true });
  const env = { DRYDOCK_BUILT: '1', DRYDOCK_CASES: 'gate', DRYDOCK_RECORDING: RECORDING };
  passing(await withPacks(() => vitest('recording', [], { env })));
}

function select(): void {
  if (!existsSync(RECORDING)) stop('There is no recording yet. Run: npm run gen:gate');
  const { leftOut, summary } = choose(RECORDING);
  writeStale({ [LEFT_OUT]: json(leftOut) });
  console.log(`${summary}\nRun the gate, and then: npm run gen:gate -- --costs`);
}

const inJobs = ({ times }: Outcome, jobMs: number): Costs =>
  Object.fromEntries(
    Object.entries(times).map(([item, ms]) => [item, Number((ms / jobMs).toFixed(2))]),
  );

function latestCosts(): Costs {
  const runs = readRecord(RECORD);
  const costs = GATE.flatMap(({ name }) => {
    const run = runs[name] ?? stop(`The shard ${name} hasn't run. Run: npm test -- --full`);
    if (run.isCutShort) stop(`The shard ${name} stopped early. Run the gate again.`);
    return Object.entries(inJobs(run.outcome, run.jobMs));
  });
  return Object.fromEntries(costs);
}

async function measure(files: readonly string[]): Promise<Costs> {
  const known = gateFiles();
  for (const file of files)
    if (!known.includes(file)) stop(`${file} isn't a test file of the gate.\n\n${USAGE}`, 2);
  const jobMs = timeReferenceJob();
  const outcomes: Outcome[] = [];
  for (const [folder, run] of [
    ['src/', (own: string[]) => withPacks(() => gateTests('measured-unit', own))],
    [COMMAND_TESTS, () => withBuild(() => commandTests('measured-commands', 'gate'))],
    [JOURNEYS, (own: string[]) => withBuild(() => playwright('measured-browser', own))],
  ] as const) {
    const own = files.filter((file) => file.startsWith(folder));
    if (own.length > 0) outcomes.push(await run(own));
  }
  const costs = inJobs(passing(sum(outcomes)), jobMs);
  return { ...readCosts(), ...Object.fromEntries(files.map((file) => [file, costs[file] ?? 0])) };
}

function writeCosts(costs: Costs): void {
  const current = currentCosts(costs, gateFiles());
  const sorted = Object.keys(current)
    .sort()
    .map((item) => [item, current[item]]);
  writeStale({ [COSTS]: json(Object.fromEntries(sorted)) });
  console.log(checkBudget(current, gateFiles()).text);
}

const { values, positionals } = parseCommandLine(USAGE, {
  options: { costs: { type: 'boolean' }, reuse: { type: 'boolean' } },
  allowPositionals: true,
});
if ([values.costs, values.reuse, positionals[0]].filter(Boolean).length > 1)
  stop(`--costs, --reuse and FILE can't be combined\n\n${USAGE}`, 2);
if (values.costs) writeCosts(latestCosts());
else if (positionals.length > 0) writeCosts(await measure(positionals.map(pathInCheckout)));
else {
  if (!values.reuse) await record();
  select();
}
