/**
 * The echo, printf, test and [ builtins. They share their implementation with the programs of the same names.
 */
import { sys, type Sys } from '../../kernel/index.ts';
import type { Shell } from '../exec/shell.ts';
import { countsBytes } from '../exec/locale.ts';
import { invalidOption, NAME, type Builtin } from './builtin.ts';
import { echoText, type EchoStyle } from './echo.ts';
import { formatPrintf } from './printf-format.ts'; // deferred
import { bytesOf, textOf } from '../raw-bytes.ts';
import { runTest, TestFault } from './test-expression.ts';

function* echo(sh: Shell, argv: readonly string[]): Sys<number> {
  const style: EchoStyle =
    sh.dialect === 'dash'
      ? 'dash'
      : sh.isBash
        ? sh.shopt.has('xpg_echo')
          ? 'xpg'
          : 'bash'
        : 'ash';
  const text = echoText(argv.slice(1), style, !countsBytes(sh));
  if (text.length > 0) yield* sys.write(1, bytesOf(text));
  else if (!sh.userFds.has(1)) yield* sys.write(1, '');
  return 0;
}

function* printf(sh: Shell, argv: readonly string[]): Sys<number> {
  let args = argv.slice(1);
  let into: string | undefined;
  if (sh.isBash && args[0] === '-v') {
    into = args[1];
    args = args.slice(2);
  }
  if (args[0] === '--') args = args.slice(1);
  else if (/^-./.test(args[0] ?? '') && sh.dialect !== 'ash') {
    return yield* invalidOption(sh, args[0]!.slice(0, 2), 'printf [-v var] format [arguments]');
  }
  if (args.length === 0) {
    if (sh.isBash) yield* sh.stderr('printf: usage: printf [-v var] format [arguments]\n');
    else if (sh.dialect === 'dash') yield* sh.complain('usage: printf format [arg ...]');
    else yield* sh.stderr(`${shortName(sh)}: usage: printf FORMAT [ARGUMENT...]\n`);
    return 2;
  }
  const clock = args[0]!.includes(')T') ? (yield* sys.clock()).unixUs : 0;
  const result = formatPrintf(args[0]!, args.slice(1), sh.dialect, clock, !countsBytes(sh));
  if (into !== undefined) {
    const element = /^([A-Za-z_]\w*)\[(.*)\]$/.exec(into);
    if (element) {
      const assoc = sh.vars.lookup(element[1]!)?.assoc !== undefined;
      sh.vars.setElement(
        element[1]!,
        assoc ? element[2]! : Number(element[2]),
        textOf(result.text),
      );
    } else if (NAME.test(into)) sh.vars.set(into, textOf(result.text));
    else {
      yield* sh.complain(`\`${into}': not a valid identifier`);
      return 2;
    }
  }
  let from = into === undefined ? 0 : result.text.length;
  for (const { text, after } of result.errors) {
    if (after > from) yield* sys.write(1, bytesOf(result.text.slice(from, after)));
    from = Math.max(from, after);
    if (sh.dialect === 'ash') yield* sh.stderr(`${sh.applet}: ${text}\n`);
    else yield* sh.complain(text);
  }
  if (from < result.text.length) yield* sys.write(1, bytesOf(result.text.slice(from)));
  return result.status;
}

function* test(sh: Shell, argv: readonly string[]): Sys<number> {
  let args = argv.slice(1);
  const name = argv[0]!;
  if (name === '[' || name === '[[') {
    const close = name === '[' ? ']' : ']]';
    if (args.at(-1) !== close) {
      if (sh.dialect === 'ash') yield* sh.stderr(`${shortName(sh)}: missing ${close}\n`);
      else yield* sh.complain(sh.isBash ? `missing \`${close}'` : `missing ${close}`);
      return 2;
    }
    args = args.slice(0, -1);
  }
  try {
    return (yield* runTest(args, sh.dialect, sh, name === '[[')) ? 0 : 1;
  } catch (error) {
    if (!(error instanceof TestFault)) throw error;
    if (error.message === '') return 2;
    if (sh.dialect === 'ash') yield* sh.stderr(`${shortName(sh)}: ${error.message}\n`);
    else yield* sh.complain(error.message);
    return 2;
  }
}

function shortName(sh: Shell): string {
  return sh.applet;
}

export const TEXT_BUILTINS: readonly Builtin[] = [
  { name: 'echo', run: echo },
  { name: 'printf', run: printf },
  { name: 'test', run: test },
  { name: '[', run: test },
  { name: '[[', only: ['ash'], run: test },
];
