/** The step of the Pages workflow that sets the output `passed` if this code has already passed the gate. */
import { execFileSync } from 'node:child_process';
import { appendFileSync } from 'node:fs';
import { findPassedGate, type Api } from './passed-gate.ts';
import { refuse } from './steps.ts';

const variable = (name: string) =>
  process.env[name] ?? refuse(`${name} isn't set. This script runs in GitHub Actions.`);

const api: Api = (path) =>
  JSON.parse(execFileSync('gh', ['api', path], { encoding: 'utf8', maxBuffer: Infinity }));

try {
  const run = findPassedGate(api, variable('GITHUB_REPOSITORY'), variable('GITHUB_SHA'));
  console.log(run ? `This code passed the gate in ${run}` : 'This code needs the gate.');
  if (run) appendFileSync(variable('GITHUB_OUTPUT'), 'passed=true\n');
} catch (error) {
  console.log(`::warning::The gate runs, because earlier runs can't be read. ${String(error)}`);
}
