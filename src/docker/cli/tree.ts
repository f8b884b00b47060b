/**
 * The command tree of the simulated client. It starts from the Docker 20.10 commands, which are declared next
 * to their implementations, and applies the changes made in the client's release.
 */
import {
  COMMAND_CHANGES,
  HELP_LAYOUT,
  type CommandChange,
  type Release,
} from '../../api/versions/index.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import type { Command, Flag, Group } from './command.ts';
import { root } from './commands/index.ts'; // deferred
import { startupRoot } from './commands/startup.ts';
import { asRelease, inRelease } from './release.ts';

type Changes = Readonly<Record<string, CommandChange>>;

/** Returns a function that builds and caches the command tree for the client's Docker version. */
function treeOf(declared: () => Group): () => Group {
  const trees = new Map<Changes, Group>();
  return () => {
    const changes = inRelease(COMMAND_CHANGES);
    let tree = trees.get(changes);
    if (!tree) trees.set(changes, (tree = changedGroup(declared(), '', changes)));
    return tree;
  };
}

export const commandTree = treeOf(() => root);
const startupTree = treeOf(() => startupRoot);

/**
 * Returns the command tree in which to look up `docker WORD`. Commands such as `ps` get a small tree, so that
 * they work before the rest of the CLI has been downloaded.
 */
export function treeFor(word: string | undefined): Group {
  const isStartup = startupRoot.commands.some(
    ({ kind, name }) => kind === 'command' && name === word,
  );
  return isStartup ? startupTree() : commandTree();
}

/** All commands of a release. */
export function commandsOf(release: Release): Group {
  // eslint-disable-next-line require-yield
  const tree = function* (): Sys<Group> {
    return commandTree();
  };
  return asRelease(release, tree()).next().value as Group;
}

/**
 * Maps each command's handler to its full name, so that a shortcut such as `docker ps` gets the same
 * release-specific changes as `docker container ls`.
 */
const longNamesIn = ({ commands }: Group) =>
  new Map(
    commands.flatMap((group) =>
      group.kind === 'group'
        ? group.commands.flatMap((item) =>
            item.kind === 'command' ? [[item.run, `${group.name} ${item.name}`] as const] : [],
          )
        : [],
    ),
  );

/** All the forms of a command: in its group, by its aliases, and by its top-level shortcut. */
function waysToType(words: string, changes: Changes): readonly string[] {
  const group = words.replace(/ ?[^ ]+$/, '');
  let item: Command | Group | undefined = root;
  for (const word of words.split(' '))
    item = item?.kind === 'group' ? item.commands.find(({ name }) => name === word) : undefined;
  if (item?.kind !== 'command') return [];
  const { run, aliases: declared = [] } = item;
  const { aliases = declared, listedAliases = aliases } = changes[words] ?? {};
  const isSame = (other: Command | Group) => other.kind === 'command' && other.run === run;
  const short = root.commands.find(isSame);
  const elsewhere = root.commands.flatMap((other) =>
    other.kind === 'group' && group !== '' && other.name !== group && !other.isPlugin
      ? other.commands.filter(isSame).map(({ name }) => `docker ${other.name} ${name}`)
      : [],
  );
  return [
    ...[item.name, ...listedAliases].map(
      (name) => `docker ${group === '' ? '' : `${group} `}${name}`,
    ),
    ...(group !== '' && short ? [`docker ${short.name}`] : []),
    ...elsewhere,
  ];
}

function changedGroup(group: Group, words: string, changes: Changes): Group {
  const commands: (Command | Group)[] = [];
  const listsWays = inRelease(HELP_LAYOUT).aliases === 'commands';
  const longNames = words === '' ? longNamesIn(group) : undefined;
  for (const item of group.commands) {
    const own = words === '' ? item.name : `${words} ${item.name}`;
    if (item.kind === 'group') {
      if (!changes[own]?.isMissing) commands.push(changedGroup(item, own, changes));
    } else {
      const long = longNames?.get(item.run) ?? own;
      const change = changes[long];
      if (change?.isMissing) continue;
      // A shortcut such as `docker rm` doesn't have the aliases of its long form.
      const aliases = long === own && change?.aliases && { aliases: change.aliases };
      const here = change ? { ...changed(item, change), ...aliases } : item;
      commands.push(listsWays ? withWays(here, long, changes) : here);
    }
  }
  return {
    ...changed(group, changes[words] ?? {}),
    commands,
    nameWidth: changes[words]?.nameWidth,
  };
}

/** Adds the list of all ways to type the command. The list is computed lazily, when help needs it. */
const withWays = (command: Command, words: string, changes: Changes): Command => ({
  ...command,
  get ways() {
    return command.ways ?? waysToType(words, changes);
  },
});

function changed<T extends Command | Group>(item: T, change: CommandChange): T {
  const { summary = item.summary, long = item.long, aliases, isHidden } = change;
  return {
    ...item,
    ...(change.dropsExamples ? { examples: undefined } : {}),
    summary,
    ...(long === undefined ? {} : { long }),
    ...(aliases && 'aliases' in item ? { aliases } : {}),
    ...(isHidden ? { hidden: true } : {}),
    ...(item.flags ? { flags: changedFlags(item.flags, change) } : {}),
  };
}

export function changedFlags(flags: readonly Flag[], change: CommandChange): readonly Flag[] {
  const { help = {}, takes = {}, hidden = [], deprecated = {}, gone = [], added = [] } = change;
  const kept = flags
    .filter(({ name }) => !gone.includes(name))
    .map((flag): Flag => {
      const word = takes[flag.name];
      const text = {
        ...flag,
        help: help[flag.name] ?? flag.help,
        ...(word === undefined ? {} : { takes: word }),
      };
      const advice = deprecated[flag.name];
      if (advice === undefined && !hidden.includes(flag.name)) return text;
      const { short: _short, ...rest } = text;
      return { ...rest, hidden: true, ...(advice === undefined ? {} : { deprecated: advice }) };
    });
  const fresh = added.map((flag): Flag =>
    flag.deprecated === undefined ? flag : { ...flag, hidden: true },
  );
  return [...kept, ...fresh];
}
