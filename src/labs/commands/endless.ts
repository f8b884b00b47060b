/**
 * Commands that run until they are interrupted: for certain (`isEndless`), or possibly.
 * Untranslated: the strings are commands.
 */
import type { DockerLine } from '../../api/index.ts';
import { commandsOfScript } from '../../linux/shell/syntax/script-commands.ts';
import { flagValues, type CommandFacts, type DockerCall } from '../../model/commands/facts.ts';
import { lessonCommands } from './lesson-words.ts';

/** `docker` verbs that only print what happens. */
const STREAMS = ['logs', 'events', 'stats'];
/** Verbs that stay attached to containers, so that an interrupt stops those too. */
const ATTACHED = ['attach', 'up'];
/** The flags with which those verbs end by themselves. */
const ENDING_FLAGS = ['no-stream', 'until', 'detach', 'wait', 'no-start'];
/** Verbs and programs that can run for as long as the user wants. */
const OPEN_VERBS = [...STREAMS, ...ATTACHED, 'run', 'start', 'exec', 'watch'];
const EDITORS = ['nano', 'vi', 'vim'];
const OPEN_PROGRAMS = [
  ...EDITORS,
  'watch',
  'ping',
  'top',
  'htop',
  'tail',
  'less',
  'more',
  'tcpdump',
];
/** Containers and servers that aren't sent to the background. */
const IN_FOREGROUND =
  /\b(?:docker|podman)[ -](?:\w+ )?(?:run|up|attach|watch)\b(?![^]*\s(?:-[a-z]*d|--detach))|^(?:npm|node|python3?|nc|tcpdump|\.\/)/;

const follows = (arg: string) => /^(-[a-z]*[fF]|--follow)/.test(arg);

const verbIn = (call: DockerLine | undefined) => call?.command.split(' ').at(-1) ?? '';

function isEndlessProgram([program, ...args]: readonly string[]): boolean {
  if (program === 'tail') return args.some(follows);
  if (program === 'ping') return !args.some((arg) => /^-[a-z]*[cw]/.test(arg));
  if (program === 'top') return !args.some((arg) => /^-[a-z]*n/.test(arg));
  return program === 'watch';
}

function isEndlessVerb(verb: string, has: (flag: string) => boolean): boolean {
  if (verb === 'logs') return has('follow');
  return [...STREAMS, ...ATTACHED].includes(verb) && !ENDING_FLAGS.some(has);
}

/** The client's own parser is too large for the guide's download. */
function isDockerStream([program, noun = '', ...args]: readonly string[]): boolean {
  const [verb = ''] = ['container', 'service', 'compose', 'system'].includes(noun) ? args : [noun];
  const has = (flag: string) =>
    args.some((arg) => (flag === 'follow' ? follows(arg) : arg.startsWith(`--${flag}`)));
  return program === 'docker' && STREAMS.includes(verb) && isEndlessVerb(verb, has);
}

/** Running a lab's next command interrupts such a line. One that does other work first is left to finish that. */
export function isEndless(line: string): boolean {
  const argv = commandsOfScript(line)[0]?.words.map((word) => word ?? '') ?? [];
  return isEndlessProgram(argv) || isDockerStream(argv);
}

/** A command that only shows something until the reader quits it, so a long wait would be wasted. */
export function isViewer(line: string): boolean {
  const [program = '', ...args] = lessonCommands(line)[0] ?? [];
  const isAttach = program === 'docker' && args.slice(0, 2).includes('attach');
  return isEndless(line) || isAttach || EDITORS.includes(program);
}

/** Whether a line that hasn't run yet may keep its terminal busy. */
export const mayHoldTerminal = (line: string): boolean =>
  isEndless(line) || IN_FOREGROUND.test(line);

/** The name of a running command's program, if that program never ends by itself. */
export function endlessProgram(
  programs: CommandFacts['programs'],
  call: DockerCall | undefined,
): string | undefined {
  const [name] = programs.find(isEndlessProgram) ?? [];
  if (name !== undefined || !call || call.status !== undefined) return name;
  const has = (flag: string) => flagValues(call, flag).some((value) => value !== 'false');
  if (!isEndlessVerb(verbIn(call), has)) return undefined;
  return `docker ${call.command.replace(/^(container|system) /, '')}`;
}

/** Whether a command that is still running may be waiting for the user to stop it. */
export const mayBeEndless = ({ docker, programs }: CommandFacts): boolean =>
  OPEN_VERBS.includes(verbIn(docker.at(-1))) ||
  programs.some(([name = '']) => OPEN_PROGRAMS.includes(name));
