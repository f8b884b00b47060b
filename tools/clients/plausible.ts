/**
 * Generator of plausible command lines: commands with mostly sensible flags and operands, help requests, and
 * typos.
 */
import type { Release } from '../../src/api/versions/index.ts';
import type { RandomStream } from '../../src/lib/base/index.ts';
import { commandsOf, type Command, type Flag, type Group } from '../../src/docker/cli/index.ts';
import { operandsOf, subjectOf, type Operands } from './operands.ts';
import {
  FILTERS,
  FORMATS,
  NUMBERS,
  ODD_FILTERS,
  TIMES,
  USED,
  VALUES,
  WORDS,
} from './vocabulary.ts';

/**
 * Commands that are excluded from the comparison: those that wait for user input, are plugins, contact
 * registries directly, or print DOCKER_HOST (which is set only for the real client).
 */
const LEFT_OUT =
  /^(login|builder|buildx|bake|compose|trust|manifest|checkpoint|completion|context (ls|use|show|inspect|export|import)|image build|system dial-stdio|plugin (create|install|push|upgrade))\b/;

interface Known {
  readonly words: readonly string[];
  readonly command: Command;
}

function collect(group: Group, words: readonly string[]): Known[] {
  return group.commands.flatMap((item) => {
    const own = [...words, item.name];
    if (item.kind === 'group') return collect(item, own);
    return LEFT_OUT.test(own.join(' ')) ? [] : [{ words: own, command: item }];
  });
}

const groupsIn = (commands: readonly Known[]) => [
  ...new Set(commands.map(({ words }) => words.slice(0, -1).join(' '))),
];

/** The common commands, each repeated in proportion to its use. */
const oftenUsed = (commands: readonly Known[]) =>
  USED.flatMap(([count, name]) => {
    const known = commands.filter(({ words }) => words.join(' ') === name);
    return known.flatMap((each) => Array.from({ length: count }, () => each));
  });

function valueOf(random: RandomStream, words: readonly string[], { name, type }: Flag): string {
  const { filters, formats } = subjectOf(words.join(' '));
  if (name === 'filter')
    return random.pick(random.chance(1, 6) ? ODD_FILTERS : (FILTERS[filters] ?? ODD_FILTERS));
  if (name === 'format') return random.pick(FORMATS[formats] ?? FORMATS['containers']!);
  const base = /^(add|extra)-host$/.test(name) ? 'host' : name.replace(/-(add|rm)$/, '');
  const named = VALUES[name] ?? VALUES[base];
  if (named) return random.pick(named);
  return random.pick(/int/.test(type) ? NUMBERS : /duration/.test(type) ? TIMES : WORDS);
}

function flagWords(random: RandomStream, words: readonly string[], flag: Flag): readonly string[] {
  const { name, short, type } = flag;
  const way = short !== undefined && random.chance(1, 2) ? `-${short}` : `--${name}`;
  // Never generate `=false`: `--disable-content-trust=false` would make the client contact a signature
  // server.
  if (type === 'bool') return [random.chance(1, 15) ? `${way}=x` : way];
  const value = valueOf(random, words, flag);
  if (!way.startsWith('--')) return random.chance(1, 8) ? [way + value] : [way, value];
  return random.chance(1, 3) ? [`${way}=${value}`] : [way, value];
}

/** Drops, adds or moves one character. */
function mistyped(random: RandomStream, word: string): string {
  const at = 1 + random.below(Math.max(1, word.length - 1));
  const before = word.slice(0, at);
  const after = word.slice(at);
  return random.pick([
    before + after.slice(1),
    before + word.slice(at - 1),
    before.slice(0, -1) + after.slice(0, 1) + before.slice(-1) + after.slice(1),
  ]);
}

function askedForHelp(random: RandomStream, commands: readonly Known[]): readonly string[] {
  const words = random.chance(1, 4)
    ? random.pick(groupsIn(commands)).split(' ').filter(Boolean)
    : random.pick(commands).words;
  return random.pick([
    ['help', ...words],
    [...words, '--help'],
    [...words, '-h'],
    words.slice(0, -1),
    [...words.slice(0, -1), 'nosuch'],
    [...words.slice(0, -1), mistyped(random, words.at(-1) ?? 'ps'), 'c1'],
  ]);
}

/** Adds some of the flags to the command, occasionally incorrectly; `always` lists the required flags. */
export function withFlags(
  random: RandomStream,
  words: readonly string[],
  flags: readonly Flag[],
  { operands, always = [] }: Pick<Operands, 'operands' | 'always'>,
): readonly string[] {
  const count = random.pick([0, 0, 1, 1, 2, 3]);
  const given = Array.from({ length: flags.length === 0 ? 0 : count }, () =>
    flagWords(random, words, random.pick(flags)),
  ).flat();
  const line = [...words, ...given, ...always, ...operands];
  if (random.chance(1, 40))
    return [...words, random.pick(['--nosuch', '-Z', '--help']), ...operands];
  // Occasionally put a flag after the operands, where it lacks its value or comes too late to be parsed.
  if (random.chance(1, 60) && flags.length > 0)
    return [...words, ...always, ...operands, `--${random.pick(flags).name}`];
  const at = line.findIndex((word) => word.startsWith('--') && word.length > 4);
  if (at >= 0 && random.chance(1, 40)) return line.with(at, mistyped(random, line[at]!));
  return line;
}

/** Generates a random but plausible `docker` command. Returns its arguments, without the program name. */
export function plausibleLine(random: RandomStream, release: Release): readonly string[] {
  const commands = collect(commandsOf(release), []);
  if (random.chance(1, 20)) return askedForHelp(random, commands);
  const { words, command } = random.pick(random.chance(1, 2) ? oftenUsed(commands) : commands);
  const { never, ...operands } = operandsOf(random, words.join(' '), command);
  const flags = command.flags.filter(
    (flag) =>
      !flag.notice &&
      !flag.onManagers &&
      !/^(follow|watch|help)$/.test(flag.name) &&
      !never?.test(flag.name),
  );
  return withFlags(random, words, flags, operands);
}
