/**
 * Word expansion: tilde, parameters, commands, arithmetic, field splitting, pathnames, quote removal.
 * Models POSIX.1 2.6, bash `subst.c` and ash `expand.c`.
 */
import { checkedLength, checkedElementCount } from '../memory.ts';
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import {
  isAssign,
  type Assign,
  type ParamPart,
  type Word,
  type WordPart,
} from '../syntax/index.ts';
import { readBytes } from '../raw-bytes.ts';
import { ArithmeticFault, evaluate, UnboundInArithmetic } from './arithmetic.ts';
import { expandBraces } from './braces.ts';
import { Fields, type Field } from './fields.ts';
import { glob } from './glob.ts';
import { countsBytes, unitsOf } from './locale.ts';
import { abandonLine, mournProcess } from './jobs.ts';
import { expandParameter, isListParameter } from './parameter.ts';
import { matches } from './pattern.ts';
import { passwdRows } from './read-files.ts';
import { oweFor } from './rounds.ts';
import type { Shell } from './shell.ts';
import { spawnSubshell } from './spawning.ts';
import { statusOf, takeSignals, waitResult } from './waiting.ts';

/** Options that control how a word is expanded: field splitting, quoting and tilde expansion. */
export interface Mode {
  /** Split unquoted results at IFS. */
  readonly split: boolean;
  /** True if the text being expanded is inside double quotes. */
  readonly quoted: boolean;
  readonly tilde: 'word' | 'assign' | 'none';
  /** True if literal text is split into fields too, as in the operand of an unquoted `${x:-a b}`. */
  readonly splitLiterals?: boolean;
}

const WORD: Mode = { split: true, quoted: false, tilde: 'word' };
const ASSIGN: Mode = { split: false, quoted: false, tilde: 'assign' };
const PLAIN: Mode = { split: false, quoted: false, tilde: 'word' };
const QUOTED: Mode = { split: false, quoted: true, tilde: 'none' };

export function ifsOf(sh: Shell): string {
  return unitsOf(sh, sh.vars.get('IFS') ?? ' \t\n');
}

/** Applies all expansions, including globs, to a command's words. */
export function* expandWords(sh: Shell, words: readonly (Word | Assign)[]): Sys<string[]> {
  const out: string[] = [];
  oweFor(sh, words, 0.5);
  for (const word of words) {
    if (isAssign(word)) {
      // Leave an argument such as `x=(1 2)` unexpanded: `declare` and similar builtins expand it themselves.
      out.push(word.text);
      continue;
    }
    const list = sh.isBash && sh.has('braceexpand') ? expandBraces(word) : [word];
    for (const one of list)
      for (const text of yield* expandFields(sh, one)) checkedElementCount(out.push(text));
  }
  return out;
}

/** The speed of word expansion, in bytes per microsecond. Real shells make several passes over the text. */
const EXPANDED_PER_US = 200;

function finished(sh: Shell, fields: Fields): Field[] {
  const done = fields.finish();
  for (const { text } of done) sh.owedUs += Math.floor(text.length / EXPANDED_PER_US);
  return done;
}

