/** hash, alias, unalias. Models bash `hash.def`, `alias.def` and ash `exec.c`, `alias.c`. */
import { sys, type Sys } from '../../kernel/index.ts';
import { quoteAsh, singleQuote } from '../exec/quoting.ts';
import {
  ALIAS_CHAINS,
  COMMAND_CHAINS,
  inChainOrder,
  remember,
  rememberedPath,
} from '../exec/remembered.ts';
import type { Shell } from '../exec/shell.ts';
import { locate } from '../exec/spawning.ts';
import { invalidOption, parseShortOptions, type Builtin } from './builtin.ts';

function* listRemembered(sh: Shell, reusable: boolean): Sys<number> {
  rememberedPath(sh, '');
  const names = inChainOrder(sh, sh.remembered.keys(), COMMAND_CHAINS);
  if (names.length === 0) {
    if (sh.isBash) yield* sys.write(1, 'hash: hash table empty\n');
    return 0;
  }
  let text = sh.isBash && !reusable ? 'hits\tcommand\n' : '';
  for (const name of names) {
    const { path, hits } = sh.remembered.get(name)!;
    if (reusable) text += `builtin hash -p ${path} ${name}\n`;
    else text += sh.isBash ? `${String(hits).padStart(4)}\t${path}\n` : `${path}\n`;
  }
  yield* sys.write(1, text);
  return 0;
}

function* hash(sh: Shell, argv: readonly string[]): Sys<number> {
  const { flags, rest, bad } = parseShortOptions(argv, sh.isBash ? 'rdlpt' : 'r');
  if (bad) return yield* invalidOption(sh, bad, 'hash [-lr] [-p pathname] [-dt] [name ...]');
  if (flags.has('r')) sh.remembered.clear();
  if (rest.length === 0 && !flags.has('r')) return yield* listRemembered(sh, flags.has('l'));
  const given = flags.has('p') ? rest[0] : undefined;
  let status = 0;
  for (const name of given === undefined ? rest : rest.slice(1)) {
    const known = rememberedPath(sh, name);
    if (flags.has('d') || flags.has('t')) {
      if (!known) {
        yield* sh.complain(`${name}: not found`);
        status = 1;
      } else if (flags.has('d')) sh.remembered.delete(name);
      else yield* sys.write(1, `${rest.length > 1 ? `${name}\t` : ''}${known.path}\n`);
      continue;
    }
    if (given !== undefined) {
      remember(sh, name, given, 0);
      continue;
    }
    if (sh.lookupBuiltin(name)) continue;
    const found = yield* locate(sh, name);
    if (found.kind === 'file') remember(sh, name, found.path, 0);
    else {
      yield* sh.complain(`${name}: not found`);
      status = 1;
    }
  }
  return status;
}

function aliasLine(sh: Shell, name: string, value: string): string {
  if (sh.isBash) return `alias ${name}=${singleQuote(value)}\n`;
  return `${name}=${quoteAsh(value)}\n`;
}

function* listAliases(sh: Shell): Sys<number> {
  const names = [...sh.aliases.keys()];
  const sorted = sh.isBash ? names.sort() : inChainOrder(sh, names, ALIAS_CHAINS);
  for (const name of sorted) yield* sys.write(1, aliasLine(sh, name, sh.aliases.get(name)!));
  return 0;
}

function* alias(sh: Shell, argv: readonly string[]): Sys<number> {
  // Only bash's `alias` accepts options.
  const { flags, rest, bad } = sh.isBash
    ? parseShortOptions(argv, 'p')
    : { flags: new Set<string>(), rest: argv.slice(1), bad: undefined };
  if (bad) return yield* invalidOption(sh, bad, 'alias [-p] [name[=value] ... ]');
  if (rest.length === 0 || flags.has('p')) yield* listAliases(sh);
  let status = 0;
  for (const arg of rest) {
    const cut = arg.indexOf('=', 1);
    const name = cut > 0 ? arg.slice(0, cut) : arg;
    if (cut > 0) {
      if (sh.isBash && /[\s$/`"'\\;&|<>()]/.test(name)) {
        yield* sh.complain(`\`${name}': invalid alias name`);
        status = 1;
      } else sh.aliases.set(name, arg.slice(cut + 1));
      continue;
    }
    const value = sh.aliases.get(arg);
    if (value !== undefined) yield* sys.write(1, aliasLine(sh, arg, value));
    else {
      if (sh.isBash) yield* sh.complain(`${arg}: not found`);
      else yield* sh.stderr(`alias: ${arg} not found\n`);
      status = 1;
    }
  }
  return status;
}

function* unalias(sh: Shell, argv: readonly string[]): Sys<number> {
  const usage = 'unalias [-a] name [name ...]';
  const { flags, rest, bad } = parseShortOptions(argv, 'a');
  if (bad) return yield* invalidOption(sh, bad, usage);
  if (flags.has('a')) {
    sh.aliases.clear();
    return 0;
  }
  if (rest.length === 0 && sh.isBash) {
    yield* sh.stderr(`unalias: usage: ${usage}\n`);
    return 2;
  }
  let status = 0;
  for (const name of rest) {
    if (sh.aliases.delete(name)) continue;
    if (sh.isBash) yield* sh.complain(`${name}: not found`);
    else yield* sh.stderr(`unalias: ${name} not found\n`);
    status = 1;
  }
  return status;
}

export const NAMING_BUILTINS: readonly Builtin[] = [
  { name: 'hash', run: hash },
  { name: 'alias', run: alias },
  { name: 'unalias', run: unalias },
];
