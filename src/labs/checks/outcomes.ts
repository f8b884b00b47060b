/**
 * The outcomes of the programs and requests in a command's trace that a check asks for.
 * Untranslated: the strings are Docker commands.
 */
import { fullCommandName, type CommandTrace } from '../../api/index.ts';
import { isShell } from '../../lib/base/index.ts';
import { hasHereDocument, hasPipe, scriptsIn } from '../../linux/shell/syntax/script-commands.ts';
import {
  commandFacts,
  failureOf,
  isFromRealShell,
  type CommandFacts,
  type DockerCall,
} from '../../model/commands/facts.ts';
import type { LabView } from '../../sim/conditions/view.ts';
import {
  asRestart,
  baseName,
  familyOf,
  inCommonForm,
  isSwarmWide,
  mainName,
  portsIn,
} from '../commands/synonyms.ts';

export type Outcome = 'running' | 'succeeded' | 'failed';

const hasAll = (words: readonly string[], wanted: readonly string[]) =>
  wanted.every((each) => words.some((word) => word === each || baseName(word) === each));

const countIn = (words: readonly string[], wanted: string) =>
  words.filter((word) => word === wanted).length;

/** Only `docker` reports its own exit status. Other programs get that of their command line. */
function lineOutcome(facts: CommandFacts): Outcome {
  if (facts.status === undefined) return 'running';
  return failureOf(facts) ? 'failed' : 'succeeded';
}

const programsOn = ({ events }: CommandTrace, on: string) =>
  events.flatMap(({ node, event }) =>
    node === on && event.kind === 'program' ? [event.argv] : [],
  );

/** Expands a shortcut: `ps -a` becomes `container ls -a`. */
const inFull = ([first = '', ...rest]: readonly string[]) => [
  ...fullCommandName(`docker ${first}`).split(' '),
  ...rest,
];

function isCall(
  { command, words, flags, args, usage }: DockerCall,
  wanted: readonly string[],
): boolean {
  if (command === 'inspect' && wanted[1] === 'inspect')
    return !usage && hasAll(args, wanted.slice(2));
  const isAnyInspect = wanted[0] === 'inspect' && command.endsWith(' inspect');
  const name = isAnyInspect ? ['inspect'] : mainName(command).split(' ');
  // A flag's value may follow a space or an equals sign, in the check and in the command.
  const spellings = flags.flatMap(([flag, value]) =>
    wanted.includes(`--${flag}`) ? [`--${flag}`, value] : [`--${flag}=${value}`],
  );
  const given = [...words, ...spellings];
  const isNamed = name.every((word, i) => word === (wanted[i] ?? word));
  const rest = wanted.slice(name.length);
  // Flags right after the subcommand must be Docker's. After an image, they would go to the container.
  const leading = rest.filter((_, i) => rest.slice(0, i + 1).every((word) => word.startsWith('-')));
  const areOwn = leading.every((flag) => countIn(given, flag) > countIn(args, flag));
  return !usage && isNamed && areOwn && hasAll(given, rest);
}

/** Whether a program does the wanted one's job. Any viewer can show a file, but in a pipe it's only a filter. */
function standsIn(name: string, wanted: string, { lines }: CommandFacts): boolean {
  if (familyOf(name) !== familyOf(wanted)) return false;
  if (familyOf(name) !== 'cat') return true;
  const scripts = lines.flatMap(({ text }) => scriptsIn(text));
  return wanted === 'cat' && !scripts.some(hasPipe) && !scripts.some(hasHereDocument);
}

/** Whether two managers follow the same leader, so that it makes no difference which of them is asked. */
function areAlike(a: string, b: string, { screens }: LabView): boolean {
  const [first, second] = [a, b].map((node) => screens[node]?.raft?.leader);
  return Boolean(first) && first === second;
}

/** `command` is a program or a `docker` subcommand, followed by arguments that it must have, in any order. */
export function runOutcomes(
  trace: CommandTrace,
  node: string,
  command: string,
  view: LabView,
): Outcome[] {
  const facts = commandFacts(trace);
  const [program = '', ...args] = command.trim().split(/\s+/);
  const isReal = isFromRealShell(facts);
  const started = (matches: (argv: readonly string[]) => boolean) =>
    programsOn(trace, node).flatMap((argv) => (matches(argv) ? lineOutcome(facts) : []));
  // A fault has the same effect from any node, and with the mouse.
  if (
    program === 'chaos' &&
    args.length > 1 &&
    facts.faults.some((fault) => hasAll([fault.verb, ...fault.args], args))
  )
    return ['succeeded'];
  const isProgram = (name: string) => baseName(name) === program || standsIn(name, program, facts);
  if (program !== 'docker')
    return started(([name = '', ...rest]) =>
      isReal && name === 'docker'
        ? hasAll(rest, [program, ...args]) && rest.some((word) => /^(exec|run)$/.test(word))
        : isProgram(name) && hasAll(rest, args),
    );
  const wanted = args.length > 0 ? inFull(args) : [];
  // A real shell can't parse a `docker` command whose arguments it has yet to expand.
  if (isReal && facts.docker.length === 0)
    return started(([name, ...rest]) => name === program && hasAll(inFull(rest), wanted));
  return facts.docker
    .filter((call) => call.node === node || (isSwarmWide(call) && areAlike(call.node, node, view)))
    .filter((call) =>
      [call, inCommonForm(call), ...asRestart(call, facts)].some((each) => isCall(each, wanted)),
    )
    .map(({ status }) => (status === 0 ? 'succeeded' : status ? 'failed' : lineOutcome(facts)));
}

const isScript = ([name = '']: readonly string[]) => isShell(name) || /^\.?\/.*\.sh$/.test(name);

/**
 * A request succeeds if the server sends anything but an HTTP error. A real shell doesn't report what a script
 * runs, so any script counts there if the check also `knowsAnswer`, and so looks for it in the output.
 */
export function requestOutcomes(
  trace: CommandTrace,
  node: string,
  port: number,
  knowsAnswer: boolean,
): Outcome[] {
  const facts = commandFacts(trace);
  if (isFromRealShell(facts))
    return programsOn(trace, node).flatMap((argv) =>
      portsIn(argv).includes(port) || (knowsAnswer && isScript(argv)) ? lineOutcome(facts) : [],
    );
  return facts.requests
    .filter((request) => request.node === node && request.port === port)
    .map(({ isAnswered }) => {
      if (isAnswered) return 'succeeded';
      return facts.status === undefined ? 'running' : 'failed';
    });
}
