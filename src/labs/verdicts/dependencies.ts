/**
 * Failures that follow from an earlier command. A command that failed or wasn't run leaves no record of what it
 * would have made, so that is read from its parsed calls.
 */
import { isShell, joinLines } from '../../lib/base/index.ts';
import { parametersOfScript, variablesOfScript } from '../../linux/shell/syntax/script-commands.ts';
import { flagValues } from '../../model/commands/facts.ts';
import type { Link } from '../../model/why/index.ts';
import { shellName, type LabCommand } from '../lab/lab.ts';
import { leavesPrompt, promptAfter } from '../commands/prompts.ts';
import { hostPortOf } from '../commands/command-calls.ts';
import {
  changesDirectory,
  isDockerLine,
  lessonCommands,
  lessonWords,
  withoutBlanks,
} from '../commands/lesson-words.ts';
import {
  clonedBy,
  imagesMadeBy,
  installedBy,
  operandsOf,
  plannedCalls,
  SYSTEM_MANAGERS,
  type PlannedCall,
} from '../commands/planned-calls.ts';
import { baseName } from '../commands/synonyms.ts';
import { blockerIn } from './faults.ts';
import { mentions } from './lacks.ts';
import type { Typed } from './typist.ts';

/** `docker` commands whose first argument names what they make. */
const MAKERS = /^((network|volume|secret|config) create|stack deploy|image pull)$/;
const OUTPUT_FLAGS = new Map([
  ['curl', /^(-[a-zA-Z]*o|--output)$/],
  ['wget', /^-[a-z]*O$/],
]);
/** Facts of Why? that follow if the command of this name is missing. */
const CONSEQUENCES = [
  [/^swarm (init|join)$/, ['not-in-swarm']],
  [/^login$/, ['registry-no-login']],
  [/^compose (up|watch)$/, ['service-down']],
  [
    /^cd$/,
    [
      'no-dockerfile',
      'dockerfile-missing',
      'no-compose-file',
      'stack-file-missing',
      'file-missing',
    ],
  ],
] as const;
const REMOVES = /^container (stop|rm|kill)$/;
/** A placeholder for the containers that a template or a substitution would have named. */
const ANY = '*';
const NEEDS_NODES = /^(service|stack|node) /;
/** The rest of a longer command is data. */
const MAX_LENGTH = 1000;

const lineOf = ({ text }: LabCommand) => joinLines(text.slice(0, MAX_LENGTH)).trim();
const namesMadeBy = (command: LabCommand) => plannedCalls(lineOf(command)).flatMap(namesOf);

/** The containers, images, ports, files or programs that a call makes. */
function namesOf(call: PlannedCall): string[] {
  const { docker, words } = call;
  if (docker)
    return [
      ...flagValues(docker, 'name'),
      ...imagesMadeBy(call),
      ...docker.flags.flatMap((flag) => hostPortOf(flag) ?? []),
      ...(MAKERS.test(docker.command) ? docker.args.slice(0, 1) : []),
    ];
  const [program = '', ...args] = words;
  if (program === 'mkdir') return operandsOf(args, ['-m']);
  const output = OUTPUT_FLAGS.get(program);
  if (output) return args.filter((_, i) => output.test(args[i - 1] ?? '')).map(baseName);
  const folder = clonedBy(call).at(-1);
  return folder ? [baseName(folder).replace(/\.git$/, '')] : installedBy(call, SYSTEM_MANAGERS);
}

/** The kinds of fact that follow if these calls didn't do their work. */
function consequencesOf(calls: readonly PlannedCall[]): string[] {
  const names = calls.map(({ docker, words }) => docker?.command ?? words[0] ?? '');
  return CONSEQUENCES.flatMap(([pattern, kinds]) =>
    names.some((name) => pattern.test(name)) ? kinds : [],
  );
}

/** Records the culprit for each key or, without one, forgets an earlier culprit. */
function blame(
  culprits: Map<string, LabCommand>,
  keys: readonly string[],
  culprit: LabCommand | undefined,
): void {
  for (const key of keys) {
    if (culprit) culprits.set(key, culprit);
    else culprits.delete(key);
  }
}

export class Dependencies {
  /** The command that should have made each name, set each variable, or prevented each fact. */
  private readonly names = new Map<string, LabCommand>();
  /** The names that are Docker's. One that ends a path is a file, or another image. */
  private readonly objects = new Set<string>();
  private readonly variables = new Map<string, LabCommand>();
  private readonly facts = new Map<string, LabCommand>();
  /** For each shell, the command that should have opened a container's prompt there. */
  private readonly prompts = new Map<string, LabCommand>();
  /** The command that should have stopped or removed each container, and joined each node to the swarm. */
  private readonly removals = new Map<string, LabCommand>();
  private readonly joins = new Map<string, LabCommand>();

