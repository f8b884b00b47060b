/** The options of `drydock break`. */
import { parseArgs } from 'node:util';
import { expandPatterns } from '../../backend/user-paths.ts';
import { DEFAULT_STORE_API, TRIAL_LIMITS } from '../../api/index.ts';
import { USUAL_ADDRESS } from '../../backend/page-port.ts';
import {
  BadSetting,
  numberIn,
  readSettings,
  SETTING_NAMES,
  templateText,
} from '../../labs/break/index.ts';
import { SEARCH_TRIALS } from '../../labs/search/index.ts';

const MAX_TRIALS = 10_000;
const MAX_SEED = 100_000;
const MAX_JOBS = 64;
const { minReplicas, maxReplicas } = TRIAL_LIMITS;

export const USAGE = `Usage:  drydock break [OPTIONS] FOLDER... [-- ARG...]

Search for a short run in which a replicated key-value store breaks a promise.
Builds the folder's Dockerfile on a simulated cluster, and starts a replica on
each node, with ARG... as its arguments. Several folders give a table.

Options:
      --promise NAME      no-lost-write (default), agreement or no-outdated-value
      --within SECONDS    Time to reach agreement after healing (default 10)
      --replicas N        Number of replicas, ${minReplicas} to ${maxReplicas} (default ${minReplicas})
      --port PORT         The store's port (default: from EXPOSE, or 8000)
  -e, --env NAME=VALUE    Set a variable. NODE={node} is set by default
      --arg ARG           Add an argument (repeatable). Use it in PowerShell, which
                          removes "--"
      --include PATH      Add an ignored or secret file or folder as it is (repeatable)
      --trials N          Number of trials (default ${SEARCH_TRIALS})
      --seed N            Play other trials (default 0)
      --jobs N            Folders to test at once (default: one for each core)
      --json              Print the results as JSON
      --save FOLDER       Write each failing run to a file in FOLDER
      --site URL          The page that links open (default ${USUAL_ADDRESS})

The store's API:
      --write REQUEST     Method, path and body (default '${templateText(DEFAULT_STORE_API.write)}')
      --read REQUEST      Method, path and body (default '${templateText(DEFAULT_STORE_API.read)}')
      --content-type TYPE The bodies' type (default: JSON, a form or plain text)
      --field NAME        The value's field in a JSON answer, such as data.value
      --absent ANSWER     The answer for an absent key: a status (default 404),
                          a text in the body, or "empty"
      --not-leader ANSWER A follower's refusal: a status, or a text in the body
                          (default: 421, or an error that mentions a leader)

Placeholders in --env and ARG, with their values for the second replica:
  {node} node2   {number} 2   {index} 1   {address} 192.168.0.12   {port} 8000
  {peers} node1,node3   {nodes} node1,node2,node3
  {peers:http://{node}:{port}} http://node1:8000,http://node3:8000

The exit code is 1 if a store broke its promise, otherwise 2 if one got no
verdict. Ctrl-C (130) and SIGTERM (143) print the verdicts so far.`;

const NAMES = [...SETTING_NAMES, 'trials', 'seed', 'jobs', 'save', 'site'] as const;
const TEXTS = Object.fromEntries(NAMES.map((name) => [name, { type: 'string' }])) as Record<
  (typeof NAMES)[number],
  { type: 'string' }
>;

function siteOf(text = USUAL_ADDRESS): string {
  if (/^(https?|file):\/\//.test(text) && URL.canParse(text)) return text;
  throw new BadSetting('site', text, `Use an address such as ${USUAL_ADDRESS}.`);
}

/** Drydock's own arguments, and those after `--`. The value of `--arg` usually looks like an option. */
export function splitArguments(all: readonly string[]): [own: string[], args: string[]] {
  const own: string[] = [];
  const rest = [...all];
  for (let word = rest.shift(); word !== undefined && word !== '--'; word = rest.shift())
    own.push(word === '--arg' && rest.length > 0 ? `--arg=${rest.shift()}` : word);
  return [own, rest];
}

/** `own` are the arguments before `--`, and `args` those after it. */
export function parseOptions(own: readonly string[], args: readonly string[]) {
  const { values, positionals } = parseArgs({
    args: [...own],
    allowPositionals: true,
    options: {
      ...TEXTS,
      env: { type: 'string', short: 'e', multiple: true, default: [] },
      arg: { type: 'string', multiple: true, default: [] },
      include: { type: 'string', multiple: true, default: [] },
      json: { type: 'boolean', default: false },
    },
  });
  if (positionals.length === 0) throw new Error(`expected a FOLDER\n\n${USAGE}`);
  try {
    return {
      folders: [...new Set(expandPatterns(positionals))],
      include: values.include,
      settings: readSettings({ ...values, args: [...values.arg, ...args] }),
      trialCount: numberIn('trials', values.trials, 1, MAX_TRIALS) ?? SEARCH_TRIALS,
      seed: numberIn('seed', values.seed, 0, MAX_SEED) ?? 0,
      jobs: numberIn('jobs', values.jobs, 1, MAX_JOBS),
      json: values.json,
      save: values.save,
      site: siteOf(values.site),
    };
  } catch (error) {
    if (!(error instanceof BadSetting)) throw error;
    const name = error.setting === 'args' ? 'argument' : `--${error.setting}`;
    throw new Error(`invalid ${name} "${error.text}": ${error.message}`);
  }
}

export type Options = ReturnType<typeof parseOptions>;
