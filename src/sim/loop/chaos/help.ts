/** The help of `chaos`: a short one for beginners, the full list, and one for each command. */
import { TRAFFIC_ROW } from '../clients/command.ts';
import { suggestion } from './targets.ts';
import type { Verb } from './verb.ts';
import { CHAOS_VERBS } from './verbs.ts';
import { ChaosError } from './words.ts';

type Row = Omit<Verb, 'run'>;

const COMMANDS: readonly Row[] = [
  ...CHAOS_VERBS.values(),
  { usage: TRAFFIC_ROW[0], summary: TRAFFIC_ROW[1] },
  { usage: 'demo [NAME]', summary: 'run a failure demo step by step, or list the demos' },
  {
    usage: 'mend',
    summary: 'end all active faults at once',
    details: 'Delayed messages arrive now. Traffic, and the settings of placeholders, stay.',
  },
  { usage: 'list', summary: 'list the active faults' },
  {
    usage: 'undo',
    summary: 'revert the last chaos command that changed something',
    details: "A restart, a fired timer and the kill of a task can't be reverted.",
  },
  { usage: 'help [COMMAND]', summary: 'show this help, or the usage of one command' },
];

const FIRST_COMMANDS: readonly Row[] = [
  { usage: 'crash node2', summary: 'power off a node, or the "leader"' },
  { usage: 'start node2', summary: 'start it again' },
  { usage: 'kill web.1', summary: 'kill a container, a task or a whole service' },
  { usage: 'hang web', summary: 'make it stop responding' },
  { usage: 'cut node3', summary: 'cut all links of a node' },
  { usage: 'delay db 300ms', summary: 'slow down a service, or the links of a node' },
  { usage: 'traffic 80 5', summary: 'send 5 requests per second to port 80' },
  { usage: 'list', summary: 'list the active faults' },
  { usage: 'mend', summary: 'end them all' },
];

const NAMES = `NODE, A and B can be a node, "leader", "all", or a list such as node1,node2. In a large
cluster, they can also be a rack (rack3) or a zone (zone-b).
NAME is a container, a task (web.1) or a service.`;

const verbOf = ({ usage }: Row) => usage.split(' ')[0]!;

function table(rows: readonly Row[]): string {
  const width = Math.max(...rows.map(({ usage }) => usage.length));
  return rows.map(({ usage, summary }) => `  ${usage.padEnd(width)}  ${summary}\n`).join('');
}

const INTRO = 'usage: chaos COMMAND\n\nInjects faults into the cluster, and ends them.';

/** `refused` has the commands that this cluster doesn't support as its keys. */
export function shortHelp(refused: object): string {
  const rows = FIRST_COMMANDS.filter((row) => !(verbOf(row) in refused)).map((row) =>
    verbOf(row) === 'delay' && 'delay SERVICE' in refused
      ? { usage: 'delay node2 300ms', summary: 'slow down all links of a node' }
      : row,
  );
  // With the prompt, it fits a terminal of twelve rows.
  return `usage: chaos COMMAND, to inject faults and end them. For example:\n${table(rows)}Run "chaos help" for all commands.\n`;
}

export function fullHelp(refused: object): string {
  const rows = COMMANDS.filter((row) => !(verbOf(row) in refused));
  return `${INTRO}\n${NAMES}\n\n${table(rows)}`;
}

export function helpOn(verb: string): string {
  const found = COMMANDS.find((row) => verbOf(row) === verb);
  if (!found) throw unknownCommand(verb);
  const { usage, summary, details } = found;
  return `usage: chaos ${usage}\n\n${summary}\n${details ? `\n${details}\n` : ''}`;
}

export function unknownCommand(verb: string): ChaosError {
  const advice = suggestion(verb, COMMANDS.map(verbOf)) || '; see "chaos help"';
  return new ChaosError(`"${verb}" is not a chaos command${advice}`);
}
