/** The learner's attempts at a lab's command as it is printed. Other ways are recognized in guide/rules.ts. */
import { hasPipe } from '../../linux/shell/syntax/script-commands.ts';
import { failureOf, type CommandFacts, type ShellLine } from '../../model/index.ts';
import { leavesPrompt } from '../commands/prompts.ts';
import type { LabCommand } from '../lab/lab.ts';
import { hasFinished, squeeze, type CardHold, type CommandRun } from './progress.ts';

type Attempt = Exclude<CardHold, 'unanswered' | 'pending'> | 'done';

interface Evidence {
  readonly commands: readonly CommandFacts[] | undefined;
  /** Only commands that started after this virtual time count. */
  readonly after: number;
  /** The terminal's record, for lines that have no trace, such as those typed into `psql`. */
  readonly run: CommandRun | undefined;
  readonly acceptsFailure?: boolean;
  readonly keepsRunning?: boolean;
}

const MAX_PIECES = 50;

export const isSameCommand = (a: string, b: string): boolean => squeeze(a) === squeeze(b);

/** Spaces don't matter, except in the program's name. */
const keyOf = (line: string) => `${/\w+/.exec(line)?.[0]} ${squeeze(line)}`;

/** Whether the typed line completes the command, which may have several lines. A tip may put a fix in front. */
function completes(typed: string, text: string): boolean {
  const endings = (whole: string, separator: string) => {
    const pieces = whole.split(separator).slice(-MAX_PIECES);
    return [whole, ...pieces.map((_, i) => pieces.slice(i).join(separator))].map(keyOf);
  };
  const wanted = endings(text.replace(/\n\s*#.*$/, ''), '\n');
  return endings(typed, '&&').some((ending) => wanted.includes(ending));
}

/** A real node reports the programs of a line instead of its text, which only the terminal saw. */
const isRunOf = (text: string, { programs: [argv] }: CommandFacts, run: CommandRun | undefined) =>
  run !== undefined && !!argv?.every((word) => squeeze(text).includes(squeeze(word)));

/** Whether the command has opened the prompt of a container, a program or another node. */
const isInProgram = (run: CommandRun) =>
  hasFinished(run) && !run.output.split('\n').at(-1)!.includes(`[${run.node}]`);

/** The state of the first attempt that went as the lab intends, with its time, or else that of the latest one. */
export function attemptAt(command: LabCommand, evidence: Evidence): { state: Attempt; at: number } {
  const { commands, run } = evidence;
  const after = run?.isRetry ? Math.max(evidence.after, run.at - 1) : evidence.after;
  if (run?.lacksFiles) return { state: 'unwritten', at: after };
  if (run?.basis) return { state: 'done', at: Math.max(after, run.at - 1) };
  const { text, node } = command;
  let state: Attempt = 'untried';
  for (const facts of commands ?? []) {
    // A fault has the same effect from any node, and with the mouse.
    const fault = facts.faults.find(({ verb, args }) =>
      isSameCommand(['chaos', verb, ...args].join(' '), text),
    );
    if (fault && fault.at > after) return { state: 'done', at: fault.at };
    for (const line of facts.lines) {
      if (line.at <= after || (line.node !== node && facts.within === undefined)) continue;
      const isIt = line.text === '' ? isRunOf(text, facts, run) : completes(line.text, text);
      if (!isIt) continue;
      state = stateOf(line.text === '' ? facts : line, facts, command, evidence);
      if (state === 'done') return { state, at: line.at };
    }
  }
  const isUntraced = state === 'untried' || state === 'running';
  if (!run || !isUntraced) return { state, at: after };
  const isOver = commands && !isExit(text) ? isInProgram(run) : hasFinished(run);
  return { state: isOver ? 'done' : state, at: after };
}

/** These lines end their shell or program, which then reports no status of theirs. */
const isExit = (text: string) => leavesPrompt(text.split('\n')[0]!);

function stateOf(
  { status }: Pick<ShellLine, 'status'>,
  facts: CommandFacts,
  { text, fails = false }: LabCommand,
  { acceptsFailure, keepsRunning }: Evidence,
): Attempt {
  if (isExit(text)) return 'done';
  if (status === undefined) return keepsRunning ? 'done' : 'running';
  // A pipe hides the status of its first command, and Ctrl-C is how a command that keeps running ends.
  const hasFailed = keepsRunning || hasPipe(text) ? !!failureOf(facts) : status !== 0;
  if (hasFailed === fails || acceptsFailure) return 'done';
  return hasFailed ? 'failed' : 'succeeded';
}
