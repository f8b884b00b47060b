/**
 * The lines that turn a `cluster` block into a figure: its controls, and the claims about them.
 * Untranslated: syntax errors are for authors.
 */
import { nearest, type Fence, type Name, type Problems } from '../../../labs/markdown.ts';
import { viewNamed } from '../../state/view-names.ts';
import {
  DEFAULT_HEIGHT,
  restarts,
  uses,
  type Control,
  type Figure,
  type Option,
} from './figure.ts';

export type Move =
  | { readonly kind: 'control'; readonly index: number; readonly position: number }
  | { readonly kind: 'power'; readonly node: string }
  | { readonly kind: 'wait'; readonly seconds: number };

export interface Claim {
  readonly kind: 'claim';
  readonly sentence: string;
  /** It must become true within that time, or stay true for that long. */
  readonly timing: 'within' | 'for';
  readonly seconds: number;
}

/** Moves and claims that start from the figure's initial state. */
export type Trial = readonly ((Move | Claim) & { readonly line: number })[];

export interface FigureBlock {
  readonly figure: Figure;
  readonly trials: readonly Trial[];
  /** The line of the opening fence. */
  readonly line: number;
}

interface Entry {
  readonly word: Name<'figureLine'>;
  /** What is between `expect` and its colon. */
  readonly timing: string;
  readonly text: string;
  readonly line: number;
  readonly script: string[];
}

const ENTRY =
  /^(button|slider|choice|click|try|then|expect)(\s+(?:within|for)\s[^:]{1,40})?:\s*(.*)$/i;
