/**
 * The file format of transcript tests (syntax.ts): actions on simulated nodes, each with its
 * output below it. Parsing and writing are inverses, so a file can be updated in place.
 */
import { parseContainerStart } from '../../api/index.ts';
import { versionNamed } from '../../api/versions/index.ts';
import type { SnapshotOptions } from '../../host/node/snapshots.ts';
import { parseScript, problemText, type Action } from '../../sim/script/index.ts';

/** The lines that only a transcript has. */
type Directive =
  | { readonly kind: 'file'; readonly node: string; readonly path: string; readonly mode: number }
  | { readonly kind: 'copy'; readonly node: string; readonly path: string; readonly from: string }
  | { readonly kind: 'expect-fault' };

export interface Step {
  /** The step's line number, starting at 1. */
  readonly line: number;
  /** The line as it was written, with its continuation lines. */
  readonly source: string;
  readonly action: Action | Directive;
  /**
   * The lines below a transcript step, without their two-space indent: the expected output, or the contents
   * of a file.
   */
  readonly below: readonly string[];
}

export interface Settings extends SnapshotOptions {
  readonly nodes: number;
  readonly seed: number;
  readonly columns: number;
  readonly rows: number;
  readonly hub: 'real' | 'stand-in';
  /** The Docker version. */
  readonly engineVersion: string;
  /** The time that an engine takes to start a container, if not the default. */
  readonly containerStartUs?: number;
  /** Virtual seconds before a command that is still running gets ^C. */
  readonly limit: number;
}

/** One part of a transcript: a step, or a line that is kept verbatim (a comment, a blank line or front matter). */
export type Part = Step | string;

export interface TranscriptTest {
  readonly settings: Partial<Settings>;
  /** Whether the gate leaves it out. */
  readonly isSlow: boolean;
  readonly parts: readonly Part[];
}

export class TranscriptError extends Error {
  override readonly name = 'TranscriptError';
  constructor(line: number, what: string) {
    super(`line ${line}: ${what}`);
  }
}

const INDENT = '  ';
const SLOW = 'slow: true';

function directive(line: string): Directive | undefined {
  if (line === 'expect fault') return { kind: 'expect-fault' };
  const [word, node, path, more] = line.split(/\s+/);
  if (node === undefined || !path?.startsWith('/')) return undefined;
  if (word === 'file') return { kind: 'file', node, path, mode: parseInt(more ?? '644', 8) };
  if (word === 'copy' && more !== undefined) return { kind: 'copy', node, path, from: more };
  return undefined;
}

/** The parser for each setting; returns undefined for an invalid value. */
const SETTINGS: Readonly<Record<string, (value: string) => Partial<Settings> | undefined>> = {
  nodes: (value) => (/^[1-9]\d?$/.test(value) ? { nodes: Number(value) } : undefined),
  seed: (value) => (/^\d{1,9}$/.test(value) ? { seed: Number(value) } : undefined),
  limit: (value) => (/^\d{1,6}$/.test(value) ? { limit: Number(value) } : undefined),
  hub: (value) => (value === 'real' || value === 'stand-in' ? { hub: value } : undefined),
  'engine-version': (value) => {
    const engineVersion = versionNamed(value);
    return engineVersion === undefined ? undefined : { engineVersion };
  },
  'container-start': (value) => {
    const containerStartUs = parseContainerStart(value);
    return containerStartUs === undefined ? undefined : { containerStartUs };
  },
  repo: (value) => ({ repo: value.split(/ +/) }),
  image: (value) => ({ image: value.split(/ +/) }),
  size: (value) => {
    const [, columns, rows] = /^(\d{1,3})x(\d{1,3})$/.exec(value) ?? [];
    return rows === undefined ? undefined : { columns: Number(columns), rows: Number(rows) };
  },
};

/** Parses one setting from the front matter or the command line. */
export function settingOf(name: string, value: string): Partial<Settings> | undefined {
  return Object.hasOwn(SETTINGS, name) ? SETTINGS[name]!(value) : undefined;
}

export const SETTING_NAMES: readonly string[] = Object.keys(SETTINGS);

/** Parses the front matter: the settings between two `---` lines at the top of a transcript. */
function frontMatter(lines: readonly string[]): { settings: Partial<Settings>; end: number } {
  if (lines[0] !== '---') return { settings: {}, end: 0 };
  const end = lines.indexOf('---', 1);
  if (end < 0) throw new TranscriptError(1, 'the front matter has no closing ---');
  let settings: Partial<Settings> = {};
  lines.slice(1, end).forEach((line, i) => {
    if (line.trimEnd() === SLOW) return;
    const [, name, value] = /^([\w-]+): *(.*?) *$/.exec(line) ?? [];
    const setting = name === undefined ? undefined : settingOf(name, value!);
    if (!setting) throw new TranscriptError(i + 2, `invalid setting: ${line}`);
    settings = { ...settings, ...setting };
  });
  return { settings, end: end + 1 };
}

/** Parses a transcript; throws `TranscriptError` at the first invalid line. */
export function readTranscript(text: string): TranscriptTest {
  const lines = text.replace(/\r\n/g, '\n').replace(/\n$/, '').split('\n');
  const { settings, end } = frontMatter(lines);
  const parts: Part[] = lines.slice(0, end);
  const dialect = { directive, hasOwnConditions: true, shells: [] };
  let at = end;
  while (at < lines.length) {
    const source = lines[at++]!;
    if (source.trim() === '' || source.startsWith('#')) {
      parts.push(source);
      continue;
    }
    const line = at;
    while (lines[at]?.startsWith('>')) at++;
    const own = lines.slice(line - 1, at);
    if (/^\s/.test(source)) throw new TranscriptError(line, `invalid step: ${source}`);
    const action = parseScript(own, dialect).at(-1)!.value;
    if (action.kind === 'invalid') throw new TranscriptError(line, problemText(action.problem));
    const below: string[] = [];
    while (at < lines.length && (lines[at]!.startsWith(INDENT) || lines[at]!.trim() === '')) {
      below.push(lines[at++]!.slice(INDENT.length));
    }
    // Trailing blank lines separate this step from the next.
    while (below.length > 0 && lines[at - 1]!.trim() === '') {
      below.pop();
      at--;
    }
    parts.push({ line, source: own.join('\n'), action, below });
  }
  return { settings, isSlow: lines.slice(0, end).some((line) => line.trimEnd() === SLOW), parts };
}

/** Formats a step as text; blank lines are not indented. */
export function writeStep({ source }: Pick<Step, 'source'>, below: readonly string[]): string {
  return [source, ...below.map((line) => (line === '' ? '' : INDENT + line))].join('\n');
}
