/**
 * `node tools/measure-figures.ts`: runs the benchmarks behind docs/reference/benchmarks.md, and records their
 * results.
 */
import { availableParallelism, cpus, totalmem, type } from 'node:os';
import about from '../package.json' with { type: 'json' };
import { ALL } from './bench/all.ts';
import { FIGURES } from './bench/figures.ts';
import { parseCommandLine } from './usage.ts';
import { FIGURE_NAMES, figuresFiles, readResults } from './committed/figures.ts';
import { writeStale } from './committed/generator.ts';

const BENCHMARKS: string[] = [...new Set(FIGURE_NAMES.map((name) => FIGURES[name].benchmark))];

const USAGE = `Usage:  node tools/measure-figures.ts [BENCHMARK... | --no-measure]

Run benchmarks (all by default), and update their rows in docs/reference/benchmarks.md. Use an idle computer.
BENCHMARK is one of: ${BENCHMARKS.join(', ')}

Options:
  --no-measure   Only rewrite the page from the recorded results`;

function thisMachine(): string {
  const model = cpus()[0]?.model.trim() ?? 'an unknown processor';
  const memory = `${Math.round(totalmem() / 2 ** 30)} GiB of memory`;
  const software = `${type()}, Node.js ${process.versions.node} and Drydock ${about.version}`;
  return `${availableParallelism()} cores of ${model}, with ${memory}, ${software}`;
}

const { values, positionals } = parseCommandLine(USAGE, {
  options: { 'no-measure': { type: 'boolean' } },
  allowPositionals: true,
});
const available = values['no-measure'] ? [] : BENCHMARKS;
if (positionals.some((name) => !available.includes(name))) {
  console.error(USAGE);
  process.exit(2);
}

const results = readResults();
for (const benchmark of positionals.length > 0 ? positionals : available) {
  console.log(`measuring: ${benchmark}`);
  const rows = await ALL.find(({ name }) => name === benchmark)!.measure();
  for (const name of FIGURE_NAMES.filter((each) => FIGURES[each].benchmark === benchmark)) {
    const row = rows.find(({ figure }) => figure === name);
    if (!row) throw new Error(`The benchmark ${benchmark} reported no figure "${name}"`);
    results[name] = { value: row.value, machine: thisMachine() };
    console.log(`  ${FIGURES[name].what}: ${row.value}`);
  }
  // Save now, so that a later benchmark's failure loses nothing.
  writeStale(figuresFiles(results));
}
if (values['no-measure']) writeStale(figuresFiles(results));
