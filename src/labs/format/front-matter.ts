/** A lab's front matter: the settings between two `---` lines at the top. All are optional. */
import { MAX_NODES } from '../../api';
import { versionNamed } from '../../api/versions';
import type { LabSettings } from '../lab';
import { CONTROL_NAMES, VIEW_NAMES } from '../screen-names';
import { nearest } from './near';
import type { Problems } from './problems';
import { settingValue, type ValueKind } from './setting-value';
import { listOf, unknownWord, viewNamed } from './show';

export const FIELDS = [
  'title',
  'minutes',
  'machines',
  'nodes',
  'seed',
  'engine',
  'ending',
  'view',
  'path',
  'start',
  'summary',
  'keywords',
  'requires',
  'views',
  'controls',
  'renumbered',
  'type',
  'managers',
  'workers',
] as const;
type Field = (typeof FIELDS)[number];

const KINDS: Partial<Record<Field, ValueKind>> = {
  title: 'sentence',
  ending: 'sentence',
  summary: 'sentence',
  keywords: 'name',
  path: 'name',
  start: 'name',
};
const DEMO_FIELDS: readonly Field[] = ['type', 'workers'];
const SHARED_FIELDS: readonly Field[] = ['title', 'summary', 'path', 'seed', 'view', 'managers'];
const DEFAULT_MINUTES = 10;
const DEFAULT_NODES = 3;

interface Value {
  readonly text: string;
  readonly line: number;
}

/**
 * Parses the front matter. In the result, `length` is its number of lines, and `swarm` (the numbers of managers
 * and workers) is set only for a failure demo.
 */
export function readSettings(lines: readonly string[], problems: Problems) {
  const { values, length } = valuesOf(lines, problems);
  const word = (name: Field) => values.get(name)?.text;
  const whole = (name: Field, low: number, high: number): number | undefined => {
    const value = values.get(name);
    if (!value) return undefined;
    const number = Number(value.text);
    if (Number.isInteger(number) && number >= low && number <= high) return number;
    problems.error(value.line, `${name} must be a whole number from ${low} to ${high}`);
    return undefined;
  };
  const engine = word('engine');
  if (engine !== undefined && versionNamed(engine) === undefined)
    problems.error(
      values.get('engine')!.line,
      'engine must be a Docker version, such as 20.10 or 28',
    );
  const optional = {
    ...{ engine, view: word('view'), path: word('path'), start: word('start') },
    ...{ summary: word('summary'), ...readLists(values, problems) },
  };
  const settings: Omit<LabSettings, 'title'> = {
    ending: word('ending') ?? '',
    minutes: whole('minutes', 1, 10_000) ?? DEFAULT_MINUTES,
    nodes: whole('machines', 1, MAX_NODES) ?? whole('nodes', 1, MAX_NODES) ?? DEFAULT_NODES,
    seed: whole('seed', 0, 2 ** 31) ?? 1,
    ...Object.fromEntries(Object.entries(optional).filter(([, value]) => value !== undefined)),
  };
  const startLine = values.get('start')?.line ?? 1;
  const isDemo = word('type')?.toLowerCase() === 'demo';
  for (const [name, { line }] of values) {
    if (isDemo && !DEMO_FIELDS.includes(name) && !SHARED_FIELDS.includes(name))
      problems.error(line, `a failure demo has no setting "${name}"`);
    if (!isDemo && DEMO_FIELDS.includes(name))
      problems.advise(line, `${name} has an effect only in a failure demo ("type: demo")`);
  }
  const managers = whole('managers', 1, isDemo ? 7 : Math.min(7, settings.nodes));
  const swarm = isDemo
    ? { managers: managers ?? 3, workers: whole('workers', 0, MAX_NODES) ?? 0 }
    : undefined;
  return {
    settings: { ...settings, ...(managers && { managers }) },
    title: word('title'),
    length,
    startLine,
    swarm,
  };
}

/** The settings whose values are comma-separated lists. */
function readLists(values: ReadonlyMap<Field, Value>, problems: Problems) {
  const list = <T>(name: Field, read: (item: string) => T | undefined, why = (_: string) => '') => {
    const { text, line = 1 } = values.get(name) ?? {};
    if (text === undefined) return undefined;
    const items = text.toLowerCase() === 'none' ? [] : listOf(text);
    return items.flatMap((item) => read(item) ?? (problems.error(line, why(item)), []));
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

function valuesOf(lines: readonly string[], problems: Problems) {
  const values = new Map<Field, Value>();
  const start = firstContent(lines);
  if (!MARK.test(lines[start] ?? '')) return { values, length: 0 };
  // If the `---` is not on the file's first line, it may be a horizontal rule instead of the start of front
  // matter.
  const first = lines.slice(start + 1).find((line) => !isBlank(line) || line.startsWith('## '));
  if (start > 0 && !SETTING.test(first ?? '')) return { values, length: 0 };
  const end = lines.findIndex((line, i) => i > start && MARK.test(line));
  if (end < 0) {
    problems.error(start + 1, 'the front matter is not closed: add a --- line after the settings');
    return { values, length: start + 1 };
  }
  for (let i = start + 1; i < end; i++) {
    const advise = (text: string) => problems.advise(i + 1, text);
    if (isBlank(lines[i]!)) continue;
    const [, written = '', value = ''] = SETTING.exec(lines[i]!) ?? [];
    const name = FIELDS.find((field) => field === written.toLowerCase());
    if (name) {
      const twin = { machines: values.get('nodes'), nodes: values.get('machines') }[name as string];
      const earlier = values.get(name) ?? twin;
      const used = name === 'nodes' && twin ? twin.line : i + 1;
      if (earlier) advise(`${name} is already set on line ${earlier.line}; line ${used} is used`);
      const text = settingValue(value, KINDS[name] ?? 'word', advise);
      values.set(name, { text, line: i + 1 });
    } else if (written === '') advise('invalid setting: write it as "name: value"');
    else {
      const meant = nearest(written.toLowerCase(), FIELDS);
      const known = meant ? `did you mean "${meant}"?` : `the settings are ${FIELDS.join(', ')}`;
      advise(`unknown setting "${written}"; ${known}`);
    }
  }
  return { values, length: end + 1 };
}
