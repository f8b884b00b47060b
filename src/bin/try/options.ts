/** The options of `drydock try`. */
import { parseArgs } from 'node:util';
import { NEWEST, releaseNamed, RELEASES } from '../../api/versions/index.ts';
import { STACK_LIMITS } from '../../model/stack/index.ts';
import { VERDICTS } from '../../model/try/index.ts';

const THRESHOLDS = VERDICTS.filter((verdict) => verdict !== 'unaffected');
const ENGINES = RELEASES.toReversed().join(', ');

export const USAGE = `Usage:  drydock try [OPTIONS] FILE

Deploy a stack on a simulated swarm, play failures one at a time, and report
what would break. FILE is a stack file, its folder, the output of "docker
service inspect", or - for standard input. It can have up to ${STACK_LIMITS.bytes / 1024} KiB and
${STACK_LIMITS.services} services. Press Ctrl-C to stop early with the verdicts so far.

Options:
      --advise            Try changes against each cause, and print one patch
      --convert COPY      Write a Compose file's copy for Swarm to COPY, and test it
      --engine VERSION    Docker version: ${ENGINES} (default ${NEWEST})
  -e, --env NAME=VALUE    Set a variable of the file
      --fail-on VERDICT   Exit with code 1 on this verdict or a worse one
      --fail-on-warnings  Exit with code 1 if the file has a warning
      --html FILE         Also write the report to FILE as a web page
      --json              Print the report as JSON
      --managers N        Number of managers (default: from the file)
      --name NAME         Name of the stack
      --nodes N           Number of nodes, up to ${STACK_LIMITS.nodes} (default: from the file)

Verdicts, worst first:
${THRESHOLDS.map((verdict) => `  ${verdict}`).join('\n')}

The exit code is 2 if the stack couldn't be tested, and 130 after Ctrl-C.`;

function countOf(flag: string, text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  if (/^[1-9]\d*$/.test(text) && Number(text) <= STACK_LIMITS.nodes) return Number(text);
  throw new Error(`invalid ${flag} "${text}": expected a number from 1 to ${STACK_LIMITS.nodes}`);
}

function engineOf(text: string | undefined) {
  const engine = releaseNamed(text);
  if (engine || text === undefined) return engine;
  throw new Error(`invalid --engine "${text}": expected one of ${ENGINES}`);
}

function thresholdOf(text: string | undefined) {
  const verdict = THRESHOLDS.find((each) => each === text?.toLowerCase().replaceAll(' ', '-'));
  if (verdict || text === undefined) return verdict;
  throw new Error(`invalid --fail-on "${text}": expected one of ${THRESHOLDS.join(', ')}`);
}

function variableOf(text: string): [name: string, value: string] {
  const at = text.indexOf('=');
  if (at < 1) throw new Error(`invalid --env "${text}": expected NAME=VALUE`);
  return [text.slice(0, at), text.slice(at + 1)];
}

export function parseOptions(args: readonly string[]) {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      advise: { type: 'boolean' },
      convert: { type: 'string' },
      engine: { type: 'string' },
      env: { type: 'string', short: 'e', multiple: true, default: [] },
      'fail-on': { type: 'string' },
      'fail-on-warnings': { type: 'boolean' },
      html: { type: 'string' },
      json: { type: 'boolean' },
      managers: { type: 'string' },
      name: { type: 'string' },
      nodes: { type: 'string' },
    },
  });
  if (positionals.length !== 1) throw new Error(`expected one FILE\n\n${USAGE}`);
  const { advise, convert, html, json, name, 'fail-on-warnings': failOnWarnings } = values;
  const settings = {
    name,
    engine: engineOf(values.engine),
    nodes: countOf('--nodes', values.nodes),
    managers: countOf('--managers', values.managers),
    variables: Object.fromEntries(values.env.map(variableOf)),
  };
  const failOn = thresholdOf(values['fail-on']);
  return { path: positionals[0]!, settings, advise, convert, html, json, failOn, failOnWarnings };
}

export type Options = ReturnType<typeof parseOptions>;
