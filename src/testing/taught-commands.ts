/** The `docker` commands and flags that a lab's exercises need, but that no text has taught by then. */
import { readDockerLine } from '../docker/cli/index.ts';
import { callsIn } from '../labs/commands/command-calls.ts';
import { textOf, type Lab, type LabPart, type LabStep } from '../labs/lab/lab.ts';

/** A command and its flags, as long names. Flags that a text names on their own are kept as written. */
interface Mention {
  readonly command?: string;
  readonly flags: readonly string[];
}

/** Commands that share their flags. */
const FAMILIES = [
  ['container run', 'container create'],
  ['service create', 'service update'],
];

const callsOf = (text: string): Required<Mention>[] =>
  callsIn(text)
    .filter(({ head }) => head.startsWith('docker '))
    .map(({ name, flags }) => ({ command: name, flags: flags.map(([flag]) => `--${flag}`) }));

/** Inline code may be incomplete, as `docker service update --image` is. */
function mentionsIn(code: string): Mention[] {
  const words = code.trim().split(/\s+/);
  const flags = words.filter((word) => word.startsWith('-')).map((word) => word.split('=')[0]!);
  if (code.startsWith('-')) return [{ flags }];
  const calls = callsOf(code);
  if (calls.length > 0 || words[0] !== 'docker') return calls;
  const head = words.slice(1, flags.length > 0 ? words.findIndex((w) => w[0] === '-') : undefined);
  return [{ command: readDockerLine(head)?.command ?? '', flags }];
}

const namedIn = (markdown: string) =>
  [...markdown.matchAll(/(`+)([^`]+)\1/g)].flatMap(([, , code]) =>
    mentionsIn(code!.replace(/\n/g, ' ')),
  );

/** An answer's explanation comes too late for the step's own exercise. */
function taughtBy(part: LabPart, isPast: boolean): Mention[] {
  if (part.kind === 'command') return callsOf(part.command.text);
  if ('markdown' in part) return namedIn(part.markdown);
  return 'question' in part ? namedIn(part.question.ask + (isPast ? part.question.after : '')) : [];
}

const taughtIn = (steps: readonly LabStep[]) =>
  steps.flatMap(({ parts }) => parts.flatMap((part) => taughtBy(part, true)));

const lessons = new WeakMap<Lab, Mention[]>();

/** Everything that a learner has read before the lab's first step. */
function taughtBefore(lab: Lab, labs: readonly Lab[]): Mention[] {
  const earlier = labs.filter(({ id }) => lab.requires?.includes(id));
  for (const each of earlier.filter((each) => !lessons.has(each)))
    lessons.set(each, [
      ...taughtBefore(each, labs),
      ...taughtIn(each.steps),
      ...namedIn(each.recap ?? ''),
    ]);
  return [...new Set(earlier.flatMap((each) => lessons.get(each)!)), ...namedIn(lab.intro)];
}

/** What a short flag such as `-qf` stands for in this command. A switch ignores the value that follows it. */
const longNames = (command: string, flag: string) =>
  flag.startsWith('--')
    ? [flag]
    : (readDockerLine([...command.split(' '), flag, 'a=1', 'a'])?.flags ?? []).map(
        ([name]) => `--${name}`,
      );

function untaughtIn({ command, flags }: Required<Mention>, taught: readonly Mention[]): string[] {
  if (!taught.some((each) => each.command === command)) return [`docker ${command}`];
  const family = FAMILIES.find((names) => names.includes(command)) ?? [command];
  const named = taught
    .filter((each) => each.command === undefined || family.includes(each.command))
    .flatMap((each) => each.flags);
  const known = [...new Set(named)].flatMap((flag) => longNames(command, flag));
  return flags.filter((flag) => !known.includes(flag)).map((flag) => `docker ${command} ${flag}`);
}

export const printsCommand = ({ parts }: LabStep): boolean =>
  parts.some(({ kind }) => kind === 'command');

/** What the solution of a step uses without its being taught, in this lab or in one that it requires. */
export function untaught(lab: Lab, step: LabStep, labs: readonly Lab[]): string[] {
  if (printsCommand(step) && !step.parts.some(({ kind }) => kind === 'task')) return [];
  const calls = step.solution.flatMap((line) => callsOf(textOf(line)));
  if (calls.length === 0) return [];
  const taught = [
    ...taughtBefore(lab, labs),
    ...taughtIn(lab.steps.slice(0, lab.steps.indexOf(step))),
    ...step.parts.flatMap((part) => taughtBy(part, false)),
  ];
  return [...new Set(calls.flatMap((call) => untaughtIn(call, taught)))];
}
