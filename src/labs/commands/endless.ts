/**
 * Commands that run until they are interrupted.
 * Untranslated: the strings are commands.
 */
import { commandsOfScript } from '../../linux/shell/syntax/script-commands';

const follows = (arg: string) => /^(-[a-z]*[fF]|--follow)/.test(arg);

export function isEndlessProgram([program, ...args]: readonly string[]): boolean {
  if (program === 'tail') return args.some(follows);
  if (program === 'ping') return !args.some((arg) => /^-[a-z]*[cw]/.test(arg));
  if (program === 'top') return !args.some((arg) => /^-[a-z]*n/.test(arg));
  return program === 'watch';
}

/** The client's own parser is too large for the guide's download. */
function isDockerStream([program, noun = '', ...args]: readonly string[]): boolean {
  if (program !== 'docker') return false;
  const verb = ['container', 'service', 'compose', 'system'].includes(noun) ? args[0] : noun;
  if (verb === 'logs') return args.some(follows);
  return (
    (verb === 'events' || verb === 'stats') && !args.some((arg) => /^--(no-stream|until)/.test(arg))
  );
}

/** Running a lab's next command interrupts such a line. One that does other work first is left to finish that. */
export function isEndless(line: string): boolean {
  const argv = commandsOfScript(line)[0]?.words.map((word) => word ?? '') ?? [];
  return isEndlessProgram(argv) || isDockerStream(argv);
}
