/**
 * A lab's front matter: the settings between two `---` lines at the top. All are optional.
 * Untranslated: its messages are for lab authors.
 */
import { nearest } from '../../lib/base/index.ts';
import { CONTAINER_START_RANGE, MAX_NODES, parseContainerStart } from '../../api/index.ts';
import { versionNamed } from '../../api/versions/index.ts';
import type { LabSettings } from '../lab/lab.ts';
import { CONTROL_NAMES, VIEW_NAMES } from '../lab/screen-names.ts';
import { absolute } from './paths.ts';
import { Problems } from './problems.ts';
import { settingValue, type ValueKind } from './setting-value.ts';
import { listOf, unknownWord, viewNamed } from './show.ts';
import { formatNamed, formatOf, isKnown, namesOf, newerName, type Name } from './vocabulary.ts';

type Field = Name<'setting'>;

const KINDS: Partial<Record<Field, ValueKind>> = {
  title: 'sentence',
  ending: 'sentence',
  summary: 'sentence',
  keywords: 'name',
  path: 'name',
  start: 'name',
  source: 'name',
  project: 'name',
};
const DEMO_FIELDS: readonly Field[] = ['type', 'workers'];
const SHARED_FIELDS: readonly Field[] = [
  'format',
  'title',
  'summary',
  'path',
  'seed',
  'engine',
  'view',
  'managers',
  'container-start',
];
const DEFAULT_MINUTES = 10;
const DEFAULT_NODES = 3;
const MAX_ENGINES = 8;

interface Value {
  readonly text: string;
  readonly line: number;
}

type Refuse = (name: Field, text: string) => void;

/** Returns the file's format version. Reports an error and returns undefined if this release can't read it. */
export function readFormat(lines: readonly string[], problems: Problems): number | undefined {
  const value = valuesOf(lines, 1, new Problems('')).values.get('format');
  return value ? formatNamed(value.text, value.line, problems) : 1;
}

export const hasDemoType = (lines: readonly string[]): boolean =>
  valuesOf(lines, 1, new Problems('')).values.get('type')?.text.toLowerCase() === 'demo';

/**
 * Parses the front matter. In the result, `length` is its number of lines, and `swarm` has the numbers of managers
 * and workers of a failure demo.
 */
export function readSettings(
  lines: readonly string[],
  format: number,
  problems: Problems,
  isDemo = false,
) {
  const { values, length, start } = valuesOf(lines, format, problems);
  const refuse: Refuse = (name, text) => {
    const { line } = values.get(name)!;
    // The first labs had front matter only on their first line.
    if (formatOf('setting', name) === 0 && start === 0) problems.error(line, text);
    else problems.tolerate(line, text, 'this setting is ignored');
  };
  const word = (name: Field) => values.get(name)?.text;
  const whole = (name: Field, low: number, high: number): number | undefined => {
    const value = values.get(name);
    if (!value) return undefined;
    const number = Number(value.text);
    if (Number.isInteger(number) && number >= low && number <= high) return number;
    refuse(name, `${name} must be a whole number from ${low} to ${high}`);
    return undefined;
  };
  const engines = readEngines(word('engine'), format, isDemo, refuse);
  const containerStartUs = parseContainerStart(word('container-start'));
  if (values.has('container-start') && !containerStartUs)
    refuse('container-start', `container-start must be ${CONTAINER_START_RANGE}`);
  const optional = {
    containerStartUs,
    ...engines,
    view: word('view'),
    path: word('path'),
    start: word('start'),
    source: word('source'),
    summary: word('summary'),
    ...readLists(values, refuse),
    screen: readScreen(values, refuse),
    ...readProject(word('project'), whole('chapter', 1, 1000), refuse),
  };
  const settings: Omit<LabSettings, 'title'> = {
    ending: word('ending') ?? '',
    minutes: whole('minutes', 1, 10_000) ?? DEFAULT_MINUTES,
    nodes: whole('machines', 1, MAX_NODES) ?? whole('nodes', 1, MAX_NODES) ?? DEFAULT_NODES,
    seed: whole('seed', 0, 2 ** 31) ?? 1,
    ...Object.fromEntries(Object.entries(optional).filter(([, value]) => value !== undefined)),
  };
  const startLine = values.get('start')?.line ?? 1;
  for (const [name, { line }] of values) {
    if (isDemo && !DEMO_FIELDS.includes(name) && !SHARED_FIELDS.includes(name))
      problems.error(line, `a failure demo has no setting "${name}"`);
    if (!isDemo && name === 'type' && hasDemoType(lines))
      problems.advise(line, 'this file is read as a lab: a failure demo has play blocks');
    else if (!isDemo && DEMO_FIELDS.includes(name))
      problems.advise(line, `${name} has an effect only in a failure demo ("type: demo")`);
  }
  const managers = whole('managers', 1, isDemo ? 7 : Math.min(7, settings.nodes));
  const workers = isDemo ? whole('workers', 0, MAX_NODES) : undefined;
  return {
    settings: { ...settings, ...(managers && { managers }) },
    title: word('title'),
    length,
    startLine,
    swarm: { managers: managers ?? 3, workers: workers ?? 0 },
  };
}

