/** Control flow builtins: eval, source, exec, exit, break, return, shift, true, ... */
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { isInFunction } from '../exec/call-stack.ts';
import { reportExecError } from '../exec/complaints.ts';
import { FunctionReturn, LoopJump, ShellExit } from '../exec/control.ts';
import { readScript } from '../exec/read-files.ts';
import type { Shell } from '../exec/shell.ts';
import { runPseudoTrap } from '../exec/traps.ts';
import { childFds, locate, refuseBinary } from '../exec/spawning.ts';
import { evaluate, ArithmeticFault } from '../exec/arithmetic.ts';
import { invalidOption, type Builtin } from './builtin.ts';

function* evalText(sh: Shell, argv: readonly string[]): Sys<number> {
  const text = argv.slice(argv[1] === '--' ? 2 : 1).join(' ');
  if (text.trim() === '') return 0;
  sh.builtin = undefined;
  return yield* named(sh, 'eval', sh.interp.runText(sh, text));
}

/** Runs `work` with `name` set as the command name that dash and ash show in error messages. */
function* named(sh: Shell, name: string, work: Sys<number>): Sys<number> {
  const { commandName } = sh;
  sh.traceLevel++;
  if (!sh.isBash) sh.commandName = name;
  try {
    return yield* work;
  } finally {
    sh.commandName = commandName;
    sh.traceLevel--;
  }
}

/** Finds the file for `.`: in PATH for a plain name, then (bash) in the current directory. */
function* sourcePath(sh: Shell, name: string): Sys<string | undefined> {
  if (name.includes('/')) return name;
  for (const dir of (sh.vars.get('PATH') ?? '').split(':')) {
    const path = `${dir === '' ? '.' : dir}/${name}`;
    const stat = yield* sys.attempt(sys.stat(path));
    if (!(stat instanceof SysError) && stat.type === 'file') return path;
  }
  return sh.isBash ? name : undefined;
}

function* sourceFile(sh: Shell, argv: readonly string[]): Sys<number> {
  const args = argv[1] === '--' ? argv.slice(2) : argv.slice(1);
  const name = args[0];
  if (name === undefined) {
    if (sh.isBash) {
      yield* sh.complain('filename argument required');
      yield* sh.stderr(`${argv[0]!}: usage: ${argv[0]!} filename [arguments]\n`);
    }
    return sh.dialect === 'dash' ? 0 : 2;
  }
  const path = yield* sourcePath(sh, name);
  if (path === undefined) {
    yield* sh.complain(`${name}: not found`);
    throw sh.fatal(sh.dialect === 'ash' ? 2 : 2);
  }
  const text = yield* readScript(path);
  if (text === undefined) {
    if (!sh.isBash) return 0;
    yield* sh.complain(`${name}: is a directory`);
    return 1;
  }
  if (text instanceof SysError) {
    if (sh.isBash) {
      yield* sh.complain(`${name}: ${sh.errorText(text)}`, undefined);
      return 1;
    }
    const missing = text.errno === 'ENOENT';
    if (sh.dialect === 'dash') {
      yield* sh.complain(`cannot open ${name}: ${missing ? 'No such file' : sh.errorText(text)}`);
    } else yield* sh.complain(`can't open '${name}': ${sh.errorText(text)}`);
    throw sh.fatal(2);
  }
  const { positional, line, sourceName, calls } = sh;
  const replaces = args.length > 1 && sh.dialect !== 'dash';
  if (replaces) sh.positional = args.slice(1);
  sh.builtin = undefined;
  sh.sourceDepth++;
  if (sh.isBash) {
    sh.sourceName = path;
    sh.calls = [...calls, { name: 'source', isFile: true, file: path, line }];
  }
  try {
    return yield* named(sh, path, sh.interp.runText(sh, text.replace(/\0/g, ''), 1));
  } catch (error) {
    if (error instanceof FunctionReturn) return error.status;
    throw error;
  } finally {
    if (sh.traps.has('RETURN') && sh.isBash) yield* runPseudoTrap(sh, 'RETURN');
    if (replaces) sh.positional = positional;
    sh.line = line;
    sh.sourceName = sourceName;
    sh.calls = calls;
    sh.sourceDepth--;
  }
}

