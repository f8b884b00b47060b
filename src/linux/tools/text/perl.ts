/**
 * `perl` for sed-style one-liners. Supports `-p`, `-n`, `-i` and `-0777` with statements that substitute,
 * transliterate, select and print lines, and `-e` scripts that only print. Any other Perl program is
 * explicitly rejected.
 */
import { LinearRegExp } from '../../../lib/base/index.ts';
import { sys, type Sys } from '../../kernel/index.ts';
import { bytesOf, readBytes } from '../../shell/index.ts';
import { eachRun } from './lines.ts';
import type { Context, Tool } from '../tool.ts';
import { printingTo, replaceFile, sibling } from '../files/replace.ts';

const VERSION = `
This is perl 5, version 36, subversion 0 (v5.36.0) built for x86_64-linux-gnu-thread-multi
`;

interface Line {
  text: string;
  readonly number: number;
}
/**
 * A compiled statement. Returning 'next' skips to the next input line; undefined continues with the next
 * statement.
 */
type Step = (line: Line, print: (text: string) => void) => 'next' | undefined;

interface Options {
  readonly code: string[];
  readonly files: string[];
  loops: boolean;
  prints: boolean;
  chomps: boolean;
  /** Backup suffix for `-i`; '' means no backup. */
  suffix: string | undefined;
  isWhole: boolean;
}

function* readOptions(tool: Context): Sys<Options> {
  const found: Options = {
    code: [],
    files: [],
    loops: false,
    prints: false,
    chomps: false,
    suffix: undefined,
    isWhole: false,
  };
  const args = [...tool.args];
  for (let arg = args.shift(); arg !== undefined; arg = args.shift()) {
    if (arg === '--') break;
    if (!arg.startsWith('-') || arg === '-') {
      found.files.push(arg);
      continue;
    }
    for (let letters = arg.slice(1); letters !== '';) {
      const letter = letters[0]!;
      letters = letters.slice(1);
      if (letter === 'e' || letter === 'E') {
        found.code.push(letters || (args.shift() ?? ''));
        letters = '';
      } else if (letter === 'i') {
        found.suffix = letters;
        letters = '';
      } else if (letter === '0') {
        found.isWhole = letters.startsWith('777');
        letters = letters.replace(/^\d+/, '');
      } else if (letter === 'p' || letter === 'n') {
        found.loops = true;
        found.prints ||= letter === 'p';
      } else if (letter === 'l') found.chomps = true;
      else if (!/[wsCT]/.test(letter)) yield* tool.notSimulated(`-${letter}`);
    }
  }
  found.files.push(...args);
  return found;
}

const CLOSING: Readonly<Record<string, string>> = { '{': '}', '(': ')', '[': ']', '<': '>' };

/** Reads the text up to the closing delimiter; undefined if it is unterminated. */
function part(code: string, at: number, open: string): readonly [string, number] | undefined {
  const close = CLOSING[open] ?? open;
  let depth = 0;
  for (let i = at; i < code.length; i++) {
    if (code[i] === '\\') i++;
    else if (code[i] === close && depth-- === 0) return [code.slice(at, i), i + 1];
    else if (code[i] === open && open !== close) depth++;
  }
  return undefined;
}

/** Reads the two delimited parts after `s`, `y` or `tr`, and what follows them. */
function twoParts(code: string, at: number) {
  const open = code[at]!;
  const first = part(code, at + 1, open);
  if (!first) return undefined;
  const begin =
    open in CLOSING ? code.indexOf(code.slice(first[1]).trimStart()[0]!, first[1]) : first[1] - 1;
  const second = part(code, begin + 1, code[begin]!);
  if (!second) return undefined;
  const flags = /^[a-z]*/.exec(code.slice(second[1]))![0];
  return { first: first[0], second: second[0], flags, end: second[1] + flags.length };
}

const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  '0': '\0',
  e: '\x1b',
};

/** Interpolates a double-quoted string, applying the case conversions `\U`, `\L`, `\u` and `\l` up to `\E`. */
function filled(text: string, groups: readonly (string | undefined)[], line: Line): string {
  let mode = '';
  let once = '';
  let out = '';
  for (const [i, piece] of text.split(/\\([ULulE])/).entries()) {
    if (i % 2 === 1) {
      if (/[ul]/.test(piece)) once = piece;
      else mode = piece;
      continue;
    }
    let own = plainly(piece, groups, line);
    if (mode === 'U') own = own.toUpperCase();
    if (mode === 'L') own = own.toLowerCase();
    if (own === '') continue;
    const first =
      once === 'u' ? own[0]!.toUpperCase() : once === 'l' ? own[0]!.toLowerCase() : own[0]!;
    out += first + own.slice(1);
    once = '';
  }
  return out;
}

