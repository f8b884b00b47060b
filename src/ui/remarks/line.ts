/** A typed line as remarks read it, and what they have to say of it. */
import type { NodeScreen } from '../../api';
import { clusterOf, type LabCommand } from '../../labs';
import type { CommandRecord } from '../state/command-store';

export interface Remark {
  readonly text: string;
  /** What could be typed instead, or next. */
  readonly command?: LabCommand | undefined;
  /** The machine where Ctrl-C helps. */
  readonly interrupts?: string;
}

/** The lines that the lab has for one machine. */
export interface Lesson {
  /** In the steps before this one. */
  readonly earlier: readonly string[];
  /** In this step's text. */
  readonly shown: readonly string[];
  /** Never told by a remark. */
  readonly solution: readonly string[];
  /** By the learner, so far. */
  readonly typed: readonly string[];
  /** The step's checks hold. */
  readonly isDone: boolean;
}

export type Screens = Readonly<Record<string, NodeScreen>>;

export interface Known {
  readonly screens: Screens;
  /** As they were when the line was typed. */
  readonly before: Screens;
  /** The lines of that terminal talk to an engine elsewhere since an earlier one. */
  readonly isAway?: boolean;
  /** Somebody tries to find out by themselves what to do. */
  readonly isChallenge?: boolean;
  /** Machine whose last Return went to a program that does not read. */
  readonly unread?: string | undefined;
  /** By the machine's terminals since the last Return. */
  readonly printed?: string | undefined;
  readonly lesson?: Lesson | undefined;
  /** Another line or another step has come since. */
  readonly isPast?: boolean;
}

export interface Line {
  readonly node: string;
  /** All that was typed. */
  readonly text: string;
  /** Those of this command. */
  readonly words: readonly string[];
  /** Of its `docker`: "service", "create" and what stands behind; "run" has no second word. */
  readonly group: string;
  readonly verb: string;
  readonly rest: readonly string[];
}

/** Has later lines of a shell ask another machine's engine. */
export const GOES_AWAY = /\bDOCKER_(HOST|CONTEXT)=|\bdocker context use\b/;

export type Rule = (line: Line, known: Known) => Remark | undefined;

/** Groups of `docker`, whose verb is the word after them. */
const GROUPS = new Set(
  'builder config container context image manifest network node plugin secret service stack swarm system volume'.split(
    ' ',
  ),
);

/** The commands of a line: each is judged by itself, and each knows the whole text. */
export function readLine({ node, text }: Pick<CommandRecord, 'node' | 'text'>): readonly Line[] {
  return partsOf(text).map((words) => {
    const behind = words.slice(words.indexOf('docker') + 1 || words.length);
    const [first = '', second = ''] = behind.filter((word) => !word.startsWith('-'));
    const [group, verb] = GROUPS.has(first) ? [first, second] : ['', first];
    return { node, text, words, group, verb, rest: behind.slice(behind.indexOf(verb) + 1) };
  });
}

const WORD = /(?:[^\s'";|&]|'[^']*'|"(?:[^"\\]|\\.)*")+|[;|&]+/g;

/** The words between `;`, `&&` and `|`, without the quotes around them. */
function partsOf(line: string): readonly (readonly string[])[] {
  const parts: string[][] = [[]];
  for (const word of line.match(WORD) ?? []) {
    if (/^[;|&]/.test(word)) parts.push([]);
    else parts.at(-1)!.push(word.replace(/['"]/g, ''));
  }
  return parts;
}

/** The line with another word in the place of one of its own. */
export function withWord({ node, text }: Line, old: string, better: string): LabCommand {
  const parts = text.split(/([\s;|&]+)/);
  return { node, text: parts.map((part) => (part === old ? better : part)).join('') };
}

export const plainLine = (text: string): string => text.trim().replace(/\s+/g, ' ');

export const nameIn = (text: string): string | undefined =>
  /--name[= ]+['"]?([^\s'"]+)/.exec(text)?.[1];

/** The step itself has this line. */
export const isShown = ({ text }: Line, { lesson }: Known): boolean =>
  lesson?.shown.includes(plainLine(text)) ?? false;

/** The machine's own shell has the terminal again. */
export const isAtPrompt = (printed: string): boolean => /\[[^[\]]*\] \S+ [#$] /.test(printed);

/** The container that a `docker run` has left. */
export function madeBy({ node, group, verb }: Line, { screens, before }: Known) {
  if (verb !== 'run' || !/^(container)?$/.test(group)) return undefined;
  const old = new Set(before[node]?.containers.map(({ Id }) => Id));
  return screens[node]?.containers.find(({ Id }) => !old.has(Id));
}

export const isMember = (screen: NodeScreen | undefined): boolean =>
  screen?.info?.Swarm.LocalNodeState === 'active';

/** What the managers keep. */
export const recordsOf = (screens: Screens) => clusterOf({ screens, printed: {} });