function* execCommand(sh: Shell, argv: readonly string[]): Sys<number> {
  let args = argv.slice(1);
  let argv0: string | undefined;
  let clean = false;
  if (sh.dialect === 'ash' && /^-[^-a]/.test(args[0] ?? '')) {
    yield* invalidOption(sh, args[0]!, '');
    throw sh.fatal(2);
  }
  if (sh.dialect === 'ash' && args[0]?.startsWith('-a')) {
    const isApart = args[0] === '-a';
    argv0 = isApart ? args[1] : args[0].slice(2);
    if (argv0 === undefined) {
      yield* sh.complain('no arg for -a option');
      throw sh.fatal(2);
    }
    args = args.slice(isApart ? 2 : 1);
  }
  while (sh.isBash && /^-[^-]/.test(args[0] ?? '')) {
    if (args[0] === '-a') {
      argv0 = args[1];
      args = args.slice(2);
    } else if (/^-[cl]+$/.test(args[0]!)) {
      clean ||= args[0]!.includes('c');
      args = args.slice(1);
    } else {
      const usage = 'exec [-cl] [-a name] [command [argument ...]] [redirection ...]';
      return yield* invalidOption(sh, args[0]!.slice(0, 2), usage);
    }
  }
  if (args[0] === '--') args = args.slice(1);
  if (args.length === 0) {
    sh.keepRedirects = true;
    return 0;
  }
  const name = args[0]!;
  const found = yield* locate(sh, name);
  if (found.kind !== 'file') {
    const status = sh.isBash
      ? yield* reportBashExecError(sh, name, found.kind)
      : yield* execMissing(sh, name, found.kind);
    if (sh.isBash && (sh.interactive || sh.shopt.has('execfail'))) return status;
    yield* sys.evidence({ kind: 'exec-failed', argv: [name] });
    throw sh.interactive ? sh.fatal(status) : new ShellExit(status);
  }
  const error = yield* sys.attempt(function* () {
    const env = clean ? {} : { ...sh.vars.environment(), _: found.path };
    const visible = new Set(childFds(sh).map(([fd]) => fd));
    for (const fd of yield* sys.fds()) if (!visible.has(fd)) yield* sys.close(fd);
    yield* resetSignals(sh);
    const failed = yield* sys.attempt(
      sys.exec(found.path, [argv0 ?? name, ...args.slice(1)], env),
      'ENOEXEC',
    );
    if (!(failed instanceof SysError)) return failed;
    yield* refuseBinary(sh, found.path, failed);
    // A script without a shebang is run by a new instance of the same shell.
    const shell = sh.isBash ? '/bin/bash' : '/bin/sh';
    return yield* sys.exec(shell, [shell.slice(5), found.path, ...args.slice(1)], env);
  });
  throw new ShellExit(yield* reportExecError(sh, name, error));
}

/**
 * Resets the signals that the shell catches to their defaults, before `exec` replaces the shell with a
 * program.
 */
function* resetSignals(sh: Shell): Sys<void> {
  if (!sh.interactive) return;
  for (const signal of ['INT', 'TERM', 'QUIT', 'TSTP', 'TTIN', 'TTOU', 'WINCH'] as const) {
    yield* sys.sigaction(signal, 'default');
  }
}

function* reportBashExecError(sh: Shell, name: string, kind: string): Sys<number> {
  const path = name.startsWith('/') ? name : `${sh.cwd}/${name.replace(/^\.\//, '')}`;
  if (kind === 'missing' && name.includes('/')) {
    yield* sh.complain(`${path}: No such file or directory`, undefined);
    return 127;
  }
  if (kind === 'missing') {
    yield* sh.complain(`${name}: not found`);
    return 127;
  }
  const reason = kind === 'directory' ? 'Is a directory' : 'Permission denied';
  yield* sh.complain(`${path}: ${reason}`, undefined);
  yield* sh.complain(`${path}: cannot execute: ${reason}`);
  return 126;
}

function* execMissing(sh: Shell, name: string, kind: string): Sys<number> {
  const missing = kind === 'missing';
  yield* sh.complain(`${name}: ${missing ? 'not found' : 'Permission denied'}`);
  return missing ? 127 : 126;
}

function* numberArgument(sh: Shell, text: string): Sys<number | undefined> {
  if (/^[-+]?[0-9]+$/.test(text)) return Number(text);
  if (sh.isBash) yield* sh.complain(`${text}: numeric argument required`);
  else yield* sh.complain(`${sh.dialect === 'dash' ? 'Illegal' : 'Illegal'} number: ${text}`);
  return undefined;
}

function* logout(sh: Shell, argv: readonly string[]): Sys<number> {
  if (sh.login) return yield* exitShell(sh, argv);
  yield* sh.complain("not login shell: use `exit'");
  return 1;
}

function* exitShell(sh: Shell, argv: readonly string[]): Sys<number> {
  const args = argv[1] === '--' ? argv.slice(2) : argv.slice(1);
  if (sh.interactive && !sh.subshell && sh.isBash && argv[0] === 'exit')
    yield* sh.stderr(sh.login ? 'logout\n' : 'exit\n');
  if (sh.interactive && !sh.warnedJobs && sh.jobs.some((j) => j.state === 'stopped')) {
    yield* sh.stderr(sh.isBash ? 'There are stopped jobs.\n' : 'You have stopped jobs.\n');
    sh.warnedJobs = true;
    return sh.isBash ? 1 : 0;
  }
  if (args.length === 0) throw new ShellExit(sh.status);
  const status = yield* numberArgument(sh, args[0]!);
  if (status === undefined) throw new ShellExit(2);
  if (status < 0 && !sh.isBash) {
    yield* sh.complain(`Illegal number: ${args[0]!}`);
    throw new ShellExit(2);
  }
  if (args.length > 1 && sh.isBash) {
    yield* sh.complain('too many arguments');
    throw sh.fatal(1);
  }
  throw new ShellExit(status & 255);
}

