/** Lookup of commands and groups by command path. */
import type { Command, Group } from './command.ts';
import { commandTree, treeFor } from './tree.ts';

/** Finds a command or group by its path; undefined if there is none. */
export function find(
  words: readonly string[],
): readonly [path: string, item: Command | Group] | undefined {
  let item: Command | Group = treeFor(words[0]);
  let path = 'docker';
  for (const word of words) {
    if (item.kind !== 'group') return undefined;
    const next: Command | Group | undefined = item.commands.find(
      (child) =>
        child.name === word || (child.kind === 'command' && child.aliases?.includes(word) === true),
    );
    if (!next) return undefined;
    item = next;
    path += ` ${next.name}`;
  }
  return [path, item];
}

/**
 * Returns the command or command group that the first words of the command line name, along with the
 * remaining words.
 */
export function deepest(
  words: readonly string[],
): readonly [path: string, item: Command | Group, rest: readonly string[]] {
  for (let count = words.length; count > 0; count--) {
    const found = find(words.slice(0, count));
    if (found) return [...found, words.slice(count)];
  }
  return ['docker', commandTree(), words];
}
