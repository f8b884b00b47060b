/** Command lookup builtins: type, command, builtin, enable. Models bash `type.def`, ash `exec.c`. */
import { shortHelp } from '../../../lib/base/index.ts';
import { deeper, sys, type Sys } from '../../kernel/index.ts';
import { printFunction } from '../syntax/index.ts';
import { quoteAsh, singleQuote } from '../exec/quoting.ts';
import { callStack } from '../exec/call-stack.ts';
import { remember, rememberedPath } from '../exec/remembered.ts';
import type { Shell } from '../exec/shell.ts';
import { locate } from '../exec/spawning.ts';
import { invalidOption, parseShortOptions, type Builtin } from './builtin.ts';

const KEYWORDS_BASH = [
  'if',
  'then',
  'else',
  'elif',
  'fi',
  'case',
  'esac',
  'for',
  'select',
  'while',
  'until',
  'do',
  'done',
  'in',
  'function',
  'time',
  '{',
  '}',
  '!',
  '[[',
  ']]',
  'coproc',
];
const KEYWORDS_ASH = [
  '!',
  '{',
  '}',
  'case',
  'do',
  'done',
  'elif',
  'else',
  'esac',
  'fi',
  'for',
  'function',
  'if',
  'in',
  'then',
  'until',
  'while',
];

export function keywordsOf(sh: Shell): readonly string[] {
  if (sh.isBash) return KEYWORDS_BASH;
  return sh.dialect === 'ash' ? KEYWORDS_ASH : KEYWORDS_ASH.filter((k) => k !== 'function');
}

/** The kinds of things that a command name can resolve to, in lookup order. */
type Meaning =
  | { readonly kind: 'alias'; readonly value: string }
  | { readonly kind: 'keyword' }
  | { readonly kind: 'function' }
  | { readonly kind: 'builtin'; readonly special: boolean }
  | { readonly kind: 'file'; readonly path: string };

function* meanings(sh: Shell, name: string, all: boolean, noFunctions = false): Sys<Meaning[]> {
  const out: Meaning[] = [];
  const alias = sh.aliases.get(name);
  if (alias !== undefined && (!sh.isBash || sh.interactive || sh.shopt.has('expand_aliases'))) {
    out.push({ kind: 'alias', value: alias });
  }
  if (keywordsOf(sh).includes(name)) out.push({ kind: 'keyword' });
  if (sh.functions.has(name) && !noFunctions) out.push({ kind: 'function' });
  const builtin = findBuiltin(sh, name);
  if (builtin) out.push({ kind: 'builtin', special: builtin.special === true });
  if (out.length === 0 || all) {
    if (all && !name.includes('/')) {
      for (const dir of (sh.vars.get('PATH') ?? '').split(':')) {
        const found = yield* locate(sh, `${dir}/${name}`);
        if (found.kind === 'file') out.push({ kind: 'file', path: found.path });
      }
    } else {
      const found = yield* locate(sh, name);
      if (found.kind === 'file') out.push({ kind: 'file', path: found.path });
    }
  }
  return out;
}

/** Looks up a builtin through the shell object. Importing the builtin table here would be circular. */
function findBuiltin(sh: Shell, name: string): Builtin | undefined {
  return sh.lookupBuiltin(name);
}

function describe(sh: Shell, name: string, meaning: Meaning): string {
  switch (meaning.kind) {
    case 'alias':
      if (sh.isBash) return `${name} is aliased to \`${meaning.value}'`;
      return `${name} is an alias for ${meaning.value}`;
    case 'keyword':
      return `${name} is a shell keyword`;
    case 'function': {
      if (!sh.isBash) return `${name} is a ${sh.dialect === 'dash' ? 'shell ' : ''}function`;
      return `${name} is a function\n${printFunction(name, sh.functions.get(name)!).trimEnd()}`;
    }
    case 'builtin':
      return `${name} is a ${meaning.special && !sh.isBash ? 'special ' : ''}shell builtin`;
    default: {
      if (rememberedPath(sh, name)?.path === meaning.path) {
        if (sh.isBash) return `${name} is hashed (${meaning.path})`;
        if (sh.dialect === 'dash') return `${name} is a tracked alias for ${meaning.path}`;
      }
      return `${name} is ${meaning.path}`;
    }
  }
}

function* typeBuiltin(sh: Shell, argv: readonly string[]): Sys<number> {
  const { flags, rest, bad } = sh.isBash
    ? parseShortOptions(argv, 'afptP')
    : { flags: new Set<string>(), rest: argv.slice(argv[1] === '--' ? 2 : 1), bad: undefined };
  if (bad) return yield* invalidOption(sh, bad, 'type [-afptP] name [name ...]');
  let status = 0;
  if (sh.dialect === 'ash' && rest[0]?.startsWith('-')) {
    // In ash, any option makes `type` print the same short output as `command -v`.
    for (const name of rest.slice(1)) {
      const meaning = (yield* meanings(sh, name, false))[0];
      if (meaning) yield* sys.write(1, `${terse(sh, name, meaning)}\n`);
      else status = 127;
    }
    return status;
  }
  for (const name of rest) {
    let list = yield* meanings(sh, name, flags.has('a') || flags.has('P'), flags.has('f'));
    if (flags.has('p') || flags.has('P')) list = list.filter((m) => m.kind === 'file');
    if (!flags.has('a')) list = list.slice(0, 1);
    if (list.length === 0) {
      status = sh.isBash ? 1 : 127;
      if (flags.has('t') || flags.has('p') || flags.has('P')) continue;
      if (sh.isBash) yield* sh.complain(`${name}: not found`);
      else yield* sys.write(1, `${name}: not found\n`);
      continue;
    }
    for (const meaning of list) {
      let text = describe(sh, name, meaning);
      if (flags.has('t')) text = meaning.kind;
      else if (flags.has('p') || flags.has('P')) text = meaning.kind === 'file' ? meaning.path : '';
      yield* sys.write(1, `${text}\n`);
      noteFound(sh, name, meaning);
    }
  }
  return status;
}

