/** Fixes that run a failed `docker` command again: corrected, on another node, or after other commands. */
import { flagValues, type CommandFacts, type DockerCall } from '../commands/facts.ts';
import type { Fix } from './chain.ts';
import type { Inquiry } from './inquiry.ts';
import { commandLine, inFolder } from './recreate.ts';

interface Correction {
  /** The words after `docker`. */
  readonly words?: readonly string[];
  readonly node?: string;
  readonly first?: readonly string[];
}

/** Commands whose purpose is to stop something. */
const STOPS = / (rm|stop|kill|pause|scale|demote)$/;

export function retryFix(
  q: Inquiry,
  call: DockerCall,
  { words = call.words, node = call.node, first = [] }: Correction,
): Fix[] {
  const commands = [...first, commandLine(['docker', ...words])].map((command) => ({
    node,
    command,
  }));
  const command = inFolder(
    node === call.node ? q.folderOf(call) : '/root',
    unattended(call, words),
  );
  return [
    {
      edits: [],
      commands,
      probe: { node, command },
      isRetry: true,
      isDisruptive: STOPS.test(call.command),
    },
  ];
}

/** Stops the containers that `docker rm` refused, and then removes only those. The others no longer exist. */
export function stopFirstFix(q: Inquiry, { apiErrors }: CommandFacts, call: DockerCall): Fix[] {
  const isRefused = (arg: string) =>
    apiErrors.some(({ at, name, status }) => at >= call.at && name === arg && status === 409);
  const refused = call.args.filter(isRefused);
  if (refused.length === 0) return [];
  // Search from the end, because a container can have a name such as `rm`.
  const words = [...call.words];
  for (const arg of call.args) if (!isRefused(arg)) words.splice(words.lastIndexOf(arg), 1);
  return retryFix(q, call, { first: [commandLine(['docker', 'stop', ...refused])], words });
}

/** A call in a form that ends by itself, without a terminal. */
export function unattended(call: DockerCall, words = call.words): string {
  const has = (flag: string) => flagValues(call, flag).length > 0;
  const verb = /^(?:container (run)|compose (up))$/.exec(call.command)?.findLast(Boolean);
  if (verb)
    return commandLine([
      'docker',
      ...(has('detach') ? words : words.toSpliced(words.indexOf(verb) + 1, 0, '-d')),
    ]);
  const waiting = words.findIndex(
    (word) =>
      (has('tty') && /^(-i?ti?|--tty)$/.test(word)) ||
      (has('follow') && /^(-f|--follow)$/.test(word)),
  );
  return commandLine(['docker', ...words.filter((_, i) => i !== waiting)]);
}

/** A call's words with another name in one argument, which may go on as `web=5` and `web:/etc` do. */
export function withArgument({ words, args }: DockerCall, from: string, to: string): string[] {
  const isIt = (word: string) => word === from || word.split(/[=:]/)[0] === from;
  // A flag's value can be the same word, and usually comes first.
  const late = words.findIndex((word, i) => i >= words.length - args.length && isIt(word));
  const at = late < 0 ? words.findIndex(isIt) : late;
  return words.map((word, i) => (i === at ? to + word.slice(from.length) : word));
}
