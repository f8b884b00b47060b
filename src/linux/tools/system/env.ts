/** env: runs a program in a modified environment. Models coreutils and BusyBox. */
import { wordTable } from '../../../lib/base/index.ts';
import { errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import { becomeProgram } from './running.ts';
import type { Context, Tool } from '../tool.ts';

const ESCAPES: Readonly<Record<string, string>> = wordTable({
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
});

/** Splits the `-S` string. Supports quotes, escapes, `${NAME}` and a comment, but no other shell syntax. */
function* splitWords(tool: Context, text: string): Sys<string[]> {
  const words: string[] = [];
  let word: string | undefined;
  let quote = '';
  for (let i = 0; i < text.length; i++) {
    const ch = text[i]!;
    if (ch === quote) quote = '';
    else if (quote === '' && (ch === '"' || ch === "'")) {
      quote = ch;
      word ??= '';
    } else if (quote === '' && /[ \t\n\v\f\r]/.test(ch)) {
      if (word !== undefined) words.push(word);
      word = undefined;
    } else if (quote === '' && ch === '#' && word === undefined) break;
    else if (ch === '\\' && (quote !== "'" || /[\\']/.test(text[i + 1] ?? ''))) {
      const next = text[++i];
      if (next === undefined) yield* tool.fail('invalid backslash at end of string in -S', 125);
      if (next === 'c') break;
      if (next === '_' && quote === '') {
        if (word !== undefined) words.push(word);
        word = undefined;
      } else if (next === '_') word += ' ';
      else if (/[#$"'\\]/.test(next!)) word = (word ?? '') + next!;
      else if (ESCAPES[next!] !== undefined) word = (word ?? '') + ESCAPES[next!]!;
      else yield* tool.fail(`invalid sequence '\\${next!}' in -S`, 125);
    } else if (ch === '$' && quote !== "'") {
      const [whole, name] = /^\$\{([A-Za-z_]\w*)\}/.exec(text.slice(i)) ?? [];
      if (whole === undefined) {
        const rest = text.slice(i);
        yield* tool.fail(`only \${VARNAME} expansion is supported, error at: ${rest}`, 125);
      }
      const value = tool.env[name!];
      if (value !== undefined) word = (word ?? '') + value;
      i += whole!.length - 1;
    } else word = (word ?? '') + ch;
  }
  if (quote !== '') yield* tool.fail('no terminating quote in -S string', 125);
  if (word !== undefined) words.push(word);
  return words;
}

/** Returns the arguments with `-S` expanded in place, since a `#!` line passes them all as one. */
function* splitArguments(tool: Context): Sys<readonly string[]> {
  const args = [...tool.args];
  for (let i = 0; i < args.length; i++) {
    const arg = args[i]!;
    const [found, flags, text] = /^(?:-([iv0]*)S|--split-string(?:=|$))([^]*)$/.exec(arg) ?? [];
    if (found !== undefined) {
      const isApart = text === '' && !arg.endsWith('=');
      if (isApart && args[i + 1] === undefined) break;
      const words = yield* splitWords(tool, isApart ? args[i + 1]! : text!);
      args.splice(i, isApart ? 2 : 1, ...(flags ? [`-${flags}`] : []), ...words);
      i--;
    } else if (/^-[iv0]*[uC]$|^--(?:unset|chdir)$/.test(arg)) i++;
    else if (!arg.startsWith('-') || arg === '-' || arg === '--') break;
  }
  return args;
}

function* changeFolder(tool: Context, path: string, hasCommand: boolean): Sys<void> {
  if (!hasCommand) yield* tool.usage('must specify command with --chdir (-C)');
  const done = yield* sys.attempt(sys.chdir(path));
  if (done instanceof SysError)
    yield* tool.fail(`cannot change directory to '${path}': ${errnoText(done.errno)}`, 125);
}

function* runEnv(tool: Context): Sys<number> {
  const { flags, values, all, operands } = yield* tool.options(
    {
      short: tool.busybox ? 'iu:0' : 'iu:0C:S:v',
      long: {
        'ignore-environment': 'i',
        unset: '=u',
        null: '0',
        ...(tool.busybox ? {} : { chdir: '=C', debug: 'v', 'split-string': '=S' }),
      },
      posix: true,
    },
    tool.busybox ? tool.args : yield* splitArguments(tool),
  );
  let env: Record<string, string> = flags.has('i') || operands[0] === '-' ? {} : { ...tool.env };
  for (const [name, value] of all)
    if (name === 'u') env = Object.fromEntries(Object.entries(env).filter(([k]) => k !== value));
  let i = operands[0] === '-' ? 1 : 0;
  for (; i < operands.length && operands[i]!.includes('='); i++) {
    const cut = operands[i]!.indexOf('=');
    env[operands[i]!.slice(0, cut)] = operands[i]!.slice(cut + 1);
  }
  const command = operands.slice(i);
  if (values.has('C')) yield* changeFolder(tool, values.get('C')!, command.length > 0);
  if (command.length > 0) {
    if (flags.has('v')) {
      const list = command.map((word, at) => `   arg[${at}]= '${word}'\n`).join('');
      yield* tool.say(`executing: ${command[0]!}\n${list}`);
    }
    return yield* becomeProgram(tool, command, env);
  }
  const end = flags.has('0') ? '\0' : '\n';
  for (const [name, value] of Object.entries(env)) yield* tool.print(`${name}=${value}${end}`);
  return 0;
}

export const ENV_TOOL: Tool = {
  name: 'env',
  longNames: true,
  authors: 'Richard Mlynarik, David MacKenzie, and Assaf Gordon',
  usage: 'env [-i0] [-u NAME]... [-] [NAME=VALUE]... [PROG ARGS]',
  gnuUsage: 'Usage: env [OPTION]... [-] [NAME=VALUE]... [COMMAND [ARG]...]',
  run: runEnv,
  usageStatus: 125,
};