/** Adds a program that was found in PATH to the shell's hash table. Only dash and ash do this on a lookup. */
function noteFound(sh: Shell, name: string, meaning: Meaning): void {
  if (sh.isBash || meaning.kind !== 'file' || rememberedPath(sh, name)) return;
  remember(sh, name, meaning.path, 0);
}

/** `command -v` output: a form that could be typed as a command. */
function terse(sh: Shell, name: string, meaning: Meaning): string {
  if (meaning.kind === 'alias') {
    const quote = sh.isBash ? singleQuote : quoteAsh;
    return `alias ${name}=${quote(meaning.value)}`;
  }
  return meaning.kind === 'file' ? meaning.path : name;
}

function* commandBuiltin(sh: Shell, argv: readonly string[]): Sys<number> {
  const { flags, rest, bad } = parseShortOptions(argv, 'pvV');
  if (bad) return yield* invalidOption(sh, bad, 'command [-pVv] command [arg ...]');
  if (flags.has('v') || flags.has('V')) {
    let status = rest.length === 0 ? 0 : sh.isBash ? 1 : 127;
    // With several names, `command -v` and `command -V` in dash and ash look up only the first.
    for (const name of sh.isBash ? rest : rest.slice(0, 1)) {
      const meaning = (yield* meanings(sh, name, false))[0];
      if (!meaning) {
        if (flags.has('V')) {
          if (sh.isBash) yield* sh.complain(`${name}: not found`);
          else yield* sys.write(sh.dialect === 'ash' ? 1 : 1, `${name}: not found\n`);
        }
        continue;
      }
      status = 0;
      yield* sys.write(
        1,
        `${flags.has('v') ? terse(sh, name, meaning) : describe(sh, name, meaning)}\n`,
      );
      if (flags.has('V')) noteFound(sh, name, meaning);
    }
    return status;
  }
  if (rest.length === 0) return 0;
  sh.builtin = undefined;
  return yield* runAgain(sh, 'command', rest);
}

function* builtinBuiltin(sh: Shell, argv: readonly string[]): Sys<number> {
  const rest = argv[1] === '--' ? argv.slice(2) : argv.slice(1);
  if (rest.length === 0) return 0;
  if (!findBuiltin(sh, rest[0]!)) {
    yield* sh.complain(`${rest[0]!}: not a shell builtin`);
    return 1;
  }
  return yield* runAgain(sh, 'builtin', rest);
}

/**
 * Runs the command in `words`, skipping leading repeats of `own`, the calling builtin's name. For example,
 * `command command ls` is the same as `command ls`.
 */
function* runAgain(sh: Shell, own: string, words: readonly string[]): Sys<number> {
  const last = words.findIndex((word, i) => word !== own || /^(-|$)/.test(words[i + 1] ?? ''));
  const how = { functions: false, builtins: true };
  return yield* deeper(sh.interp.runWords(sh, words.slice(Math.max(0, last)), how));
}

function* enable(sh: Shell, argv: readonly string[]): Sys<number> {
  const { flags, rest } = parseShortOptions(argv, 'anps');
  for (const name of rest) {
    if (flags.has('n')) sh.disabled.add(name);
    else if (!sh.disabled.delete(name) && !findBuiltin(sh, name)) {
      yield* sh.complain(`${name}: not a shell builtin`);
      return 1;
    }
  }
  return 0;
}

/**
 * The `caller` builtin. Prints where the running function or sourced file was called from or, with a numeric
 * argument, the call site that many frames further up the stack.
 */
function* caller(sh: Shell, argv: readonly string[]): Sys<number> {
  const stack = callStack(sh);
  const index = Number(argv[1] ?? 0);
  const inner = stack[index];
  const outer = stack[index + 1];
  if (!inner || (argv[1] !== undefined && !outer)) return 1;
  const name = argv[1] === undefined ? '' : `${outer!.name} `;
  yield* sys.write(1, `${inner.line} ${name}${outer?.file ?? 'NULL'}\n`);
  return 0;
}

function* help(sh: Shell, argv: readonly string[]): Sys<number> {
  if (sh.dialect === 'ash' || argv.length === 1) {
    yield* sys.write(1, shortHelp(sh.builtinNames(), 'builtins'));
    return 0;
  }
  for (const name of argv.slice(1)) {
    if (findBuiltin(sh, name)) {
      yield* sys.write(1, `${name}: ${name}\n`);
      continue;
    }
    yield* sh.complain(
      `no help topics match \`${name}'.  Try \`help help' or \`man -k ${name}' or \`info ${name}'.`,
    );
    return 1;
  }
  return 0;
}

export const LOOKUP_BUILTINS: readonly Builtin[] = [
  { name: 'type', run: typeBuiltin },
  { name: 'command', run: commandBuiltin },
  { name: 'builtin', only: ['bash'], run: builtinBuiltin },
  { name: 'enable', only: ['bash'], run: enable },
  { name: 'caller', only: ['bash'], run: caller },
  { name: 'help', only: ['bash', 'ash'], run: help },
];
