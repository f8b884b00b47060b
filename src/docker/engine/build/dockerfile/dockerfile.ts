/**
 * Dockerfile parser, from bytes to instruction lines (buildkit `frontend/dockerfile/parser`): directives,
 * comments, continuation lines, flags, heredocs, and the words of each instruction.
 */
import { decodeUtf8 } from '../../../../lib/base/index.ts';
import { BuildFailure, placeFailure, type LineRange } from './failure.ts';
import { readHeredocs, withoutReturn, type Heredoc } from './heredocs.ts';
import { goQuote, isSpace, trimLeft, trimSpace } from '../../../../lib/go-compat/index.ts';
import { NEWEST, has, type Dialect, type Language } from './dialect.ts';
import { splitWords } from './split-words.ts';

/** One parsed instruction, like BuildKit's `parser.Node`. */
export interface Line {
  /** The instruction keyword in lowercase. */
  readonly command: string;
  readonly flags: readonly string[];
  readonly args: readonly string[];
  /** True if the arguments were written as a JSON array. */
  readonly json: boolean;
  /** The source text, with continuation lines joined. */
  readonly original: string;
  readonly startLine: number;
  readonly endLine: number;
  readonly language: Language;
  /** The comments directly above the instruction, without their comment markers. */
  readonly comments?: readonly string[];
  readonly heredocs?: readonly Heredoc[];
}

const takesHeredocs = ({ command, args }: Pick<Line, 'command' | 'args'>) =>
  ['run', 'copy', 'add'].includes(command === 'onbuild' ? (args[0] ?? '') : command);

export interface ParsedDockerfile {
  readonly lines: readonly Line[];
  readonly dialect: Dialect;
  readonly warnings: readonly string[];
  /** The last line number of each instruction that contains an empty continuation line. */
  readonly emptyContinuations: readonly number[];
}

/** The maximum length of a line, from Go's `bufio.MaxScanTokenSize`. */
const LINE_BYTES_MAX = 65_536;

/** `escape` and `syntax` are directives. The first line that is neither ends the directive section. */
const DIRECTIVE = /^#\s*([a-zA-Z][a-zA-Z0-9]*)\s*=\s*(.+?)\s*$/;
const WHITESPACE = /[\t\v\f\r ]+/;

interface Directives {
  escape: string;
  readonly seen: Set<string>;
  /** Whether `# check=` is recognized as a parser directive, like `# syntax=` and `# escape=`. */
  readonly knowsCheck: boolean;
  /** True while every line so far has been a parser directive, so that another directive is still allowed. */
  looking: boolean;
}

/** Parses a Dockerfile, like BuildKit's `parser.Parse`. Throws errors that reject the Dockerfile as a whole. */
export function parseDockerfile(text: string, language = NEWEST): ParsedDockerfile {
  const directives: Directives = {
    escape: '\\',
    seen: new Set(),
    knowsCheck: has(language, 'check directive'),
    looking: true,
  };
  const { raw, tooLong } = splitLines(text);
  const lines: Line[] = [];
  const warnings: string[] = [];
  const emptyContinuations: number[] = [];
  let comments: string[] = [];
  let at = 0;
  while (at < raw.length) {
    const startLine = at + 1;
    comments = withComment(comments, raw[at]!);
    const first = processLine(directives, trimLeft(withoutReturn(raw[at++]!)));
    let { line, ended } = trimContinuation(first, directives.escape);
    if (ended && line === '') continue;
    let hasEmpty = false;
    while (!ended && at < raw.length) {
      const source = withoutReturn(raw[at++]!);
      const next = processLine(directives, source);
      if (isComment(source)) continue;
      if (trimComment(trimLeft(next)) === '') {
        hasEmpty = true;
        continue;
      }
      const more = trimContinuation(next, directives.escape);
      line += more.line;
      ended = more.ended;
    }
    if (hasEmpty) {
      warnings.push(`[WARNING]: Empty continuation line found in:\n    ${line}`);
      emptyContinuations.push(at);
    }
    const place = [startLine, at] as const;
    const parsed = placeFailure(place, () => parseLine(line, place, directives.escape));
    const above = { language, ...(comments.length > 0 && { comments }) };
    comments = [];
    if (!has(language, 'heredocs') || !takesHeredocs(parsed)) lines.push({ ...parsed, ...above });
    else {
      const read = placeFailure(place, () => readHeredocs({ ...parsed, language }, raw, place[1]));
      at = read.end;
      lines.push({ ...parsed, ...above, endLine: at, heredocs: read.heredocs });
    }
  }
  if (warnings.length > 0)
    warnings.push('[WARNING]: Empty continuation lines will become errors in a future release.');
  if (tooLong && lines.length > 0)
    throw new BuildFailure('dockerfile line greater than max allowed size of 65535');
  if (lines.length === 0) throw new BuildFailure('file with no instructions');
  return {
    lines,
    dialect: { ...language, escape: directives.escape },
    warnings,
    emptyContinuations,
  };
}

