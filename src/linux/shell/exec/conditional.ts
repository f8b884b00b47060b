/** bash's `[[ ... ]]` and the tests it shares with `test`. Models bash `test.c`. */
import { RegexFault } from '../posix-regex-fault.ts';
import { compileRegex } from '../posix-regex.ts'; // deferred
import { EndlessMatch, wordTable } from '../../../lib/base/index.ts';
import { sys, SysError, type FileStat, type Sys } from '../../kernel/index.ts';
import type { CondExpr, Word } from '../syntax/index.ts';
import { arithmeticText, expandPattern, expandText } from './expand.ts';
import { textOf } from '../raw-bytes.ts';
import { unitsOf } from './locale.ts';
import { escapeRegExp, matches } from './pattern.ts';
import type { OptionName, Shell } from './shell.ts';
import { trace } from './tracing.ts';

export function* evaluateCondition(sh: Shell, expr: CondExpr): Sys<boolean> {
  switch (expr.c) {
    case 'not':
      return !(yield* evaluateCondition(sh, expr.inner));
    case 'group':
      return yield* evaluateCondition(sh, expr.inner);
    case 'and':
    case 'or': {
      const decides = expr.c === 'or';
      for (const item of expr.items)
        if ((yield* evaluateCondition(sh, item)) === decides) return decides;
      return !decides;
    }
    case 'unary': {
      const value = yield* expandText(sh, expr.arg);
      if (sh.has('xtrace')) yield* trace(sh, `[[ ${expr.op} ${value || "''"} ]]`);
      return yield* testUnary(sh, expr.op, value);
    }
    case 'binary':
      return yield* evaluateBinary(sh, expr.op, expr.left, expr.right);
  }
}

function* evaluateBinary(sh: Shell, op: string, left: Word, right: Word): Sys<boolean> {
  const value = yield* expandText(sh, left);
  const traced = function* (shown: string): Sys<void> {
    if (sh.has('xtrace')) yield* trace(sh, `[[ ${value || "''"} ${op} ${shown || "''"} ]]`);
  };
  if (op === '=' || op === '==' || op === '!=') {
    const pattern = yield* expandPattern(sh, right);
    yield* traced(pattern);
    const fits = matches(
      unitsOf(sh, pattern),
      unitsOf(sh, value),
      true,
      sh.shopt.has('nocasematch'),
    );
    return fits === (op !== '!=');
  }
  if (op === '=~') {
    const source = yield* regexSource(sh, right);
    yield* traced(source);
    return matchRegex(sh, value, source);
  }
  const other = yield* expandText(sh, right);
  yield* traced(other);
  if (/^-(eq|ne|lt|le|gt|ge)$/.test(op)) {
    const a = yield* arithmeticText(sh, value, '[[');
    const b = yield* arithmeticText(sh, other, '[[');
    return compareNumbers(op, a, b);
  }
  return yield* testFilesOrText(op, value, other);
}

/** Quoted parts of a regular expression match literally. */
function* regexSource(sh: Shell, word: Word): Sys<string> {
  let source = '';
  for (const part of word.parts) {
    if (part.t === 'lit') source += part.s;
    else if (part.t === 'quoted') source += escapeRegExp(part.s);
    else {
      const text = yield* expandText(sh, { parts: [part], text: '' });
      source += part.t === 'dq' ? escapeRegExp(text) : text;
    }
  }
  return source;
}

/** The error for a regular expression that is invalid or would take too long to match. The exit status is 2. */
export class ConditionFault extends Error {}

function matchRegex(sh: Shell, value: string, source: string): boolean {
  const anyCase = sh.shopt.has('nocasematch');
  const found = bashMatch(unitsOf(sh, value), unitsOf(sh, source), anyCase);
  const array = new Map<number, string>();
  found?.forEach((text, i) => array.set(i, textOf(text ?? '')));
  sh.vars.replace('BASH_REMATCH', { array });
  return found !== null;
}

export function bashMatch(text: string, source: string, anyCase = false): RegExpExecArray | null {
  try {
    return compileRegex(source, 'bash', anyCase ? 'i' : '').exec(text);
  } catch (error) {
    if (error instanceof RegexFault || error instanceof EndlessMatch) throw new ConditionFault();
    throw error;
  }
}

