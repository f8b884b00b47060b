/** The shell or prompt that an imported command belongs in. Both Run and the verdicts use it. */
import { stripControls } from '../../sim/script';
import { shellName, type Lab, type LabCommand } from './lab';
import { isDockerLine } from '../commands/lesson-words';
import { leavesPrompt } from '../commands/prompts';

/** Whether a command belongs at a prompt that another command opens. */
export const isNested = ({ place }: LabCommand): boolean =>
  place === 'inside' || place === 'prompt';

/** Whether a command belongs in the node's own shell. */
export const isOnNode = ({ place, source, text }: LabCommand): boolean =>
  place === 'outside' || (place === undefined && source !== undefined && isDockerLine(text));

/** A shell's prompt may be followed by a half-typed line. */
const NODE_PROMPT = /\[[^[\]]*\] [~/].* [#$] /;
const OTHER_PROMPT = /^\S.{0,80}[#$>] $|^(\S+@\S+:\S*|\/\S* )[#$] /;

/** The prompt that a terminal shows, or that it will start with. Undefined while a command is running. */
export function promptIn(terminal: { readonly isOpen: boolean; readonly tail: string }) {
  const { isOpen, tail } = terminal;
  const line = stripControls(tail).replace(/^[^]*[\r\n]/, '');
  if (!isOpen || tail === '' || NODE_PROMPT.test(line)) return 'node';
  return OTHER_PROMPT.test(line) ? 'other' : undefined;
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