/** Expands escapes, the current line and the capture groups of the last match. */
function plainly(text: string, groups: readonly (string | undefined)[], line: Line): string {
  return text.replace(/\\(.)|\$(\d|&|_|\.)|\$\{(\d)\}/gs, (_, letter, name, braced) => {
    if (letter !== undefined)
      return /\d/.test(letter) && letter !== '0'
        ? (groups[Number(letter)] ?? '')
        : (ESCAPES[letter] ?? letter);
    const own = (name ?? braced) as string;
    if (own === '_') return line.text;
    if (own === '.') return String(line.number);
    return groups[own === '&' ? 0 : Number(own)] ?? '';
  });
}

const HAS_VARIABLES = /(?<!\\)[$@][A-Za-z{]/;

function pattern(source: string, flags: string): LinearRegExp | undefined {
  if (HAS_VARIABLES.test(source)) return undefined;
  const plain = source
    .replace(/\\([hR])/g, (_, letter) => (letter === 'h' ? String.raw`[ \t]` : String.raw`\r?\n`))
    .replace(/\\A/g, '^')
    .replace(/\\[zZ]$/, '$')
    // Unlike JavaScript's `$`, Perl's also matches before a trailing newline.
    .replace(/(?<!\\)\$$/, flags.includes('m') ? '$' : String.raw`(?=\n?$)`);
  const own = flags.includes('x') ? plain.replace(/(?<!\\)\s+|(?<!\\)#.*/g, '') : plain;
  try {
    return new LinearRegExp(own, flags.replace(/[^gims]/g, ''));
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

function letters(list: string): string[] {
  const plain = list.replace(/\\(.)/g, (_, letter: string) => ESCAPES[letter] ?? letter);
  return [
    ...plain.replace(/(.)-(.)/gs, (_, from: string, to: string) => {
      const first = from.charCodeAt(0);
      const last = to.charCodeAt(0);
      return Array.from({ length: Math.max(0, last - first + 1) }, (_own, i) =>
        String.fromCharCode(first + i),
      ).join('');
    }),
  ];
}

function translation(from: string, to: string, flags: string): Step {
  const given = letters(from);
  const wanted = letters(to);
  const deletes = flags.includes('d');
  const last = wanted.at(-1);
  return (line) => {
    line.text = [...line.text]
      .map((letter) => {
        const at = given.indexOf(letter);
        if (at < 0) return letter;
        return wanted[at] ?? (deletes ? '' : (last ?? letter));
      })
      .join('');
    return undefined;
  };
}

/** Compiles a statement modifier (`if ...` or `unless ...`) into a predicate on the current line. */
function condition(code: string): ((line: Line) => boolean) | undefined {
  const [, word = '', sign = '', rest = ''] =
    /^(if|unless)\s*\(?\s*(\$_\s*[=!]~\s*)?(.*?)\)?$/s.exec(code.trim()) ?? [];
  const isNot = (word === 'unless') !== sign.includes('!');
  const numbered = /^\$\.\s*(==|<=|>=|<|>)\s*(\d+)$/.exec(rest);
  if (numbered) {
    const [, how, value] = numbered;
    const tests: Readonly<Record<string, (n: number) => boolean>> = {
      '==': (n) => n === Number(value),
      '<=': (n) => n <= Number(value),
      '>=': (n) => n >= Number(value),
      '<': (n) => n < Number(value),
      '>': (n) => n > Number(value),
    };
    return (line) => tests[how!]!(line.number) !== isNot;
  }
  const at = rest.startsWith('m') ? 1 : 0;
  const found = rest[at] === '/' || at === 1 ? part(rest, at + 1, rest[at] ?? '') : undefined;
  const own = found && pattern(found[0], rest.slice(found[1]));
  return own && ((line) => own.test(line.text) !== isNot);
}

/**
 * Parses the first statement of the code and returns where the next one starts; undefined for unsupported
 * Perl.
 */
function statement(code: string): readonly [Step, number] | undefined {
  const [, word = ''] = /^(s|y|tr)(?=[^\w\s])/.exec(code) ?? [];
  if (word !== '') {
    const found = twoParts(code, word.length);
    if (!found || /e/.test(found.flags)) return undefined;
    const { first, second, flags, end } = found;
    if (word !== 's') return [translation(first, second, flags), end];
    const own = pattern(first, flags);
    if (!own || HAS_VARIABLES.test(second.replaceAll('$_', ''))) return undefined;
    const step: Step = (line) => {
      line.text = line.text.replace(own, (...match) => {
        const groups = match.slice(
          0,
          match.findIndex((value) => typeof value === 'number'),
        ) as string[];
        return filled(second, groups, line);
      });
      return undefined;
    };
    return [step, end];
  }
  const [whole, verb = '', text] =
    /^(print|next|chomp)\b\s*("(?:[^"\\]|\\.)*"|'[^']*'|\$_|\$\.|\d+)?/s.exec(code) ?? [];
  if (whole === undefined) return undefined;
  if (verb === 'next') return [() => 'next', whole.length];
  if (verb === 'chomp')
    return [(line) => void (line.text = line.text.replace(/\n$/, '')), whole.length];
  if (text !== undefined && HAS_VARIABLES.test(text.startsWith("'") ? '' : text)) return undefined;
  const step: Step = (line, print) => {
    if (text === undefined) print(line.text);
    else if (text.startsWith("'")) print(text.slice(1, -1));
    else print(filled(text.startsWith('"') ? text.slice(1, -1) : text, [], line));
    return undefined;
  };
  return [step, whole.length];
}

/** Compiles the statements of a Perl script. Returns undefined if any of them is unsupported. */
function compiled(source: string): Step[] | undefined {
  const steps: Step[] = [];
  for (let code = source.trim(); code !== '';) {
    const found = statement(code);
    if (!found) return undefined;
    const [step, end] = found;
    const rest = code.slice(end).trimStart();
    const [, behind = ''] =
      /^((?:if|unless)\b(?:[^;"'\\/]|\\.|\/(?:[^/\\]|\\.)*\/)*)/s.exec(rest) ?? [];
    const holds = behind === '' ? () => true : condition(behind);
    const next = rest.slice(behind.length).trimStart();
    if (!holds || (next !== '' && !next.startsWith(';'))) return undefined;
    steps.push((line, print) => (holds(line) ? step(line, print) : undefined));
    code = next.slice(1).trimStart();
  }
  return steps;
}

function* runPerl(tool: Context): Sys<number> {
  if (/^(-v|--version)$/.test(tool.args[0] ?? '')) {
    yield* tool.print(VERSION);
    return 0;
  }
  const options = yield* readOptions(tool);
  const { code, files, loops, chomps, suffix, isWhole } = options;
  if (code.length === 0) return yield* tool.notSimulated(`${files[0] ?? '-'}: full Perl programs`);
  const steps = compiled(code.join('\n'));
  if (!steps) return yield* tool.notSimulated(`${code.join(' ').slice(0, 60)}: full Perl programs`);
  let out = '';
  const print = (text: string) => void (out += chomps ? `${text}\n` : text);
  const pass = (line: Line) => {
    const isOver = steps.some((step) => step(line, print) === 'next');
    if (options.prints && (!isOver || loops)) print(line.text);
  };
  if (!loops) {
    pass({ text: '', number: 0 });
    yield* tool.print(bytesOf(out));
    return 0;
  }
  const state = { number: 0 };
  const take = function* (text: string): Sys<void> {
    for (const own of isWhole ? [text] : (text.match(/[^\n]*\n|[^\n]+$/g) ?? []))
      pass({ text: chomps ? own.replace(/\n$/, '') : own, number: ++state.number });
    yield* tool.print(bytesOf(out));
    out = '';
  };
  /** Returns false if the file can't be read. */
  const filter = function* (file: string): Sys<boolean> {
    if (!isWhole) {
      const error = yield* eachRun(tool, file, { states: [state] }, (run) => take(readBytes(run)));
      return !(yield* tool.inputFailed(file, error));
    }
    const text = yield* tool.inputText(file);
    if (text !== undefined) yield* take(text);
    return text !== undefined;
  };
  for (const file of files.length > 0 ? files : ['-']) {
    if (suffix === undefined || !(yield* sys.exists(file))) {
      yield* filter(file);
      continue;
    }
    const backup = suffix === '' ? undefined : file + suffix;
    const write = (fd: number) => printingTo(tool, fd, filter(file));
    const failure = yield* replaceFile(file, write, sibling(file, 'XX'), backup);
    if (failure?.step === 'rename') {
      const cause = `failed to rename work file '${failure.temporary}' to '${file}': ${failure.reason}`;
      yield* sys.write(
        2,
        `Cannot complete in-place edit of ${file}: ${cause}, <> line ${state.number}.\n`,
      );
      return 16;
    }
    if (failure?.step === 'write') {
      yield* sys.write(2, `-p destination: ${failure.reason}\n`);
      return 28;
    }
    if (failure) yield* sys.write(2, `Cannot make temp name: ${failure.reason}.\n`);
  }
  return tool.status;
}

export const perl: Tool = { name: 'perl', run: runPerl };