/** `engine: 29, 28`: the version to start with, and then the others to verify on. */
function readEngines(text: string | undefined, format: number, isDemo: boolean, refuse: Refuse) {
  if (text === undefined) return {};
  const names = text.split(',').map((name) => name.trim());
  const [engine, ...otherEngines] = new Set(names);
  if (!names.every(versionNamed))
    refuse('engine', 'engine must be a Docker version, such as 28 or 29');
  else if (names.length > MAX_ENGINES)
    refuse('engine', `engine can list at most ${MAX_ENGINES} versions`);
  else if (format < 2 && (isDemo || names.length > 1))
    refuse('engine', `${isDemo ? 'the engine of a demo' : 'a list of engines'} needs "format: 2"`);
  else return { engine, ...(otherEngines.length > 0 && { otherEngines }) };
  return {};
}

function readProject(folder: string | undefined, chapter: number | undefined, refuse: Refuse) {
  if (folder === undefined) {
    if (chapter) refuse('chapter', 'a chapter needs a project, such as "project: shop"');
    return {};
  }
  if (/^\w[\w.-]*$/.test(folder)) return { project: absolute(folder), chapter };
  refuse('project', 'project must be the name of a folder in /root, such as shop');
  return {};
}

function readScreen(values: ReadonlyMap<Field, Value>, refuse: Refuse) {
  const text = values.get('screen')?.text;
  const screen = (['plain', 'full'] as const).find((name) => name === text?.toLowerCase());
  if (text !== undefined && !screen) refuse('screen', 'screen must be plain or full');
  return screen;
}

/** The settings whose values are comma-separated lists. */
function readLists(values: ReadonlyMap<Field, Value>, refuse: Refuse) {
  const list = <T>(name: Field, read: (item: string) => T | undefined, why = (_: string) => '') => {
    const text = values.get(name)?.text;
    if (text === undefined) return undefined;
    const items = text.toLowerCase() === 'none' ? [] : listOf(text);
    const invalid = items.filter((item) => read(item) === undefined);
    for (const item of invalid) refuse(name, why(item));
    return invalid.length > 0 ? undefined : items.map((item) => read(item)!);
  };
  // Find the one view whose name contains a comma. Splitting the list cuts that name in two, so both halves
  // must map back to the view.
  const orchestrators = VIEW_NAMES.find((name) => name.includes(','))!;
  const views = list(
    'views',
    (item) => viewNamed(/^(swarm|kubernetes and mesos)$/i.test(item) ? orchestrators : item),
    (item) => unknownWord('view', item, VIEW_NAMES),
  );
  return {
    keywords: list('keywords', String),
    requires: list('requires', String),
    views: views && [...new Set(views)],
    controls: list(
      'controls',
      (item) => CONTROL_NAMES.find((name) => name === item.toLowerCase()),
      (item) => unknownWord('control', item, CONTROL_NAMES),
    ),
    renumbered: list(
      'renumbered',
      (item) => (/^[1-9]\d*$/.test(item) ? Number(item) : undefined),
      (item) => `"${item}" is not a step number`,
    ),
  };
}

const MARK = /^ {0,3}---\s*$/;
const SETTING = /^\s*([\w-]+)\s*:([^]*)$/;
const isBlank = (line: string): boolean => /^\s*(#|$)/.test(line);

/** The index of the first line that is neither blank nor part of an HTML comment. */
export function firstContent(lines: readonly string[]): number {
  let isInComment = false;
  return lines.findIndex((line) => {
    const isSkipped = isInComment || line.trimStart().startsWith('<!--');
    isInComment = isSkipped && !line.includes('-->');
    return !isSkipped && line.trim() !== '';
  });
}

function valuesOf(lines: readonly string[], format: number, problems: Problems) {
  const values = new Map<Field, Value>();
  const start = firstContent(lines);
  if (!MARK.test(lines[start] ?? '')) return { values, start, length: 0 };
  // If the `---` is not on the file's first line, it may be a horizontal rule instead of the start of front
  // matter.
  const first = lines.slice(start + 1).find((line) => !isBlank(line) || line.startsWith('## '));
  if (start > 0 && !SETTING.test(first ?? '')) return { values, start, length: 0 };
  const end = lines.findIndex((line, i) => i > start && MARK.test(line));
  if (end < 0) {
    const text = 'the front matter is not closed: add a --- line after the settings';
    if (start === 0) problems.error(1, text);
    else problems.tolerate(start + 1, text, 'these lines are shown as text');
    return { values, start, length: start === 0 ? 1 : 0 };
  }
  for (let i = start + 1; i < end; i++) {
    const advise = (text: string) => problems.advise(i + 1, text);
    if (isBlank(lines[i]!)) continue;
    const [, written = '', value = ''] = SETTING.exec(lines[i]!) ?? [];
    const name = written.toLowerCase();
    if (isKnown('setting', name, format)) {
      const twin = { machines: values.get('nodes'), nodes: values.get('machines') }[name as string];
      const earlier = values.get(name) ?? twin;
      const used = name === 'nodes' && twin ? twin.line : i + 1;
      if (earlier) advise(`${name} is already set on line ${earlier.line}; line ${used} is used`);
      const text = settingValue(value, KINDS[name] ?? 'word', advise);
      values.set(name, { text, line: i + 1 });
    } else if (written === '') advise('invalid setting: write it as "name: value"');
    else {
      const fields = namesOf('setting', format);
      const meant = nearest(name, fields);
      const known = meant ? `did you mean "${meant}"?` : `the settings are ${fields.join(', ')}`;
      advise(newerName('setting', name, format) ?? `unknown setting "${written}"; ${known}`);
    }
  }
  return { values, start, length: end + 1 };
}
