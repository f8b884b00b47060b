/** Commands of commands: `CONFIG GET`. */
import { failure, status, type Failure, type Reply } from './replies.ts';
import type { Run, Table } from './work.ts';

/** With the names of the command and its parts in `count`; a negative arity is the least. */
export const fits = (arity: number, count: number): boolean =>
  arity > 0 ? count === arity : count >= -arity;

export const wrongNumber = (name: string): Failure =>
  failure(`ERR wrong number of arguments for '${name}' command`);

const helpOf = (name: string, commands: Table): Reply =>
  [
    `${name} <subcommand> [<arg> [value] [opt] ...]. Subcommands are:`,
    ...commands.map(([own]) => own),
    'HELP',
    '    Prints this help.',
  ].map(status);

export function family(name: string, commands: Table): Run {
  return (work, [part = '', ...args]) => {
    if (/^help$/i.test(part)) return helpOf(name, commands);
    const found = commands.find(([own]) => own === part.toUpperCase());
    if (!found) return failure(`ERR unknown subcommand '${part}'. Try ${name} HELP.`);
    const [own, arity, run] = found;
    if (!fits(arity, args.length + 2))
      return wrongNumber(`${name.toLowerCase()}|${own.toLowerCase()}`);
    return run(work, args);
  };
}
