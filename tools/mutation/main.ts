/** `npm run test:mutation`: measures how many small changes to the core its tests notice. */
import { relative, resolve } from 'node:path';
import { root } from '../install.ts';
import { parseCommandLine, reportCounts } from '../usage.ts';
import { hasCore, mutate } from './mutate.ts';

const USAGE = `Usage:  npm run test:mutation -- [OPTIONS] [FILE|FOLDER...]

Measure how many small changes to the core its tests notice

Options:
  --resume      Keep the results of mutants whose code and tests haven't changed
  --workers N   Test N mutants at a time`;

function refuse(message: string): never {
  console.error(`${message}\n\n${USAGE}`);
  process.exit(2);
}

const { values, positionals } = parseCommandLine(USAGE, {
  options: { resume: { type: 'boolean', default: false }, workers: { type: 'string' } },
  allowPositionals: true,
});
const { resume, workers } = values;
if (workers !== undefined && !/^[1-9]\d*$/.test(workers))
  refuse(`--workers takes a positive whole number: ${workers}`);
const paths = positionals.map((name) =>
  relative(root, resolve(process.env['INIT_CWD'] ?? '', name)).replaceAll('\\', '/'),
);
for (const path of paths)
  if (!hasCore(path)) refuse(`not in the core (see tools/mutation/parts.ts): ${path}`);

const { passed, failed } = mutate(paths.length > 0 ? paths : ['src'], {
  resumes: resume,
  workers: workers ? Number(workers) : undefined,
});
for (const each of failed) console.error(each);
process.exitCode = reportCounts(passed, failed.length);
