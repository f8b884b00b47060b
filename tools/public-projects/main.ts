/** Measures how many public projects come up in the simulator. See docs/reference/evidence.md#public-projects. */
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { join, resolve } from 'node:path';
import { findProjects } from './find.ts';
import LIST from './list.json' with { type: 'json' };
import { failed, type Verdict } from './probe.ts';
import { runProject, type Trial } from './run.ts';
import { parseCommandLine } from '../usage.ts';

const USAGE = `Usage:  node tools/public-projects/main.ts [OPTIONS] FOLDER [WORD...]

Start the projects in a folder of checkouts, or only those with a WORD in their name.
Check out each repository of tools/public-projects/list.json as FOLDER/OWNER+NAME

Options:
      --results FILE    Keep the results in this JSON file, and count earlier results in the figures
      --only RESULT     Run only projects whose kept result is app, placeholder, failed or none
      --logs FOLDER     Write each project's commands and output to this folder
      --limit SECONDS   CPU time per project (default 60)`;

const { values, positionals } = parseCommandLine(USAGE, {
  allowPositionals: true,
  options: {
    results: { type: 'string' },
    only: { type: 'string' },
    logs: { type: 'string' },
    limit: { type: 'string', default: '60' },
  },
});
const [folder, ...words] = positionals;
const cpuSeconds = Number(values.limit);
const isKnownResult = /^(app|placeholder|failed|none)$/.test(values.only ?? 'none');
if (folder === undefined || !existsSync(folder) || !(cpuSeconds > 0) || !isKnownResult) {
  console.error(USAGE);
  process.exit(2);
}

function logOf(name: string): Trial['log'] {
  if (values.logs === undefined) return () => {};
  const file = join(values.logs, `${name.replaceAll('/', '_')}.log`);
  mkdirSync(values.logs, { recursive: true });
  writeFileSync(file, '');
  return (text) => appendFileSync(file, text);
}

const root = resolve(folder);
const kept = values.results && existsSync(values.results) && readFileSync(values.results, 'utf8');
const results = JSON.parse(kept || '{}') as Record<string, Verdict>;
const instructions: Record<string, Partial<Trial>> = LIST.instructions;
const repositories = readdirSync(root, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map((entry) => findProjects(root, entry.name).filter(({ name }) => !(name in LIST.excluded)));

for (const project of repositories.flat()) {
  const { name } = project;
  if (words.length > 0 && !words.some((word) => name.includes(word))) continue;
  if (values.only !== undefined && values.only !== (results[name]?.result ?? 'none')) continue;
  try {
    results[name] = runProject(root, project, {
      ...instructions[name],
      cpuSeconds,
      log: logOf(name),
    });
  } catch (error) {
    results[name] = failed(String(error).split('\n')[0]!);
  }
  console.log([name, ...Object.values(results[name])].join(': '));
  if (values.results) writeFileSync(values.results, `${JSON.stringify(results, null, 2)}\n`);
}

const measured = repositories
  .map((projects) => projects.flatMap(({ name }) => results[name]?.result ?? []))
  .filter((each) => each.length > 0);

/** Each repository has the same weight, divided equally among its projects. */
function figure(passes: (result: Verdict['result']) => boolean): string {
  const sum = measured.reduce((total, each) => total + each.filter(passes).length / each.length, 0);
  const percent = ((100 * sum) / Math.max(1, measured.length)).toFixed(1);
  const all = measured.flat();
  return `${percent}% of ${measured.length} repositories (${all.filter(passes).length} of ${all.length} projects)`;
}
console.log(`The app answers: ${figure((result) => result === 'app')}`);
console.log(`The app or a placeholder answers: ${figure((result) => result !== 'failed')}`);