/** Splits text into lines, and stops at one that is too long. Carriage returns stay, for heredocs. */
function splitLines(text: string): { raw: string[]; tooLong: boolean } {
  const parts = text.replace(/^\ufeff/, '').split('\n');
  if (parts.at(-1) === '') parts.pop();
  const long = parts.findIndex((part) => part.length >= LINE_BYTES_MAX);
  return { raw: long < 0 ? parts : parts.slice(0, long), tooLong: long >= 0 };
}

/** Adds a comment line to the comments collected so far. An empty comment line discards those comments. */
function withComment(comments: string[], line: string): string[] {
  if (!isComment(line)) return comments;
  const text = trimSpace(trimLeft(line).slice(1));
  return text === '' ? [] : [...comments, text];
}

function isComment(line: string): boolean {
  return trimLeft(line).startsWith('#');
}

function trimComment(line: string): string {
  return line.startsWith('#') ? '' : line;
}

function processLine(directives: Directives, line: string): string {
  directive(directives, line);
  return trimComment(line);
}

function directive(directives: Directives, line: string): void {
  if (!directives.looking) return;
  const [, given = '', value] = DIRECTIVE.exec(line) ?? [];
  const name = given.toLowerCase();
  if (name !== 'escape' && name !== 'syntax' && !(name === 'check' && directives.knowsCheck)) {
    directives.looking = false;
    return;
  }
  if (directives.seen.has(name))
    throw new BuildFailure(`only one ${name} parser directive can be used`);
  directives.seen.add(name);
  if (name !== 'escape') return;
  if (value !== '\\' && value !== '`')
    throw new BuildFailure(`invalid escape token '${value}' does not match \` or \\`);
  directives.escape = value;
}

function trimContinuation(line: string, escape: string): { line: string; ended: boolean } {
  const end = line.replace(/[ \t]+$/, '');
  // A doubled escape character is a literal one.
  const doubled = end.endsWith(escape + escape);
  if (!end.endsWith(escape) || doubled) return { line, ended: true };
  return { line: end.slice(0, -1), ended: false };
}

// --- one instruction

/** Parses one line into its instruction, flags and arguments, like BuildKit's `newNodeFromLine`. */
function parseLine(
  line: string,
  [startLine, endLine]: LineRange,
  escape: string,
): Omit<Line, 'language'> {
  const text = trimSpace(line);
  const space = WHITESPACE.exec(text);
  const command = (space ? text.slice(0, space.index) : text).toLowerCase();
  let rest = space ? text.slice(space.index + space[0].length) : '';
  let flags: string[] = [];
  if (space) ({ rest, flags } = takeFlags(rest));
  rest = trimSpace(rest);
  const { args, json } = parseArguments(command, rest, escape);
  return { command, flags, args, json, original: line, startLine, endLine };
}

interface Arguments {
  readonly args: readonly string[];
  readonly json: boolean;
}

function plain(args: readonly string[]): Arguments {
  return { args, json: false };
}

function parseArguments(command: string, rest: string, escape: string): Arguments {
  switch (command) {
    case 'add':
    case 'copy':
    case 'volume':
      return parseJson(rest) ?? plain(fields(rest));
    case 'cmd':
    case 'entrypoint':
    case 'run':
    case 'shell':
      return parseMaybeJson(rest);
    case 'env':
    case 'label':
      return plain(parsePairs(rest, command.toUpperCase(), escape));
    case 'arg':
      return plain(splitWords(rest, escape));
    case 'expose':
    case 'from':
      return plain(fields(rest));
    case 'healthcheck':
      return parseHealth(rest);
    case 'maintainer':
    case 'stopsignal':
    case 'user':
    case 'workdir':
      return plain(rest === '' ? [] : [rest]);
    case 'onbuild': {
      if (rest === '') return plain([]);
      // Chained ONBUILD is rejected later, so there is no need to parse the chain, however long.
      if (/^onbuild(\s|$)/i.test(rest)) return plain(['onbuild']);
      const inner = parseLine(rest, [0, 0], escape);
      return plain([inner.command, ...inner.args]);
    }
    default:
      return plain([]);
  }
}

