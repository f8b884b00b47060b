/**
 * `npm run bench [-- NAME... --quick]`: runs the benchmarks and prints a table. Each result is a ratio
 * between measurements taken in the same run.
 */
import { ALL } from './all.ts';
import type { Row } from './row.ts';
import { exitOnHelp } from '../usage.ts';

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