function* returnFrom(sh: Shell, argv: readonly string[]): Sys<number> {
  if (!isInFunction(sh) && sh.sourceDepth === 0) {
    if (sh.isBash) {
      yield* sh.complain("can only `return' from a function or sourced script");
      return 2;
    }
    const status = argv[1] === undefined ? sh.status : Number(argv[1]);
    throw new ShellExit(status & 255);
  }
  if (argv[1] === undefined) throw new FunctionReturn(sh.status);
  const status = yield* numberArgument(sh, argv[1]);
  if (status === undefined) {
    if (sh.isBash) throw new FunctionReturn(2);
    throw sh.fatal(2);
  }
  if (status < 0 && !sh.isBash) {
    yield* sh.complain(`Illegal number: ${argv[1]}`);
    throw sh.fatal(2);
  }
  if (argv.length > 2 && sh.isBash) {
    yield* sh.complain('too many arguments');
    throw sh.fatal(1);
  }
  throw new FunctionReturn(sh.dialect === 'dash' ? status : status & 255);
}

function* jumpLoop(sh: Shell, argv: readonly string[]): Sys<number> {
  const kind = argv[0] as 'break' | 'continue';
  const arg = argv[1] === '--' ? argv[2] : argv[1];
  if (sh.loopDepth === 0) {
    if (sh.isBash) {
      yield* sh.complain("only meaningful in a `for', `while', or `until' loop");
    }
    return 0;
  }
  let levels = 1;
  if (arg !== undefined) {
    if (!/^[-+]?[0-9]+$/.test(arg)) {
      yield* sh.complain(
        sh.isBash ? `${arg}: numeric argument required` : `Illegal number: ${arg}`,
      );
      throw sh.isBash ? new ShellExit(128) : sh.fatal(2);
    }
    levels = Number(arg);
    if (levels < 1) {
      if (!sh.isBash) {
        yield* sh.complain(`Illegal number: ${arg}`);
        throw sh.fatal(2);
      }
      yield* sh.complain(`${arg}: loop count out of range`);
      sh.brokenStatus = 1;
      throw new LoopJump('break', sh.loopDepth);
    }
  }
  throw new LoopJump(kind, Math.min(levels, sh.loopDepth));
}

function* shiftArgs(sh: Shell, argv: readonly string[]): Sys<number> {
  const arg = argv[1];
  let count = 1;
  if (arg !== undefined) {
    if (!/^[0-9]+$/.test(arg)) {
      if (sh.isBash && /^-[0-9]+$/.test(arg))
        yield* sh.complain(`${arg}: shift count out of range`);
      else
        yield* sh.complain(
          sh.isBash ? `${arg}: numeric argument required` : `Illegal number: ${arg}`,
        );
      if (!sh.isBash) throw sh.fatal(2);
      return 1;
    }
    count = Number(arg);
  }
  if (count > sh.positional.length) {
    if (sh.dialect === 'dash') {
      yield* sh.complain("can't shift that many");
      throw sh.fatal(2);
    }
    return 1;
  }
  sh.positional = sh.positional.slice(count);
  return 0;
}

function* letBuiltin(sh: Shell, argv: readonly string[]): Sys<number> {
  if (argv.length < 2) {
    yield* sh.complain('expression expected');
    return sh.isBash ? 1 : 2;
  }
  let value = 0n;
  for (const text of argv.slice(1)) {
    try {
      value = evaluate(sh, text);
    } catch (error) {
      if (!(error instanceof ArithmeticFault)) throw error;
      yield* sh.complain(error.message);
      return sh.isBash ? 1 : 2;
    }
  }
  return value === 0n ? 1 : 0;
}

function* times(sh: Shell): Sys<number> {
  const time = sh.dialect === 'dash' ? '0m0.000000s' : '0m0.000s';
  yield* sys.write(1, `${time} ${time}\n`.repeat(2));
  return 0;
}

// eslint-disable-next-line require-yield -- this builtin makes no system calls
function* succeed(): Sys<number> {
  return 0;
}

// eslint-disable-next-line require-yield -- this builtin makes no system calls
function* failPlainly(): Sys<number> {
  return 1;
}

export const CONTROL_BUILTINS: readonly Builtin[] = [
  { name: ':', special: true, run: succeed },
  { name: 'true', run: succeed },
  { name: 'false', run: failPlainly },
  { name: 'eval', special: true, run: evalText },
  { name: '.', special: true, run: sourceFile },
  { name: 'source', only: ['bash', 'ash'], run: sourceFile },
  { name: 'exec', special: true, run: execCommand },
  { name: 'exit', special: true, run: exitShell },
  { name: 'logout', only: ['bash'], run: logout },
  { name: 'return', special: true, run: returnFrom },
  { name: 'break', special: true, run: jumpLoop },
  { name: 'continue', special: true, run: jumpLoop },
  { name: 'shift', special: true, run: shiftArgs },
  { name: 'times', special: true, run: times },
  { name: 'let', only: ['bash', 'ash'], run: letBuiltin },
];
