/**
 * A lab's variations (docs/reference/lab-syntax.md#variations). A `vary` block lists the choices, and a
 * variation takes one choice from each line. The text is filled in before it is parsed, and every line keeps its
 * number. Untranslated: its messages are for lab authors.
 */
import type { LabVariation } from '../lab/lab.ts';
import { fenceLike } from './fences.ts';
import { markdownNodes, type MarkdownNode } from './markdown-nodes.ts';
import { PLACEHOLDER } from './placeholders.ts';
import { Problems } from './problems.ts';

/** The limit on a lab's variations, which keeps verifying all of them practical. */
const MAX_VARIATIONS = 100;
const MAX_LINE_LENGTH = 200;
const NAME = /^[a-z][a-z-]*$/;
const CONDITION = /^\{if ([^}]+)\} ?(.*)$/i;

/** The error for a `vary` fence that `applyVariation` has left in the text. */
export const MISPLACED_VARY =
  'a lab can have one vary block, which is not indented and has nothing after its type';

interface Row {
  readonly names: readonly string[];
  /**
   * The `|`-separated choices on this line of the `vary` block. Each has one value for each of the line's
   * variables.
   */
  readonly choices: readonly (readonly string[])[];
}

const split = (text: string, separator: string) => text.split(separator).map((it) => it.trim());

/** The text after a fence at the very start of a line. */
function unindentedInfo(line: string): string | undefined {
  const fence = fenceLike(line);
  return fence?.before === '' ? fence.info.toLowerCase() : undefined;
}

interface Varied {
  readonly lines: string[];
  readonly variation?: LabVariation;
  /** The line number of a `vary` fence that is only code. */
  readonly asCode?: readonly number[];
}

/** Returns the lines of variation `number`, counted from 1. A lab without a `vary` block is unchanged. */
export function applyVariation(source: string[], number: number, problems: Problems): Varied {
  const start = source.findIndex((line) => unindentedInfo(line) === 'vary');
  const end = source.findIndex((line, i) => i > start && unindentedInfo(line) === '');
  if (start < 0 || end < 0) return { lines: source };
  const own = new Problems('');
  const rows = source
    .slice(start + 1, end)
    .flatMap((text, i) => readRow(text, start + 2 + i, own) ?? []);
  const values = new Map<string, string>();
  let count = 1;
  for (const { names, choices } of rows) {
    const choice = choices[Math.floor((number - 1) / count) % choices.length]!;
    for (const [i, name] of names.entries()) {
      if (values.has(name)) own.error(start + 1, `"${name}" is defined twice`);
      values.set(name, choice[i]!);
    }
    count *= choices.length;
  }
  if (count > MAX_VARIATIONS)
    own.error(start + 1, `a lab can have at most ${MAX_VARIATIONS} variations`);
  const cases = rows[0]?.choices.map(([first]) => first!) ?? [''];
  const text = source.map((line, i) => (i >= start && i <= end ? '' : line));
  const selected = selectCase(text, cases, cases[(number - 1) % cases.length]!, own);
  if (!problems.adopt(own, 'the vary block is shown as code, and nothing varies'))
    return { lines: source, asCode: [start + 1] };
  if (number > count)
    problems.error(start + 1, `there is no variation ${number}: this lab has ${count}`);
  const lines = fillIn(selected, values, problems);
  return { lines, variation: { number, count, cases: cases.length, values } };
}

/** In the files of a format 1 lab, other letter case is kept: `import {App}` was written as code. */
function fillIn(lines: string[], values: ReadonlyMap<string, string>, problems: Problems) {
  let files: MarkdownNode[] | undefined;
  const isInFile = (i: number) => {
    files ??= markdownNodes(lines, new Problems('')).filter(
      (node) => node.kind === 'fence' && node.word.toLowerCase() === 'file',
    );
    return files.some(({ start, end }) => start < i && i < end);
  };
  return lines.map((line, i) =>
    line.replace(PLACEHOLDER, (whole, written: string) => {
      const name = written.toLowerCase();
      if (!values.has(name)) return whole;
      if (name === written || !problems.isLenient || !isInFile(i)) return values.get(name)!;
      problems.advise(i + 1, `${whole} stays as it is in a file: write {${name}} for the variable`);
      return whole;
    }),
  );
}

function readRow(text: string, line: number, problems: Problems): Row | undefined {
  if (text.trim() === '') return undefined;
  if (text.length > MAX_LINE_LENGTH)
    return void problems.error(line, `this line is longer than ${MAX_LINE_LENGTH} characters`);
  const [, left = '', right = ''] = /^([^:]*):(.*)$/.exec(text) ?? [];
  const names = split(left, ',');
  const choices = split(right, '|').map((choice) => split(choice, ','));
  const isComplete = (choice: string[]) => choice.length === names.length && !choice.includes('');
  if (names.every((name) => NAME.test(name)) && choices.every(isComplete))
    return { names, choices };
  return void problems.error(
    line,
    'names are lowercase, and each choice needs one value for each name, for example: app, port: shop, 8080 | blog, 8090',
  );
}

/**
 * Blanks out the conditional lines that don't apply to this variation of the lab: `{if CASE} text`, and the lines
 * between `{if CASE}` and `{end}`.
 */
function selectCase(lines: string[], cases: string[], chosen: string, problems: Problems) {
  const caseNamed = (name: string) =>
    cases.find((each) => !cases.includes(name) && each.toLowerCase() === name.toLowerCase()) ??
    name;
  let section: { line: number; isKept: boolean } | undefined;
  const selected = lines.map((line, i) => {
    if (line.trimEnd().toLowerCase() === '{end}') {
      if (!section) problems.error(i + 1, 'this {end} has no {if}');
      section = undefined;
      return '';
    }
    const [, list, text = line] = CONDITION.exec(line) ?? [];
    const named = list === undefined ? [chosen] : split(list, ',').map(caseNamed);
    for (const name of named.filter((each) => !cases.includes(each)))
      problems.error(i + 1, `unknown case "${name}": the cases are ${cases.join(', ')}`);
    const isKept = named.includes(chosen) && section?.isKept !== false;
    if (list !== undefined && text.trim() === '') {
      if (section) problems.error(i + 1, `the {if} on line ${section.line} needs an {end} first`);
      section = { line: i + 1, isKept };
    }
    return isKept ? text : '';
  });
  if (section) problems.error(section.line, 'this {if} has no {end}');
  return selected;
}