const NAMED = /^([^{]*)\{([a-z]\w{0,30})\}\s*(.*)$/i;
const NUMBER = String.raw`(\d{1,6}(?:\.\d{1,3})?)`;
const RANGE = new RegExp(`^${NUMBER} from ${NUMBER} to ${NUMBER}(?: by ${NUMBER})?$`);
const SECONDS = /^(\d+(?:\.\d+)?) ?s?$/;
const MAX_CONTROLS = 2;
const MAX_OPTIONS = 101;
const MAX_NODES = 100;
const MAX_LINES = 200;
const DEFAULT_SECONDS = 120;
const SECONDS_LIMIT = 1000;
const TOO_LONG = `a time must be less than ${SECONDS_LIMIT} seconds`;
const ATTRIBUTES =
  'view show nodes managers seed speed engine container-start height caption title id'.split(' ');
const DETAILS: Readonly<Record<string, readonly string[]>> = {
  topology: ['load'],
  app: [],
  containers: ['pid', 'net', 'mnt', 'uts', 'ipc', 'cgroup', 'user', 'cpu'],
  layers: ['cache'],
  raft: ['logs'],
  gossip: [],
};

/** Editors insert tabs and no-break spaces, which look like spaces. */
const spaced = (text: string) => text.trim().replace(/\s+/g, ' ');
const moveKey = (name: string) => spaced(name).toLowerCase();

/** The word that starts a line of a figure's own syntax. */
export const figureWordOf = (line: string): string | undefined =>
  ENTRY.exec(line.trim())?.[1]!.toLowerCase();

export function readFigure(
  { lines, start }: Fence,
  attributes: Figure['attributes'],
  problems: Problems,
): FigureBlock {
  const first = start + 1;
  checkAttributes(attributes, (text) => problems.error(first, text));
  if (lines.length > MAX_LINES) problems.error(first, `a figure can have ${MAX_LINES} lines`);
  const [setup, entries] = entriesOf(lines.slice(0, MAX_LINES), first + 1, problems);
  const controls: Control[] = [];
  let switchable: string[] = [];
  for (const entry of entries) {
    const report = (text: string) => problems.error(entry.line, text);
    if (entry.word === 'click') switchable = nodesOf(entry.text, attributes, report);
    if (!isControl(entry)) continue;
    const control = controlOf(entry, setup);
    if (typeof control === 'string') report(control);
    else if (controls.length < MAX_CONTROLS) controls.push(control);
    else report(`a figure can have ${MAX_CONTROLS} controls`);
  }
  const figure = { attributes, setup, controls, switchable };
  return { figure, trials: trialsOf(entries, figure, problems), line: first };
}

const isControl = ({ word }: Entry) => word === 'button' || word === 'slider' || word === 'choice';

/** Splits the lines into the setup and the entries that follow it. */
function entriesOf(lines: readonly string[], first: number, problems: Problems) {
  const setup: string[] = [];
  const entries: Entry[] = [];
  for (const [i, written] of lines.entries()) {
    const line = first + i;
    const text = written.trim();
    const last = entries.at(-1);
    const [, word, timing = '', rest = ''] = ENTRY.exec(text) ?? [];
    if (word) {
      const known = word.toLowerCase() as Entry['word'];
      entries.push({ word: known, timing: spaced(timing), text: rest, line, script: [] });
      if (timing && known !== 'expect') problems.error(line, 'only expect can have a time');
    } else if (text.startsWith('>')) problems.error(line, 'a figure has controls, not moments');
    else if (!last) setup.push(text);
    else if (text === '' || text.startsWith('#')) continue;
    else if (isControl(last)) last.script.push(text);
    else problems.error(line, 'put commands at the top, or below the control that runs them');
  }
  return [setup.join('\n').trimEnd(), entries] as const;
}

function checkAttributes(attributes: Figure['attributes'], report: (text: string) => void): void {
  const { view = 'overview', show = '', nodes = '3', height = DEFAULT_HEIGHT } = attributes;
  for (const name of Object.keys(attributes))
    if (!ATTRIBUTES.includes(name)) report(`${name} has no effect in a figure`);
  if (Number(nodes) > MAX_NODES) report(`a figure can have ${MAX_NODES} nodes`);
  if (!/^[1-9]\d\d$/.test(height)) report('the height of a figure must be 100 to 999 pixels');
  const details = DETAILS[viewNamed(view) ?? ''];
  if (!details) return report('a figure shows overview, app, processes, layers, raft or gossip');
  const offer = details.length > 0 ? `use ${details.join(', ')}` : 'it has no details to choose';
  for (const word of show.match(/[^\s,]+/g) ?? [])
    if (!details.includes(word)) report(`${view} can't show "${word}"; ${offer}`);
}

function nodesOf(
  text: string,
  { nodes = '3' }: Figure['attributes'],
  report: (text: string) => void,
) {
  const all = Array.from({ length: Math.min(Number(nodes), MAX_NODES) }, (_, i) => `node${i + 1}`);
  const [action, ...named] = text.toLowerCase().split(/[\s,]+/);
  if (action !== 'power') report('write "click: power", or name nodes: "click: power node2 node3"');
  if (all.length > 7) report('clicks need a figure with at most 7 nodes; use a control instead');
  for (const node of named)
    if (!all.includes(node)) report(`there is no ${node}: this cluster has nodes=${nodes}`);
  return named.length > 0 ? named : all;
}

/** Returns the control, or what is wrong with it. */
function controlOf({ word, text, script: lines }: Entry, setup: string): Control | string {
  const script = lines.join('\n');
  if (word === 'button') {
    if (text === '' || script === '') return 'a button needs a label, and commands below it';
    return { kind: word, label: text, name: '', options: [], initial: 0, script };
  }
  const kind = word as Control['kind'];
  const [, label = '', name = '', rest = ''] = NAMED.exec(text) ?? [];
  const values = kind === 'slider' ? rangeOf(spaced(rest)) : choicesOf(rest);
  if (label.trim() === '' || !values)
    return kind === 'slider'
      ? `write "slider: Replicas {count} 3 from 1 to 9", with at most ${MAX_OPTIONS} positions`
      : 'write "choice: Version {tag} Old = 1.28 | New = 1.29", with two to four options';
  const control = { kind, label: label.trim(), name, ...values, script };
  return uses(restarts(control) ? setup : script, control)
    ? control
    : `use {${name}} in commands below this line or, if there are none, in the setup`;
}

function rangeOf(text: string) {
  const [, value, from, to, by = '1'] = RANGE.exec(text) ?? [];
  const length = Math.floor((Number(to) - Number(from)) / Number(by) + 1e-6) + 1;
  if (!(length >= 2 && length <= MAX_OPTIONS)) return undefined;
  const options = Array.from({ length }, (_, i): Option => {
    const number = String(Number((Number(from) + i * Number(by)).toFixed(3)));
    return { label: number, value: number };
  });
  const initial = options.findIndex((option) => Number(option.value) === Number(value));
  return initial < 0 ? undefined : { options, initial };
}

function choicesOf(text: string) {
  const options = text.split('|').map((part): Option => {
    const [label = '', value = label] = part.split(/=(.*)/).map((each) => each.trim());
    return { label, value };
  });
  const isValid = options.length >= 2 && options.length <= 4 && options.every(({ label }) => label);
  return isValid ? { options, initial: 0 } : undefined;
}

/** Every move, by the text that names it. */
export const movesOf = ({ controls, switchable }: Figure): Map<string, Move> =>
  new Map<string, Move>([
    ...controls.flatMap(({ label, options }, index) =>
      (options.length > 0 ? options.map((option) => `${label} ${option.label}`) : [label]).map(
        (name, position) => [name, { kind: 'control', index, position }] as const,
      ),
    ),
    ...switchable.map((node) => [node, { kind: 'power', node }] as const),
  ]);

function trialsOf(entries: readonly Entry[], figure: Figure, problems: Problems): Trial[] {
  const moves = new Map([...movesOf(figure)].map(([name, move]) => [moveKey(name), move]));
  const trials: Trial[number][][] = [[]];
  for (const { word, timing, text, line } of entries) {
    if (word === 'try') trials.push([]);
    if (word !== 'try' && word !== 'then' && word !== 'expect') continue;
    const step = word === 'expect' ? claimOf(timing, text) : moveOf(moveKey(text), moves);
    if (typeof step === 'string') problems.error(line, step);
    else trials.at(-1)!.push({ ...step, line });
  }
  return trials.filter(({ length }) => length > 0);
}

function claimOf(written: string, sentence: string): Claim | string {
  const [timing = '', time = ''] = (written || `within ${DEFAULT_SECONDS}`).split(/ (.*)/);
  const seconds = Number(SECONDS.exec(time)?.[1] ?? NaN);
  if (!(seconds > 0)) return 'write the time in seconds, as in "expect within 5s:"';
  if (seconds >= SECONDS_LIMIT) return TOO_LONG;
  const isLasting = timing.toLowerCase() === 'for';
  return { kind: 'claim', sentence, timing: isLasting ? 'for' : 'within', seconds };
}

function moveOf(text: string, moves: ReadonlyMap<string, Move>): Move | string {
  const seconds = text.startsWith('wait ') && SECONDS.exec(text.slice('wait '.length))?.[1];
  if (seconds)
    return Number(seconds) < SECONDS_LIMIT ? { kind: 'wait', seconds: Number(seconds) } : TOO_LONG;
  const meant = nearest(text, [...moves.keys()]);
  const help = meant
    ? `did you mean "${meant}"?`
    : 'name a button, a control with its value, a node to click, or a wait such as "wait 10s"';
  return moves.get(text) ?? `this figure has no move "${text}"; ${help}`;
}
