/** awk: options and messages. Models mawk 1.3.4 as in Debian, and BusyBox `editors/awk.c`. */
import { errnoText, sys, SysError, type Sys } from '../../../kernel/index.ts';
import { typedBytes } from '../byte-text.ts';
import { ToolExit, type Context, type Tool } from '../../tool.ts';
import { unescapeAwk } from './lexer.ts';
import { AwkMachine } from './machine.ts';
import { parseAwk } from './parser.ts';
import { AwkFault, AwkStop, type AwkProgram } from './syntax.ts';
import { MAWK_VERSION } from './version.ts';
import { fromInput } from './values.ts';

function problem(tool: Context, fault: AwkFault, text: string): string {
  if (fault.missing === 'few' || fault.missing === 'many') {
    if (tool.busybox) return `cmd. line:${fault.line}: Too ${fault.missing} arguments`;
    return `line ${fault.line}: wrong number of arguments in call to ${fault.token}`;
  }
  const atEnd = fault.token === '' || fault.token === '\n';
  if (tool.busybox) {
    const isCut = fault.missing === 'regex' || fault.missing === 'string';
    const what =
      isCut || (fault.missing === '' && atEnd) ? 'Unexpected end of string' : 'Unexpected token';
    return `cmd. line:${Math.min(fault.line, text.split('\n').length)}: ${what}`;
  }
  if (fault.missing === 'regex' || fault.missing === 'string') {
    const kind = fault.missing === 'regex' ? 'regular expression' : 'string constant';
    return `line ${fault.line}: runaway ${kind} ${fault.token} ...`;
  }
  if (fault.missing === 'nothing')
    return `line ${fault.line}: extra '}'\n${tool.name}: line ${fault.line}: syntax error at or near end of line`;
  // mawk reports the next line's number, because it has already consumed the newline when it detects the
  // error.
  if (atEnd && fault.missing === '}') return `line ${fault.line + 1}: missing } near end of file`;
  const near = atEnd ? 'at or near end of line' : `at or near ${fault.token}`;
  return `line ${fault.line}: syntax error ${near}`;
}

function* programText(tool: Context, files: readonly string[], operands: string[]): Sys<string> {
  if (files.length === 0) {
    const text = operands.shift();
    if (text !== undefined) return text;
    if (tool.busybox) yield* tool.usage();
    yield* tool.say(tool.helpText());
    throw new ToolExit(0);
  }
  const parts: string[] = [];
  for (const path of files) {
    const text = yield* sys.attempt(sys.readText(path));
    if (text instanceof SysError) {
      const reason = errnoText(text.errno);
      if (tool.busybox) return yield* tool.fail(`can't open '${path}': ${reason}`);
      return yield* tool.fail(`cannot open ${path} (${reason})`, 2);
    }
    parts.push(text);
  }
  return parts.join('\n');
}

/**
 * Handles mawk's `-W version`, `-W help` and option errors. Returns the exit status, or undefined if the awk
 * program should run.
 */
function* mawkAnswers(tool: Context): Sys<number | undefined> {
  const [first = '', second = ''] = tool.args;
  if (/^-W ?v/.test(first + second)) yield* tool.print(MAWK_VERSION);
  else if (/^-W ?[hu]/.test(first + second)) yield* tool.say(tool.helpText());
  else if (/^-[vfFW]$/.test(first) && tool.args.length === 1) {
    return yield* tool.fail(`option ${first} lacks argument`, 2);
  } else if (/^-([^-vfFW]|-.)/.test(first)) {
    return yield* tool.fail(`not an option: ${first}`, 2);
  } else return undefined;
  return 0;
}

function* runAwk(tool: Context): Sys<number> {
  const answered = tool.busybox ? undefined : yield* mawkAnswers(tool);
  if (answered !== undefined) return answered;
  const options = yield* tool.options({
    short: tool.busybox ? 'F:v:f:e:W:' : 'F:v:f:W:',
    posix: true,
  });
  if (tool.busybox && options.values.has('W')) yield* tool.warn('warning: option -W is ignored');
  const operands = [...options.operands];
  const files = options.all.filter(([n]) => n === 'f').map(([, v]) => v!);
  const text = options.values.get('e') ?? (yield* programText(tool, files, operands));
  let program: AwkProgram;
  try {
    program = parseAwk(typedBytes(text), tool.busybox);
  } catch (error) {
    if (!(error instanceof AwkFault)) throw error;
    return yield* tool.fail(problem(tool, error, text), tool.busybox ? 1 : 2);
  }
  if (!tool.busybox && program.undefinedCall !== undefined) {
    const line = text.split('\n').length + 1;
    return yield* tool.fail(`line ${line}: function ${program.undefinedCall} never defined`, 2);
  }
  const noise = tool.busybox ? new Uint8Array(4) : yield* sys.random(4);
  const machine = new AwkMachine(tool, program, noise[0]! + 256 * (noise[1]! + 256 * noise[2]!));
  for (const [name, value] of options.all) {
    if (name === 'F')
      machine.global('FS').value = unescapeAwk(typedBytes(value!), tool.busybox).replace(
        /^t$/,
        '\t',
      );
    if (name !== 'v') continue;
    const cut = value!.indexOf('=');
    if (cut < 1 && tool.busybox) yield* tool.usage();
    if (cut < 1) return yield* tool.fail(`improper assignment: -v ${value}`, 2);
    machine.assignVariable(
      value!.slice(0, cut),
      fromInput(unescapeAwk(typedBytes(value!.slice(cut + 1)), tool.busybox), tool.busybox),
    );
  }
  const argv = machine.global('ARGV').elements();
  for (const [i, arg] of [tool.name, ...operands].entries())
    argv.set(String(i), fromInput(typedBytes(arg), tool.busybox));
  machine.global('ARGC').value = operands.length + 1;
  return yield* finish(tool, machine);
}

function* finish(tool: Context, machine: AwkMachine): Sys<number> {
  try {
    return yield* machine.run();
  } catch (error) {
    if (!(error instanceof AwkStop)) throw error;
    if (error.message === '') {
      yield* machine.streams.closeAll();
      return machine.exitCode;
    }
    yield* tool.warn(error.message);
    return error.status;
  }
}

const gnuUsage = 'Usage: mawk [Options] [Program] [file ...]';

export const AWK_TOOLS: readonly Tool[] = [
  {
    name: 'awk',
    usage: 'awk [OPTIONS] [AWK_PROGRAM] [FILE]...',
    gnuUsage,
    run: runAwk,
  },
  { name: 'mawk', gnuUsage, run: runAwk, only: 'gnu' },
];
