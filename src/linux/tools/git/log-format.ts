/** Commit formatting. Models git 2.39 `pretty.c`, `date.c`. */
import { wordTable } from '../../../lib/base/index.ts';
import { formatTime } from '../../shell/index.ts';
import type { Commit } from './objects.ts';
import type { Paint } from './paint.ts';
import { secondsOf } from './history.ts';

export interface Person {
  readonly name: string;
  readonly mail: string;
  readonly seconds: number;
  readonly zone: string;
}

export function personOf(text: string): Person {
  const [, name = '', mail = '', , zone = '+0000'] = /^(.*) <(.*)> (\d+) (.*)$/.exec(text) ?? [];
  return { name, mail, seconds: secondsOf(text), zone };
}

const UNITS = [
  ['year', 31_536_000],
  ['month', 2_629_800],
  ['week', 604_800],
  ['day', 86_400],
  ['hour', 3600],
  ['minute', 60],
  ['second', 1],
] as const;

export function ago(seconds: number, now: number): string {
  const passed = Math.max(0, now - seconds);
  // Use the largest unit that fits into the elapsed time at least twice, or else the smallest unit.
  const [unit, length] = UNITS.find(([, size]) => passed >= 2 * size || size === 1)!;
  const count = Math.floor(passed / length);
  return `${count} ${unit}${count === 1 ? '' : 's'} ago`;
}

const DATES: Readonly<Record<string, string>> = wordTable({
  default: '%a %b %-d %H:%M:%S %Y +0000',
  iso: '%Y-%m-%d %H:%M:%S +0000',
  short: '%Y-%m-%d',
  unix: '%s',
  rfc: '%a, %-d %b %Y %H:%M:%S +0000',
});

export function dateText(seconds: number, style: string, now: number): string {
  if (style === 'relative') return ago(seconds, now);
  const format = style.startsWith('format:') ? style.slice(7) : DATES[style];
  return formatTime(format ?? DATES['default']!, seconds * 1e6);
}

export interface Look {
  readonly paint: Paint;
  readonly now: number;
  readonly date: string;
  /** A commit's ref decorations: `HEAD -> main`, `tag: v1`. */
  readonly names: (id: string) => readonly string[];
  readonly shows: boolean;
}

export const subjectOf = (message: string): string =>
  message
    .split(/\n\s*\n/)[0]!
    .trim()
    .replaceAll('\n', ' ');

export function decoration({ names, paint }: Look, id: string): string {
  const all = names(id);
  if (all.length === 0) return '';
  const painted = all.map((name) => {
    if (name.startsWith('tag: ')) return paint('boldYellow', name);
    const [, head, branch] = /^(HEAD -> )(.*)$/.exec(name) ?? [];
    if (head !== undefined) return paint('boldCyan', head) + paint('boldGreen', branch!);
    return paint(name === 'HEAD' ? 'boldCyan' : name.includes('/') ? 'boldRed' : 'boldGreen', name);
  });
  return paint('yellow', ' (') + painted.join(paint('yellow', ', ')) + paint('yellow', ')');
}

/** Formats a commit in one of git's built-in styles or a user-defined format. */
export function commitText(commit: Commit, style: string, look: Look): string {
  const { paint } = look;
  const marks = look.shows ? decoration(look, commit.id) : '';
  if (style === 'oneline')
    return `${paint('yellow', commit.id.slice(0, 7))}${marks} ${subjectOf(commit.message)}`;
  if (style !== 'medium' && style !== 'short' && style !== 'full' && style !== 'fuller')
    return placeholders(commit, style, look);
  const author = personOf(commit.author);
  const lines = [`${paint('yellow', `commit ${commit.id}`)}${marks}`];
  if (commit.parents.length > 1)
    lines.push(`Merge: ${commit.parents.map((id) => id.slice(0, 7)).join(' ')}`);
  lines.push(`Author: ${author.name} <${author.mail}>`);
  if (style === 'medium') lines.push(`Date:   ${dateText(author.seconds, look.date, look.now)}`);
  const message = style === 'short' ? subjectOf(commit.message) : commit.message.trimEnd();
  return [...lines, '', ...message.split('\n').map((line) => `    ${line}`.trimEnd())].join('\n');
}

const COLOURS: Readonly<Record<string, Parameters<Paint>[0]>> = wordTable({
  red: 'red',
  green: 'green',
  yellow: 'yellow',
  cyan: 'cyan',
  bold: 'bold',
});

function placeholders(commit: Commit, format: string, look: Look): string {
  const people = { a: personOf(commit.author), c: personOf(commit.committer) };
  const values: Readonly<Record<string, () => string>> = {
    H: () => commit.id,
    h: () => commit.id.slice(0, 7),
    T: () => commit.tree,
    t: () => commit.tree.slice(0, 7),
    P: () => commit.parents.join(' '),
    p: () => commit.parents.map((id) => id.slice(0, 7)).join(' '),
    s: () => subjectOf(commit.message),
    b: () =>
      commit.message
        .split(/\n\s*\n/)
        .slice(1)
        .join('\n\n')
        .replace(/\n*$/, '\n')
        .replace(/^\n$/, ''),
    B: () => commit.message,
    d: () => decoration(look, commit.id),
    D: () => look.names(commit.id).join(', '),
    n: () => '\n',
    '%': () => '%',
  };
  return format.replace(
    /%(?:C\((.*?)\)|C(red|green|blue|reset)|x([0-9a-f]{2})|([ac])([neEdrisIN])|(.))/g,
    (whole, colour, word, hex, who, part, letter) => {
      if (colour !== undefined || word !== undefined) {
        const known = COLOURS[colour ?? word];
        const isPlain = look.paint('red', 'x') === 'x';
        if (isPlain) return '';
        return known === undefined ? '\x1b[m' : look.paint(known, 'x').split('x')[0]!;
      }
      if (hex !== undefined) return String.fromCharCode(parseInt(hex, 16));
      if (who === undefined) return values[letter]?.() ?? whole;
      const { name, mail, seconds } = people[who as 'a' | 'c'];
      const styles: Record<string, string> = {
        d: look.date,
        r: 'relative',
        i: 'iso',
        s: 'short',
        I: 'iso',
      };
      if (part === 'n' || part === 'N') return name;
      return /e/i.test(part) ? mail : dateText(seconds, styles[part]!, look.now);
    },
  );
}
