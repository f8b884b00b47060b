/**
 * The `--help` output, with the layout of docker/cli's usage template and pflag's `FlagUsagesWrapped`. Flag
 * descriptions wrap at the width of the terminal on stdin, or at 80 columns if there is no terminal.
 */
import { compareText } from '../../lib/go-compat/index.ts';
import { HELP_LAYOUT } from '../../api/versions/index.ts';
import type { Command, Flag, Group } from './command.ts';
import { inRelease } from './release.ts';

const HELP_WIDTH = 80;

function wrapPart(width: number, slop: number, text: string): readonly [string, string] {
  if (width + slop > text.length) return [text, ''];
  const head = text.slice(0, width);
  const blank = Math.max(head.lastIndexOf(' '), head.lastIndexOf('\t'), head.lastIndexOf('\n'));
  if (blank <= 0) return [text, ''];
  const line = head.lastIndexOf('\n');
  if (line > 0 && line < blank) return [text.slice(0, line), text.slice(line + 1)];
  return [text.slice(0, blank), text.slice(blank + 1)];
}

function wrap(indentWidth: number, columns: number, text: string): string {
  let indent = indentWidth;
  let room = columns - indent;
  let result = '';
  if (room < 24) {
    indent = 16;
    room = columns - indent;
    result = `\n${' '.repeat(indent)}`;
  }
  if (room < 24) return text.replaceAll('\n', result);
  // The number of characters by which a line may exceed the wrap width, to avoid a last line with one short
  // word.
  const slop = 5;
  room -= slop;
  const margin = `\n${' '.repeat(indent)}`;
  let [line, rest] = wrapPart(room, slop, text);
  result += line.replaceAll('\n', margin);
  while (rest !== '') {
    [line, rest] = wrapPart(room, slop, rest);
    result += margin + line.replaceAll('\n', margin);
  }
  return result;
}

/** Formats the flag descriptions for the Options section of the help text. */
export function flagUsages(flags: readonly Flag[], columns: number): string {
  const shown = [...flags]
    .filter((flag) => !flag.hidden)
    .sort((a, b) => compareText(a.name, b.name));
  const heads = shown.map((flag) => {
    const short = flag.short ? `  -${flag.short}, --` : '      --';
    return short + flag.name + (flag.type === 'bool' ? '' : ` ${flag.takes ?? flag.type}`);
  });
  const widest = Math.max(0, ...heads.map((head) => head.length)) + 1;
  return shown
    .map((flag, i) => {
      const head = heads[i]!;
      const gap = ' '.repeat(widest - head.length);
      return `${head} ${gap} ${wrap(widest + 2, columns, flag.help)}`;
    })
    .join('\n');
}

/** A command's usage line, such as "docker run [OPTIONS] IMAGE ...". A multiline usage text is kept as written. */
export function useLine(path: string, command: Command): string {
  return command.usage === '' ? path : `${path} ${command.usage}`;
}

function optionsPart(flags: readonly Flag[], width: number, title = 'Options'): string {
  if (!flags.some((flag) => !flag.hidden)) return '';
  return `\n\n${title}:\n${flagUsages(flags, width - 1)}`;
}

/** A command's usage text, without the leading newline that `--help` prints. */
export function commandUsage(path: string, command: Command, width = HELP_WIDTH): string {
  const words = command.ways ?? [command.name, ...(command.aliases ?? [])];
  const aliases = words.length > 1 ? `\n\nAliases:\n  ${words.join(', ')}` : '';
  const examples = command.examples === undefined ? '' : `\n\nExamples:\n${command.examples}`;
  const options = optionsPart(command.flags, width);
  const usage = `Usage:  ${useLine(path, command)}`;
  return `${usage}\n\n${command.long ?? command.summary.trimEnd()}${aliases}${examples}${options}\n`;
}

/** cobra's minimum width for command names (`minNamePadding`). */
const PADDING = 11;

/** Lists commands under a title; empty if there are none. */
function listed(title: string, items: readonly (Command | Group)[], padding: number): string {
  if (items.length === 0) return '';
  const nameOf = (item: Command | Group) =>
    item.kind === 'group' && item.isPlugin ? `${item.name}*` : item.name;
  const lines = items.map((item) => `\n  ${nameOf(item).padEnd(padding)} ${item.summary}`);
  return `\n\n${title}:${lines.join('')}`;
}

const byName = (items: readonly (Command | Group)[]) =>
  items.toSorted((a, b) => compareText(a.name, b.name));

/**
 * The help text of a command group. For the root group (`docker`), it includes the global flags and the link to
 * Docker's online guides.
 */
export function groupUsage(
  path: string,
  group: Group,
  globalFlags: readonly Flag[] = group.flags ?? [],
  width = HELP_WIDTH,
): string {
  const isRoot = group.name === 'docker';
  const layout = inRelease(HELP_LAYOUT);
  const [commonNames, swarmNames] = isRoot ? [layout.common, layout.swarm] : [[], []];
  const flagsLast = isRoot && layout.globalOptions === 'last';
  const shown = byName(group.commands.filter((item) => !item.hidden));
  const common = commonNames.flatMap((name) => shown.filter((item) => item.name === name));
  const swarm = shown.filter((item) => swarmNames.includes(item.name));
  const others = shown.filter((item) => !common.includes(item) && !swarm.includes(item));
  const options = globalFlags.some((flag) => !flag.hidden) ? ' [OPTIONS]' : '';
  const padding = Math.max(
    group.nameWidth ?? PADDING,
    ...group.commands.map(({ name }) => name.length),
  );
  return [
    `Usage:  ${path}${options} COMMAND\n\n${group.long ?? group.summary}`,
    flagsLast ? '' : optionsPart(globalFlags, width),
    listed('Common Commands', common, padding),
    listed(
      'Management Commands',
      others.filter((item) => item.kind === 'group'),
      padding,
    ),
    listed('Swarm Commands', swarm, padding),
    listed(
      'Commands',
      others.filter((item) => item.kind === 'command'),
      padding,
    ),
    flagsLast ? optionsPart(globalFlags, width, 'Global Options') : '',
    `\n\nRun '${path} COMMAND --help' for more information on a command.\n`,
    isRoot ? `\n${layout.guides}\n` : '',
    group.footer === undefined ? '' : `\n${group.footer}\n`,
  ].join('');
}
