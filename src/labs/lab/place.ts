/** The shell or prompt that an imported command belongs in. Both Run and the verdicts use it. */
import { stripControls } from '../../sim/script/index.ts';
import { shellName, type Lab, type LabCommand } from './lab.ts';
import { isDockerLine } from '../commands/lesson-words.ts';
import { leavesPrompt, opensPromptOf, promptOpenedBy } from '../commands/prompts.ts';

/** Whether a command belongs at a prompt that another command opens. */
export const isNested = ({ place }: LabCommand): boolean =>
  place === 'inside' || place === 'prompt';

/** Whether a command belongs in the node's own shell. */
export const isOnNode = ({ place, source, text }: LabCommand): boolean =>
  place === 'outside' || (place === undefined && source !== undefined && isDockerLine(text));

/** A shell's prompt may be followed by a half-typed line. */
const NODE_PROMPT = /\[([^[\]]*)\] [~/].* [#$] /;
const SHELL_PROMPT = /^\S.{0,80}(?<![=-])[#$] $|^(\S+@\S+:\S*|\/\S* )[#$] /;
const PROGRAM_PROMPT = /^(\S.{0,80})?(>|[=-]#) $/;

export interface TerminalNow {
  readonly node: string;
  readonly isOpen: boolean;
  readonly tail: string;
}

/** The prompt that a terminal shows, or that it will start with. Undefined while a command is running. */
export function promptIn({ node, isOpen, tail }: TerminalNow) {
  if (!isOpen || tail === '') return 'node';
  const line = stripControls(tail).replace(/^[^]*[\r\n]/, '');
  const host = NODE_PROMPT.exec(line)?.[1];
  // After `ssh`, the prompt is another node's.
  if (host !== undefined) return /^node\d+$/.test(host) && host !== node ? 'shell' : 'node';
  if (SHELL_PROMPT.test(line)) return 'shell';
  return PROGRAM_PROMPT.test(line) ? 'program' : undefined;
}

/** The step that has to come first: opening a prompt, leaving all or a program's, or ending a running command. */
export type Missing = 'prompt' | 'exit' | 'program' | 'idle';

/**
 * Undefined if a lesson's command is at its place. `running` has the lines that may have opened the terminal's
 * prompt, and is empty if that is unknown.
 */
export function missingAt(
  terminal: TerminalNow,
  running: readonly string[],
  command: LabCommand,
  openers: ReadonlyMap<LabCommand, LabCommand>,
): Missing | undefined {
  const prompt = promptIn(terminal);
  if (prompt === undefined) return 'idle';
  if (isOnNode(command)) return prompt === 'node' ? undefined : 'exit';
  if (prompt === 'node') return 'prompt';
  const opener = openers.get(command);
  let outermost = opener;
  while (outermost && openers.has(outermost)) outermost = openers.get(outermost);
  const isOwn = (line: string) => !outermost || opensPromptOf(outermost, line);
  if (running.length > 0 && !running.some(isOwn)) return 'prompt';
  if (command.place === 'prompt') return prompt === 'program' ? undefined : 'prompt';
  const needsShell = opener && promptOpenedBy(opener.text, isNested(opener)) === 'shell';
  return needsShell && prompt === 'program' ? 'program' : undefined;
}

/** For each command that is or may be nested, the latest command that opens its prompt. */
export function openersOf({ steps }: Lab): Map<LabCommand, LabCommand> {
  const openers = new Map<LabCommand, LabCommand>();
  const stacks = new Map<string, LabCommand[]>();
  for (const part of steps.flatMap(({ parts }) => parts)) {
    if (part.kind !== 'command') continue;
    const { command } = part;
    const follows = isNested(command) || command.isUnsure;
    const stack = stacks.get(shellName(command)) ?? [];
    const opener = follows ? stack.at(-1) : undefined;
    if (opener) openers.set(command, opener);
    // The outermost opener stays, because it is the step to repeat if the lesson goes on at its prompt.
    if (command.opens) stack.splice(follows ? stack.length : 0, Infinity, command);
    else if (!follows) stack.splice(1);
    else if (stack.length > 1 && leavesPrompt(command.text)) stack.pop();
    stacks.set(shellName(command), stack);
  }
  return openers;
}