export function compareNumbers(op: string, a: bigint, b: bigint): boolean {
  switch (op) {
    case '-eq':
      return a === b;
    case '-ne':
      return a !== b;
    case '-lt':
      return a < b;
    case '-le':
      return a <= b;
    case '-gt':
      return a > b;
    default:
      return a >= b;
  }
}

function* statOf(path: string, follow = true): Sys<FileStat | undefined> {
  const result = yield* sys.attempt(follow ? sys.stat(path) : sys.lstat(path));
  return result instanceof SysError ? undefined : result;
}

/**
 * Evaluates a binary file or string test. With `both` (dash, ash), -nt and -ot are false unless both files
 * exist.
 */
export function* testFilesOrText(
  op: string,
  left: string,
  right: string,
  both = false,
): Sys<boolean> {
  switch (op) {
    case '<':
      return left < right;
    case '>':
      return left > right;
    case '-nt':
    case '-ot': {
      const a = yield* statOf(left);
      const b = yield* statOf(right);
      if (both && (!a || !b)) return false;
      if (op === '-nt') return a !== undefined && (b === undefined || a.mtimeUs > b.mtimeUs);
      return b !== undefined && (a === undefined || a.mtimeUs < b.mtimeUs);
    }
    default: {
      const a = yield* statOf(left);
      const b = yield* statOf(right);
      return a !== undefined && b !== undefined && a.dev === b.dev && a.ino === b.ino;
    }
  }
}

function* canAccess(
  path: string,
  want: { read?: boolean; write?: boolean; execute?: boolean },
): Sys<boolean> {
  const error = yield* sys.attempt(sys.access(path, want));
  return !(error instanceof SysError);
}

const TYPES: Readonly<Record<string, string>> = wordTable({
  b: 'block',
  c: 'char',
  d: 'dir',
  f: 'file',
  p: 'fifo',
  S: 'socket',
});

/**
 * Evaluates a unary file or string test, such as `-f` or `-z`. `sh` is undefined when the caller is the
 * standalone `test` program.
 */
export function* testUnary(sh: Shell | undefined, op: string, arg: string): Sys<boolean> {
  const letter = op[1]!;
  switch (letter) {
    case 'n':
      return arg !== '';
    case 'z':
      return arg === '';
    case 't':
      const result = yield* sys.attempt(sys.isatty(Number(arg)));
      return result instanceof SysError ? false : result;
    case 'v':
      return sh !== undefined && isVariableSet(sh, arg);
    case 'R':
      return sh?.vars.raw(arg)?.nameref === true;
    case 'o':
      return sh?.has(arg as OptionName) ?? false;
    case 'r':
      return yield* canAccess(arg, { read: true });
    case 'w':
      return yield* canAccess(arg, { write: true });
    case 'x':
      return yield* canAccess(arg, { execute: true });
    case 'h':
    case 'L':
      return (yield* statOf(arg, false))?.type === 'symlink';
    default:
      return yield* testStat(letter, arg);
  }
}

function* testStat(letter: string, path: string): Sys<boolean> {
  const stat = yield* statOf(path);
  if (!stat) return false;
  const type = TYPES[letter];
  if (type !== undefined) return stat.type === type;
  switch (letter) {
    case 'a':
    case 'e':
      return true;
    case 's':
      return stat.size > 0;
    case 'g':
      return (stat.mode & 0o2000) !== 0;
    case 'u':
      return (stat.mode & 0o4000) !== 0;
    case 'k':
      return (stat.mode & 0o1000) !== 0;
    case 'N':
      return stat.mtimeUs > stat.atimeUs;
    case 'O':
      return stat.uid === (yield* sys.getuid()).uid;
    default:
      return stat.gid === (yield* sys.getuid()).gid;
  }
}

function isVariableSet(sh: Shell, name: string): boolean {
  const element = /^(\w+)\[(.*)\]$/.exec(name);
  if (!element) {
    return (
      sh.vars.get(name) !== undefined ||
      (/^[1-9]$/.test(name) && sh.positional.length >= Number(name))
    );
  }
  const variable = sh.vars.lookup(element[1]!);
  if (variable?.assoc) return variable.assoc.has(element[2]!);
  return variable?.array?.has(Number(element[2])) ?? false;
}
