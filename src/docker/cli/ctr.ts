/** `ctr`, containerd's debugging client. Only its lists are simulated. */
import { tabulate } from '../../lib/go-compat/index.ts';
import { sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { get, pingDaemon } from './client.ts';
import { CliError, notSimulated } from './errors.ts';
import { err } from './invocation.ts';

const LISTS = [
  { names: ['namespaces', 'namespace', 'ns'], header: 'NAME LABELS', padding: 1 },
  { names: ['images', 'image', 'i'], header: 'REF TYPE DIGEST SIZE PLATFORMS LABELS', padding: 1 },
  { names: ['snapshots', 'snapshot'], header: 'KEY PARENT KIND', padding: 1 },
  { names: ['containers', 'container', 'c'], header: 'CONTAINER IMAGE RUNTIME', padding: 4 },
  { names: ['tasks', 'task', 't'], header: 'TASK PID STATUS', padding: 4 },
];

function* list({ argv, env }: ProcessStart): Sys<void> {
  const words = argv
    .slice(1)
    .flatMap((word) => /^(-n|--namespace)=(.*)$/.exec(word)?.slice(1) ?? word);
  const namespace = /^(-n|--namespace)$/.test(words[0] ?? '')
    ? words.splice(0, 2)[1]
    : env['CONTAINERD_NAMESPACE'];
  const [noun = '', verb = '', ...flags] = words;
  const found = LISTS.find(({ names }) => names.includes(noun));
  if (!found || !/^(ls|list)$/.test(verb) || !flags.every((flag) => /^(-q|--quiet)$/.test(flag)))
    throw notSimulated(
      'ctr, except for listing namespaces, images, snapshots, containers and tasks',
    );
  if (Object.keys(yield* pingDaemon()).length === 0)
    throw notSimulated('ctr without access to a running Docker daemon');
  const name = found.names[0]!;
  const tables = yield* get<Record<string, string[][]>>('/simulated/containerd');
  const rows = name === 'namespaces' || namespace === 'moby' ? tables[name]! : [];
  const table = [found.header.split(' '), ...rows].map((row) => `${row.join('\t')}\t\n`).join('');
  yield* sys.write(
    1,
    flags.length > 0
      ? rows.map(([first]) => `${first}\n`).join('')
      : tabulate(table, 1, found.padding),
  );
}

export function* ctr(start: ProcessStart): Sys<number> {
  try {
    yield* list(start);
    return 0;
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    yield* err(`ctr: ${error.message}\n`);
    return 1;
  }
}
