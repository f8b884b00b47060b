/**
 * `npm run bench [-- NAME... --quick]`: runs the benchmarks and prints a table. Each result is a ratio
 * between measurements taken in the same run.
 */
import { measureBuildContext } from './bench/build-context';
import { measureBusy } from './bench/busy';
import { measureClass } from './bench/class';
import { measureCluster } from './bench/cluster';
import { measureCompose } from './bench/compose';
import { measureElections } from './bench/elections';
import { measureEmbed } from './bench/embed';
import { measureFork } from './bench/fork';
import { measureFirstRun } from './bench/first-run';
import { measureGossip } from './bench/gossip';
import { measureImages } from './bench/images';
import { measureInterpreters } from './bench/interpreters';
import type { BENCHMARKS } from './bench/names';
import { measurePage } from './bench/page';
import { measureQueue } from './bench/queue';
import { measureRaft } from './bench/raft';
import { measureReload } from './bench/reload';
import type { Measurement, Row } from './bench/row';
import { SCALE_PARTS } from './bench/scale';
import { measureServe } from './bench/serve';
import { measureUpdates } from './bench/updates';
import { exitOnHelp } from './usage';

/** Measurements by name, in the order of the table. */
const MEASUREMENTS: Readonly<
  Record<(typeof BENCHMARKS)[number], Measurement | typeof SCALE_PARTS>
> = {
  raft: measureRaft,
  elections: measureElections,
  gossip: measureGossip,
  queue: measureQueue,
  cluster: measureCluster,
  busy: measureBusy,
  scale: SCALE_PARTS,
  updates: measureUpdates,
  images: measureImages,
  'build-context': measureBuildContext,
  compose: measureCompose,
  interpreters: measureInterpreters,
  page: measurePage,
  'first-run': measureFirstRun,
  embed: measureEmbed,
  fork: measureFork,
  reload: measureReload,
  serve: measureServe,
  class: measureClass,
};

/** All measurements. A part of a benchmark is named like `scale:growth`. */
const ALL = Object.entries(MEASUREMENTS).flatMap(([group, each]) =>
  typeof each === 'function'
    ? [{ group, name: group, measure: each }]
    : Object.entries(each).map(([part, measure]) => ({ group, name: `${group}:${part}`, measure })),
);
const NAMES = new Set(ALL.flatMap(({ group, name }) => [group, name]));

const USAGE = `Usage:  npm run bench -- [--quick] [NAME...]

Run benchmarks (all by default) and print a table.
NAME is one of: ${[...NAMES].join(', ')}

Options:
  --quick   Use smaller workloads`;

function print(rows: readonly Row[]): void {
  const lines = [
    ['benchmark', 'measured', 'target'],
    ...rows.map((row) => [row.what, row.value, row.aim]),
  ];
  const widths = [0, 1, 2].map((at) => Math.max(...lines.map((line) => line[at]!.length)));
  for (const line of lines) {
    console.log(
      line
        .map((cell, at) => cell.padEnd(widths[at]!))
        .join('  ')
        .trimEnd(),
    );
  }
}

async function main(): Promise<number> {
  exitOnHelp(USAGE);
  const asked = process.argv.slice(2).filter((word) => word !== '--quick');
  const unknown = asked.filter((name) => !NAMES.has(name));
  if (unknown.length > 0) {
    console.error(USAGE);
    return 2;
  }
  const rows: Row[] = [];
  let failed = false;
  for (const { group, name, measure } of ALL) {
    if (asked.length > 0 && !asked.includes(name) && !asked.includes(group)) continue;
    console.error(`measuring: ${name}`);
    try {
      rows.push(...(await measure()));
    } catch (error) {
      failed = true;
      rows.push({ what: name, value: `failed: ${String(error)}`, aim: '' });
    }
  }
  print(rows);
  return failed ? 1 : 0;
}

process.exitCode = await main();