function fields(rest: string): string[] {
  return rest === '' ? [] : rest.split(new RegExp(WHITESPACE, 'g'));
}

function parseMaybeJson(rest: string): Arguments {
  if (rest === '') return plain([]);
  return parseJson(rest) ?? plain([rest]);
}

/** Parses a JSON array of strings at the start of the text; undefined if there is none. */
function parseJson(rest: string): Arguments | undefined {
  const text = trimLeft(rest);
  if (!text.startsWith('[')) return undefined;
  const end = endOfJsonArray(text);
  if (end < 0) return undefined;
  let value: unknown;
  try {
    value = JSON.parse(text.slice(0, end));
  } catch {
    return undefined;
  }
  const words = value as unknown[];
  if (!words.every((word) => typeof word === 'string'))
    throw new BuildFailure(
      'when using JSON array syntax, arrays must be comprised of strings only',
    );
  return { args: words as string[], json: true };
}

/**
 * Returns the index just past the end of the JSON array that starts the text, or -1 if the array is never
 * closed.
 */
function endOfJsonArray(text: string): number {
  let depth = 0;
  let quoted = false;
  for (let i = 0; i < text.length; i++) {
    const ch = text[i]!;
    if (quoted) {
      if (ch === '\\') i++;
      else if (ch === '"') quoted = false;
    } else if (ch === '"') quoted = true;
    else if (ch === '[' || ch === '{') depth++;
    else if ((ch === ']' || ch === '}') && --depth === 0) return i + 1;
  }
  return -1;
}

function parseHealth(rest: string): Arguments {
  let sep = 0;
  while (sep < rest.length && !isSpace(rest[sep]!)) sep++;
  if (sep === 0) return plain([]);
  const { args, json } = parseMaybeJson(trimLeft(rest.slice(sep)));
  return { args: [rest.slice(0, sep), ...args], json };
}

/** Returns alternating names and values, like BuildKit's `parseNameVal`. */
function parsePairs(rest: string, key: string, escape: string): string[] {
  const words = splitWords(rest, escape);
  if (words.length === 0) return [];
  if (!words[0]!.includes('=')) {
    const space = WHITESPACE.exec(rest);
    if (!space) throw new BuildFailure(`${key} must have two arguments`);
    return [rest.slice(0, space.index), rest.slice(space.index + space[0].length)];
  }
  const out: string[] = [];
  for (const word of words) {
    const mark = word.indexOf('=');
    if (mark < 0) {
      const form = 'Must be of the form: name=value';
      throw new BuildFailure(`Syntax error - can't find = in ${goQuote(word)}. ${form}`);
    }
    out.push(word.slice(0, mark), word.slice(mark + 1));
  }
  return out;
}

/** Separates the words that begin with `--` from the remaining text, like BuildKit's `extractBuilderFlags`. */
function takeFlags(text: string): { rest: string; flags: string[] } {
  const flags: string[] = [];
  let at = 0;
  for (;;) {
    while (at < text.length && isSpace(text[at]!)) at++;
    if (at === text.length) return { rest: '', flags };
    if (!text.startsWith('--', at)) return { rest: text.slice(at), flags };
    const { word, quoted, end } = takeFlag(text, at);
    at = end;
    if (word === '--') return { rest: text.slice(at), flags };
    if (quoted || word !== '') flags.push(word);
  }
}

function takeFlag(text: string, from: number): { word: string; quoted: boolean; end: number } {
  let word = '';
  let quote = '';
  let quoted = false;
  let at = from;
  for (; at < text.length; at++) {
    const ch = text[at]!;
    if (quote === '' && isSpace(ch)) break;
    if (ch === '\\') word += text[++at] ?? '';
    else if (ch === quote) quote = '';
    else if (quote === '' && (ch === '"' || ch === "'")) {
      quote = ch;
      quoted = true;
    } else word += ch;
  }
  return { word, quoted, end: Math.min(at, text.length) };
}

/** Parses a Dockerfile and rejects an empty one, like moby's `readAndParseDockerfile`. */
export function readDockerfile(
  name: string,
  data: Uint8Array,
  language: Language,
): ParsedDockerfile {
  if (data.length === 0)
    throw new BuildFailure(`the Dockerfile (${name}) cannot be empty`, undefined, 400);
  try {
    return parseDockerfile(decodeUtf8(data), language);
  } catch (error) {
    if (!(error instanceof BuildFailure)) throw error;
    throw new BuildFailure(`failed to parse ${name}: ${error.message}`, undefined, 400);
  }
}
