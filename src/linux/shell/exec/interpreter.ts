/**
 * The interpreter loop: parses one complete command, runs it, and repeats. Models bash `eval.c: reader_loop`,
 * `evalstring.c` and ash `main.c: cmdloop`.
 */
import { sys, type Sys } from '../../kernel/index.ts';
import {
  Lexer,
  Parser,
  parseNested,
  SyntaxFault,
  type Assign,
  type ListNode,
  type SimpleNode,
  type Word,
} from '../syntax/index.ts';
import { builtinFor, builtinNames } from '../builtins/index.ts';
import { LineAbort, ShellExit } from './control.ts';
import { expandText } from './expand.ts';
import { run } from './run.ts';
import { Shell, type Interpreter } from './shell.ts';
import { runSimple } from './simple.ts';

export function aliasTable(sh: Shell): ReadonlyMap<string, string> {
  if (sh.isBash && !sh.interactive && !sh.shopt.has('expand_aliases')) return new Map();
  return sh.aliases;
}

export function makeLexer(sh: Shell, text: string, line: number, final: boolean): Lexer {
  const lexer = new Lexer(text, sh.dialect, 0, line, aliasTable(sh), parseNested, final);
  lexer.extGlob = sh.shopt.has('extglob');
  return lexer;
}

/** Prints a syntax error in the format of the current shell (bash, dash or ash). */
export function* reportSyntaxError(sh: Shell, fault: SyntaxFault, context?: string): Sys<void> {
  const { line } = sh;
  sh.line = fault.lineNumber;
  sh.ownStatus = { kind: 'script-syntax', script: sh.sourceName ?? sh.name, line: sh.line };
  const builtin = context ?? undefined;
  const lines = sh.isBash && sh.interactive ? fault.lines.slice(0, 1) : fault.lines;
  for (const text of lines) {
    if (sh.isBash) yield* sh.stderr(`${syntaxPrefix(sh, builtin)}${text}\n`);
    else yield* sh.complain(text, undefined);
  }
  sh.line = line;
}