  /** `culprit` is the command itself or an earlier one. It is undefined if the command did its work. */
  note(command: LabCommand, culprit: LabCommand | undefined): void {
    const text = lineOf(command);
    const calls = plannedCalls(text);
    this.noteNames(calls, culprit);
    blame(this.variables, variablesOfScript(withoutBlanks(text)), culprit);
    blame(this.facts, consequencesOf(calls), culprit);
    if (promptAfter(text) && !command.opens && !command.isSkipped)
      blame(this.prompts, [shellName(command)], culprit);
    if (calls.some(({ docker }) => docker?.command === 'swarm join'))
      blame(this.joins, [command.node], culprit && command);
    this.noteRemovals(calls, command.isTemplate || text.includes('$'), culprit);
  }

  private noteNames(calls: readonly PlannedCall[], culprit: LabCommand | undefined): void {
    blame(this.names, calls.flatMap(namesOf), culprit);
    for (const call of calls)
      for (const name of namesOf(call))
        if (call.docker) this.objects.add(name);
        else this.objects.delete(name);
  }

  /** `isVague` means that the arguments could name any container. */
  private noteRemovals(
    calls: readonly PlannedCall[],
    isVague: boolean,
    culprit: LabCommand | undefined,
  ): void {
    for (const docker of calls.flatMap((call) => call.docker ?? [])) {
      if (REMOVES.test(docker.command))
        blame(this.removals, isVague ? [ANY] : docker.args, culprit);
      // An earlier removal wouldn't have taken a container that is made now.
      else if (!culprit && /^container (run|create)$/.test(docker.command))
        blame(this.removals, [ANY, ...flagValues(docker, 'name')], undefined);
    }
  }

  /** The join that would have given this command the swarm that its lesson has. */
  missingJoin({ command, facts }: Typed): LabCommand | undefined {
    const needsNodes = facts?.docker.some((call) => NEEDS_NODES.test(call.command));
    return command.source && needsNodes ? [...this.joins.values()][0] : undefined;
  }

  /** The command that failed to open the prompt for which this one is meant. */
  missingPrompt(command: LabCommand): LabCommand | undefined {
    const shell = shellName(command);
    if (command.place || isDockerLine(command.text)) this.prompts.delete(shell);
    const culprit = this.prompts.get(shell);
    if (leavesPrompt(command.text)) this.prompts.delete(shell);
    return culprit;
  }

  missingVariable({ text }: LabCommand): LabCommand | undefined {
    // A shell on the node inherits its variables, unlike one in a container.
    const inner = lessonCommands(text).flatMap(([program = '', ...args]) =>
      isShell(program) ? args : [],
    );
    const used = [withoutBlanks(text), ...inner].flatMap(parametersOfScript);
    return used.map((name) => this.variables.get(name)).find(Boolean);
  }

  /** The command that should have made something that this one names. */
  missingName(command: LabCommand): LabCommand | undefined {
    return this.makerOf(lessonWords(lineOf(command)).join(' '), command);
  }

  private makerOf(text: string, command: LabCommand): LabCommand | undefined {
    const own = namesMadeBy(command);
    const isUsed = (name: string) =>
      mentions(this.objects.has(name) ? text.replaceAll(`/${name}`, '/') : text, name);
    return [...this.names].findLast(([name]) => !own.includes(name) && isUsed(name))?.[1];
  }

  culpritOf({ command, facts }: Typed, links: readonly Link[]): LabCommand | undefined {
    const missing = [
      ...(facts?.apiErrors.flatMap(({ status, message }) => (status === 404 ? message : [])) ?? []),
      ...(facts?.requests.flatMap(({ outcome, port }) => (outcome === 'accept' ? [] : port)) ?? []),
      ...(facts?.docker.some(({ usage }) => usage) ? [] : [facts?.error]),
    ].join('\n');
    const blocker = links.map(({ fact }) => blockerIn(fact)).find(Boolean);
    if (blocker !== undefined) return this.removals.get(blocker) ?? this.removals.get(ANY);
    // A `cd` names its own folder, which an earlier `cd` wouldn't have made.
    if (changesDirectory(command.text) && !facts?.docker.length)
      return this.makerOf(missing, command);
    return (
      links.map(({ fact }) => this.facts.get(fact.kind)).find(Boolean) ??
      this.makerOf(missing, command)
    );
  }
}
