/**
 * The first line of a talk's `cluster` block, such as `raft terminal nodes=5 caption="Five nodes"`.
 * Untranslated: syntax errors are for authors.
 */
import { isKnown, namesOf, nearest, newerName, type Name } from '../../../labs/markdown.ts';
import { CONTAINER_START_RANGE, MAX_NODES, parseContainerStart } from '../../../api/index.ts';
import { versionNamed } from '../../../api/versions/index.ts';
import { puzzleNamed } from '../../../sim/experiments/puzzles/catalog.ts';
import { VIEW_WORDS, viewNamed } from '../../state/view-names.ts';

const VIEWS = ['terminal', ...VIEW_WORDS];

type Rule = readonly [isValid: (value: string) => boolean, expected: string];

const whole = (low: number, high: number): Rule => [
  (value) => /^\d+$/.test(value) && Number(value) >= low && Number(value) <= high,
  `a whole number from ${low} to ${high}`,
];
const POSITIVE: Rule = [(value) => Number(value) > 0, 'a number above 0'];
const ANY: Rule = [() => true, ''];

/** No other attribute reaches the element: a talk may be a stranger's, and `onclick` would run their code. */
const RULES: Readonly<Record<Name<'clusterAttribute'>, Rule>> = {
  nodes: whole(1, MAX_NODES),
  managers: whole(1, 7),
  seed: whole(0, 2 ** 31),
  speed: POSITIVE,
  zoom: POSITIVE,
  engine: [(value) => versionNamed(value) !== undefined, 'a Docker version such as 28 or 29'],
  'container-start': [(value) => parseContainerStart(value) !== undefined, CONTAINER_START_RANGE],
  theme: [(value) => value === 'dark' || value === 'light', 'dark or light'],
  src: [(value) => /^(https?:|[^:]*$)/i.test(value), 'a web address'],
  puzzle: [(value) => puzzleNamed(value) !== undefined, 'a puzzle’s name such as double-vote'],
  moves: ANY,
  show: ANY,
  node: ANY,
  commands: ANY,
  run: ANY,
  caption: ANY,
  height: ANY,
  turns: ANY,
  id: ANY,
  class: ANY,
  style: ANY,
  title: ANY,
};

/** A word, and maybe `=` with a value in straight quotes, in curly quotes or in none. */
const WORD =
  /([^\s=]+)(?:\s*=(?:\s*(?:"([^"]*)"|'([^']*)'|[“„]([^“”„]*)[”“]|‘([^‘’]*)’)|(\S*)))?|=/g;

export const wordsOf = (info: string) =>
  [...info.matchAll(WORD)].map(([, written = '=', double, single, curly, curlySingle, bare]) => ({
    written,
    value: double ?? single ?? curly ?? curlySingle ?? bare,
    isUnclosed: /^["'“„‘]/.test(bare ?? ''),
  }));

/** Parses the attributes for `<drydock-cluster>`. Invalid ones are reported and skipped. */
export function readAttributes(
  info: string,
  format: number,
  report: (text: string) => void,
): Record<string, string> {
  const attributes: Record<string, string> = {};
  const views: string[] = [];
  for (const { written, value, isUnclosed } of wordsOf(info)) {
    const name = written.toLowerCase();
    const rule = isKnown('clusterAttribute', name, format) ? RULES[name] : undefined;
    const newer = newerName('clusterAttribute', name, format);
    if (newer) report(newer);
    else if (value === undefined && rule) report(`${name} needs a value: ${name}=VALUE`);
    else if (value === undefined || name === 'view') views.push(...wordsOfViews(value ?? name));
    else if (!rule)
      report(unknown('attribute', written, ['view', ...namesOf('clusterAttribute', format)]));
    else if (isUnclosed) report(`the quote after ${name}= is never closed`);
    else if (value === '' && rule !== ANY) report(`${name} needs a value, with no space after =`);
    else if (!rule[0](value)) report(valueMistake(name, value)!);
    else {
      if (name in attributes) report(`${name} is set twice; the last value is used`);
      attributes[name] = value;
    }
  }
  const view = viewsIn(views.join(' '), report).join(' ');
  return view === '' ? attributes : { ...attributes, view };
}

export const ATTRIBUTE_NAMES: readonly string[] = ['view', ...Object.keys(RULES)];

/** The error message for an attribute's value, if it is invalid. */
export function valueMistake(name: string, value: string): string | undefined {
  const [isValid, expected] = Object.hasOwn(RULES, name) ? RULES[name as keyof typeof RULES] : ANY;
  return isValid(value) ? undefined : `${name} must be ${expected}, not "${value}"`;
}

const wordsOfViews = (text: string) => text.toLowerCase().match(/[^\s,+]+/g) ?? [];

/** The views that the attribute `view` names. Unknown ones are reported and skipped. */
export function viewsIn(text: string, report: (text: string) => void): string[] {
  const views = wordsOfViews(text).filter(
    (view) => VIEWS.includes(view) || report(unknown('view', view, VIEWS)),
  );
  if (new Set(views.map(viewNamed).filter(Boolean)).size > 1)
    report('a cluster shows one view besides terminal; the first one is used');
  return views;
}

function unknown(kind: string, word: string, known: readonly string[]): string {
  const meant = nearest(word.toLowerCase(), known);
  const help = meant ? `did you mean "${meant}"?` : `use one of ${known.join(', ')}`;
  return `there is no ${kind} "${word}"; ${help}`;
}