function* expandFields(sh: Shell, word: Word): Sys<string[]> {
  const only = word.parts[0];
  if (word.parts.length === 1 && only?.t === 'lit' && !/[~*?[\\(]/.test(only.s)) return [only.s];
  const fields = new Fields();
  yield* expandParts(sh, word.parts, fields, WORD);
  const out: string[] = [];
  for (const field of finished(sh, fields)) {
    for (const text of yield* expandPath(sh, field)) out.push(text);
  }
  return out;
}

function* expandPath(sh: Shell, field: Field): Sys<string[]> {
  if (!field.magic || sh.has('noglob')) return [field.text];
  const extended = sh.shopt.has('extglob');
  const ignore = sh.isBash ? sh.vars.get('GLOBIGNORE') : undefined;
  let found = yield* glob(dialectPattern(sh, field.pattern), {
    extended,
    dotGlob: sh.shopt.has('dotglob') || (sh.isBash && !!ignore),
    globStar: sh.shopt.has('globstar'),
    ignoreCase: sh.shopt.has('nocaseglob'),
    dotEntries: !sh.isBash,
    countsBytes: countsBytes(sh),
  });
  if (ignore) {
    const patterns = ignore.split(':');
    found = found.filter((path) => !patterns.some((p) => matches(p, path, extended)));
  }
  if (found.length > 0) return found;
  if (sh.shopt.has('failglob')) {
    yield* sh.complain(`no match: ${field.text}`, undefined);
    throw sh.fatal(1);
  }
  return sh.shopt.has('nullglob') ? [] : [field.text];
}

/**
 * Expands to one string, without splitting or globs: for assignments, redirections and the subject of `case`.
 */
export function* expandText(sh: Shell, word: Word, assign = false): Sys<string> {
  const only = word.parts[0];
  if (word.parts.length === 0) return '';
  if (
    word.parts.length === 1 &&
    only &&
    ((only.t === 'quoted' && only.narrow === undefined) ||
      (only.t === 'lit' && !only.s.includes('~')))
  ) {
    return only.s;
  }
  const fields = new Fields();
  yield* expandParts(sh, word.parts, fields, assign ? ASSIGN : PLAIN);
  return finished(sh, fields)
    .map((f) => f.text)
    .join(' ');
}

/** Expands a word into a glob pattern in which quoted characters are escaped. */
export function* expandPattern(sh: Shell, word: Word): Sys<string> {
  const fields = new Fields();
  yield* expandParts(sh, word.parts, fields, PLAIN);
  const pattern = fields
    .finish()
    .map((f) => f.pattern)
    .join(' ');
  return dialectPattern(sh, pattern);
}

/** In dash, only `!` negates a bracket expression, so a leading `^` is escaped. */
function dialectPattern(sh: Shell, pattern: string): string {
  return sh.dialect === 'dash' ? pattern.replaceAll('[^', '[\\^') : pattern;
}

/** Expands text as if in double quotes: here-documents, arithmetic, prompts. */
export function* expandQuoted(sh: Shell, word: Word): Sys<string> {
  const fields = new Fields();
  yield* expandParts(sh, word.parts, fields, QUOTED);
  return finished(sh, fields)
    .map((f) => f.text)
    .join(' ');
}

/** Expands a redirection target into fields. bash requires exactly one. */
export function* expandToFields(sh: Shell, word: Word): Sys<string[]> {
  return yield* expandFields(sh, word);
}

export function* expandParts(
  sh: Shell,
  parts: readonly WordPart[],
  out: Fields,
  mode: Mode,
): Sys<void> {
  oweFor(sh, parts, 0.5);
  for (let i = 0; i < parts.length; i++) {
    const part = parts[i]!;
    switch (part.t) {
      case 'lit':
        yield* expandLiteral(sh, part.s, i === 0, i === parts.length - 1, out, mode);
        break;
      case 'quoted':
        out.quoted(part.narrow !== undefined && countsBytes(sh) ? part.narrow : part.s);
        break;
      case 'dq':
        yield* expandDoubleQuoted(sh, part.parts, out);
        break;
      case 'param':
        yield* expandParameter(sh, part, out, mode, expansion);
        break;
      case 'cmd':
        addResult(sh, yield* substitute(sh, part), out, mode);
        break;
      case 'arith':
        addResult(sh, (yield* arithmetic(sh, part.inner, '')).toString(), out, mode);
        break;
      case 'proc':
        out.quoted(yield* processSubstitution(sh, part));
        break;
    }
  }
}

/** The functions that parameter expansion calls to expand its operands, such as `word` in `${name:-word}`. */
const expansion = { expandParts, expandPattern, expandText, arithmetic };
export type Expansion = typeof expansion;

export function addResult(sh: Shell, text: string, out: Fields, mode: Mode): void {
  if (mode.quoted) out.quoted(text);
  else if (mode.split) out.split(text, ifsOf(sh));
  else out.unsplit(text);
}

function* expandDoubleQuoted(sh: Shell, parts: readonly WordPart[], out: Fields): Sys<void> {
  const lists = parts.filter((p): p is ParamPart => p.t === 'param' && isListParameter(p));
  if (lists.length === 0) out.quoted('');
  else if (parts.length > lists.length) out.quoted('');
  yield* expandParts(sh, parts, out, QUOTED);
}

function* expandLiteral(
  sh: Shell,
  text: string,
  first: boolean,
  last: boolean,
  out: Fields,
  mode: Mode,
): Sys<void> {
  if (mode.quoted) {
    out.quoted(text);
    return;
  }
  let rest = text;
  if (mode.tilde !== 'none' && text.includes('~')) {
    if (mode.tilde === 'assign') {
      const pieces = text.split(':');
      for (let i = 0; i < pieces.length; i++) {
        if (i > 0) out.literal(':');
        const lone = i < pieces.length - 1 || last;
        const done = (i > 0 || first) && (yield* expandTilde(sh, pieces[i]!, lone, out));
        if (!done) out.literal(pieces[i]!);
      }
      return;
    }
    const assignment = sh.isBash && first ? /^[A-Za-z_]\w*=(?=~)/.exec(text) : null;
    if (assignment) {
      out.literal(assignment[0]);
      rest = text.slice(assignment[0].length);
    }
    if (first && (yield* expandTilde(sh, rest, last, out))) return;
  }
  if (mode.splitLiterals) out.split(rest, ' \t\n');
  else out.literal(rest);
}

/**
 * Expands `~`, `~user`, `~+` or `~-` at the start of `text`. Returns false if there is no such prefix to
 * expand.
 */
function* expandTilde(sh: Shell, text: string, last: boolean, out: Fields): Sys<boolean> {
  const match = /^~([^/:]*)/.exec(text);
  if (!match || (match[0].length === text.length && !last)) return false;
  const home = yield* homeOf(sh, match[1]!);
  if (home === undefined) {
    // If `~user` names an unknown user, ash drops the text that follows it.
    if (sh.dialect !== 'ash') return false;
    out.literal(match[0]);
    return true;
  }
  out.quoted(home);
  out.literal(text.slice(match[0].length));
  return true;
}

export function* homeOf(sh: Shell, user: string): Sys<string | undefined> {
  const home = user === '' ? sh.vars.get('HOME') : undefined;
  if (home !== undefined || (user === '' && !sh.isBash)) return home;
  if (sh.isBash && user === '+') return sh.vars.get('PWD');
  if (sh.isBash && user === '-') return sh.vars.get('OLDPWD');
  return (yield* passwdRows()).find(([name]) => name === (user || 'root'))?.[5];
}

/** Evaluates `$((...))` and similar forms. On error, prints a message and aborts the line. */
export function* arithmetic(sh: Shell, inner: Word, command: string): Sys<bigint> {
  const text = yield* expandQuoted(sh, inner);
  return yield* arithmeticText(sh, text, command);
}

/** Sets SECONDS to the time since the shell started (or continues from an assigned value), and returns it. */
function* secondsSoFar(sh: Shell): Sys<string> {
  const age = Math.floor(((yield* sys.clock()).monotonicUs - sh.secondsBase) / 1e6);
  sh.vars.set('SECONDS', String(age));
  return String(age);
}

/** Handles `SECONDS=5`: counting continues from the assigned value. */
export function* restartSeconds(sh: Shell, seconds: number): Sys<void> {
  sh.secondsBase = (yield* sys.clock()).monotonicUs - seconds * 1e6;
}

export function* arithmeticText(sh: Shell, text: string, command: string): Sys<bigint> {
  const seconds = sh.isBash && text.includes('SECONDS') ? yield* secondsSoFar(sh) : undefined;
  try {
    const value = evaluate(sh, text);
    const changed = sh.vars.get('SECONDS');
    if (seconds !== undefined && changed !== seconds) yield* restartSeconds(sh, Number(changed));
    return value;
  } catch (error) {
    const status = sh.isBash ? 1 : 2;
    if (error instanceof UnboundInArithmetic) {
      yield* sh.complain(
        `${error.variable}: ${sh.isBash ? 'unbound variable' : 'parameter not set'}`,
      );
      throw sh.fatal(status);
    }
    if (!(error instanceof ArithmeticFault)) throw error;
    yield* sh.complain(command === '' ? error.message : `${command}: ${error.message}`);
    throw new ArithmeticAbort(status);
  }
}

/**
 * Thrown for an invalid arithmetic expression. bash aborts the command line; dash and ash abort the script.
 */
export class ArithmeticAbort extends Error {
  readonly status: number;

  constructor(status: number) {
    super('arithmetic');
    this.status = status;
  }
}

/** `$(...)`: the output of a subshell, without trailing newlines. */
function* substitute(sh: Shell, part: Extract<WordPart, { t: 'cmd' }>): Sys<string> {
  const quick = /^\s*<\s*([^\s;&|<>()`$"'*?[]+)\s*$/.exec(part.source);
  if (quick && sh.isBash) {
    const found = yield* sys.attempt(sys.readFile(quick[1]!));
    if (found instanceof SysError) {
      yield* sh.complain(`${quick[1]!}: ${sh.errorText(found)}`);
      sh.substitutionStatus = 1;
      return '';
    }
    return readBytes(found).replace(/\n+$/, '');
  }
  if (part.fault) {
    for (const line of part.fault.lines) {
      yield* sh.stderr(`${sh.name}: command substitution: line ${part.fault.line}: ${line}\n`);
    }
    sh.substitutionStatus = 2;
    return '';
  }
  if (part.body.items.length === 0) {
    sh.substitutionStatus = 0;
    return '';
  }
  const [readEnd, writeEnd] = yield* sys.pipe();
  const high = yield* moveHigh(readEnd);
  const highWrite = yield* moveHigh(writeEnd);
  const pid = yield* spawnSubshell(sh, part.body, {
    fds: [[1, highWrite]],
    substitution: true,
  });
  yield* sys.close(highWrite);
  const bytes = yield* readInterruptibly(sh, high);
  yield* sys.close(high);
  const ended = yield* waitResult(sh, pid, false);
  // If ^C killed the command substitution, act as if the shell itself got it (bash's `command_substitute`
  // forwards the signal).
  if (ended.termSignal === 'INT' && sh.interactive && !sh.subshell) yield* abandonLine(sh);
  if (!sh.isBash) yield* mournProcess(sh, ended);
  const result = statusOf(ended);
  sh.substitutionStatus = result;
  if (sh.isBash) sh.status = result;
  return readBytes(bytes).replace(/\0/g, '').replace(/\n+$/, '');
}

/** Moves a descriptor that the shell uses internally to 10 or above, leaving 0 to 9 free for scripts. */
export function* moveHigh(fd: number): Sys<number> {
  if (fd >= 10) return fd;
  const high = yield* sys.dup(fd, 10);
  yield* sys.close(fd);
  return high;
}

function* readInterruptibly(sh: Shell, fd: number): Sys<Uint8Array> {
  const parts: Uint8Array[] = [];
  let length = 0;
  for (;;) {
    const part = yield* sys.attempt(sys.read(fd), 'EINTR');
    if (!(part instanceof SysError)) {
      if (part.length === 0) break;
      parts.push(part);
      length = checkedLength(length + part.length);
      continue;
    }
    yield* takeSignals(sh);
    const at = sh.pendingSignals.indexOf('INT');
    if (at < 0 || !sh.interactive || sh.subshell) continue;
    // Stop reading on ^C. The command in `$(...)` may have started a background process that keeps the output
    // pipe open forever.
    sh.pendingSignals.splice(at, 1);
    yield* sys.close(fd);
    yield* abandonLine(sh);
  }
  const all = new Uint8Array(length);
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}

/** `<(...)`: one end of a pipe, as a path under /dev/fd. */
function* processSubstitution(sh: Shell, part: Extract<WordPart, { t: 'proc' }>): Sys<string> {
  const [readEnd, writeEnd] = yield* sys.pipe();
  // bash allocates these descriptors downward from 63, ash upward from 64.
  let place = sh.isBash ? 63 : 64;
  while (sh.userFds.has(place)) place += sh.isBash ? -1 : 1;
  const ours = yield* sys.dup2(part.write ? writeEnd : readEnd, place);
  const theirs = yield* sys.dup(part.write ? readEnd : writeEnd, 10);
  yield* sys.close(readEnd);
  yield* sys.close(writeEnd);
  const child = part.write ? 0 : 1;
  const pid = yield* spawnSubshell(sh, part.body, { fds: [[child, theirs]], asynchronous: true });
  yield* sys.close(theirs);
  sh.lastBackground = pid;
  sh.userFds.add(ours);
  sh.substitutedFds.push(ours);
  return `/dev/fd/${ours}`;
}