function syntaxPrefix(sh: Shell, builtin: string | undefined): string {
  if (sh.interactive && builtin === undefined)
    return `${sh.name.replace(/^.*\//, '').replace(/^-/, '')}: `;
  const file = sh.sourceName ?? sh.name;
  const name = sh.interactive ? file.replace(/^.*\//, '') : file;
  if (builtin !== undefined) return `${name}: ${builtin}: line ${sh.line}: `;
  return `${name}: ${sh.commandString && sh.sourceDepth === 0 ? '-c: ' : ''}line ${sh.line}: `;
}

/** Runs all commands in a string in the current shell (`eval`, `.`, traps). */
function* runText(sh: Shell, text: string, line?: number): Sys<number> {
  const context = line === undefined && sh.runningTrap === 0 ? 'eval' : undefined;
  const lexer = makeLexer(sh, text, line ?? (sh.line || 1), true);
  sh.builtin = undefined;
  let status = 0;
  for (;;) {
    const parser = new Parser(lexer);
    try {
      const before = lexer.pos;
      const list = parser.completeCommand();
      if (!list) return status;
      yield* echoSource(sh, lexer, before);
      if (sh.has('noexec')) continue;
      status = yield* run(sh, list);
      lexer.extGlob = sh.shopt.has('extglob');
      lexer.aliases = aliasTable(sh);
    } catch (error) {
      if (!(error instanceof SyntaxFault)) throw error;
      yield* reportSyntaxError(sh, error, context);
      sh.status = 2;
      if (!sh.isBash) throw sh.fatal(2);
      return sh.status;
    }
  }
}

/**
 * True if the last command of `-c` can replace the shell (exec) instead of forking. ash allows this for any
 * foreground command, bash only for a simple command. Debian patches it out of dash, so there the shell of a
 * shell-form CMD stays as PID 1.
 */
function endsInProcess(sh: Shell, list: ListNode): boolean {
  const last = list.items.at(-1);
  if (!last || last.background || sh.dialect === 'dash') return false;
  if (!sh.isBash) return true;
  let { node } = last;
  if (node.k === 'and-or') node = node.rest.at(-1)!.node;
  return node.k === 'simple';
}

function* echoSource(sh: Shell, lexer: Lexer, from: number): Sys<void> {
  if (sh.has('verbose')) yield* sh.stderr(lexer.src.slice(from, lexer.pos));
}

/** Runs a whole script from its text. */
export function* runScript(sh: Shell, text: string): Sys<number> {
  try {
    const status = yield* runCommands(sh, text);
    if (status !== 0) yield* stateReason(sh, text);
    return status;
  } catch (error) {
    if (error instanceof ShellExit && error.status !== 0) yield* stateReason(sh, text);
    throw error;
  }
}

function* stateReason({ ownStatus, name: script, line }: Shell, text: string): Sys<void> {
  const isMisread =
    ownStatus?.kind === 'script-syntax' ||
    /^\s*(set|exit) .*\r$/.test(text.split('\n')[line - 1] ?? '');
  if (isMisread && text.includes('\r\n'))
    yield* sys.evidence({ kind: 'script-crlf', script, line });
  else if (ownStatus) yield* sys.evidence(ownStatus);
}

function* runCommands(sh: Shell, text: string): Sys<number> {
  const lexer = makeLexer(sh, text, 1, true);
  let status = 0;
  for (;;) {
    const parser = new Parser(lexer);
    try {
      const before = lexer.pos;
      const list = parser.completeCommand();
      for (const warning of lexer.warnings.splice(0)) {
        if (!sh.isBash) continue;
        sh.line = warning.line;
        yield* sh.stderr(`${sh.prefix(undefined)}warning: ${warning.text}\n`);
      }
      sh.readLine = lexer.lineAt(lexer.pos);
      if (!list) return sh.status;
      yield* echoSource(sh, lexer, before);
      if (sh.has('noexec')) continue;
      sh.tailProcess =
        sh.commandString && /^\s*$/.test(lexer.src.slice(lexer.pos)) && endsInProcess(sh, list);
      status = yield* run(sh, list);
      sh.tailProcess = false;
      lexer.extGlob = sh.shopt.has('extglob');
      lexer.aliases = aliasTable(sh);
    } catch (error) {
      if (error instanceof SyntaxFault) {
        yield* reportSyntaxError(sh, error);
        if (error.soft) return sh.status;
        return error.lines[0]?.includes("matching `)'") && /^\w+=\(/.test(text) ? 1 : 2;
      }
      if (error instanceof LineAbort) {
        sh.status = error.status;
        continue;
      }
      throw error;
    }
    sh.status = status;
  }
}

/** Runs already expanded words as a command, for the `command` and `builtin` builtins. */
function* runWords(
  sh: Shell,
  words: readonly string[],
  how: { functions: boolean; builtins: boolean },
): Sys<number> {
  const name = words[0]!;
  const hidden = how.functions ? undefined : sh.functions.get(name);
  if (hidden) sh.functions.delete(name);
  const quoted = (s: string): Word => ({ parts: [{ t: 'quoted', s }], text: s });
  const node: SimpleNode = {
    k: 'simple',
    assigns: [] as Assign[],
    words: words.map(quoted),
    redirects: [],
    line: sh.line,
  };
  const { keepRedirects } = sh;
  try {
    return yield* runSimple(sh, node);
  } catch (error) {
    // An error in a POSIX special builtin (such as `set`) normally ends the script, but not in `command set ...`.
    if (
      error instanceof ShellExit &&
      error.status === 2 &&
      builtinFor(sh, name)?.special &&
      name !== 'exit' &&
      name !== 'exec'
    ) {
      return 2;
    }
    throw error;
  } finally {
    sh.keepRedirects = sh.keepRedirects || keepRedirects || (name === 'exec' && words.length === 1);
    if (hidden) sh.functions.set(name, hidden);
  }
}

export const INTERPRETER: Interpreter = {
  run,
  runText,
  runWords,
  expandWord: (sh, word) => expandText(sh, word),
};

export function makeShell(dialect: Shell['dialect'], name: string): Shell {
  const sh = new Shell(dialect, name, INTERPRETER);
  sh.lookupBuiltin = (builtin) => builtinFor(sh, builtin);
  sh.builtinNames = () => builtinNames(sh);
  return sh;
}
