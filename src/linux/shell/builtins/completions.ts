/**
 * The `compgen` and `complete` builtins. `complete` accepts rules but never applies them. Models bash
 * `complete.def`.
 */
import { wordTable } from '../../../lib/base/index.ts';
import { sys, type Sys } from '../../kernel/index.ts';
import { glob, listDirectory } from '../exec/glob.ts';
import { countsBytes } from '../exec/locale.ts';
import type { Shell } from '../exec/shell.ts';
import { invalidOption, type Builtin } from './builtin.ts';
import { keywordsOf } from './lookup.ts';
import { append } from '../lists.ts';

const USAGE =
  'compgen [-abcdefgjksuv] [-o option] [-A action] [-G globpat] [-W wordlist] [-F function] [-C command] [-X filterpat] [-P prefix] [-S suffix] [word]';
const ACTIONS: Readonly<Record<string, string>> = wordTable({
  a: 'alias',
  b: 'builtin',
  c: 'command',
  d: 'directory',
  f: 'file',
  k: 'keyword',
  v: 'variable',
});

function* candidates(sh: Shell, action: string): Sys<readonly string[]> {
  switch (action) {
    case 'alias':
      return [...sh.aliases.keys()].sort();
    case 'function':
      return [...sh.functions.keys()].sort();
    case 'keyword':
      return keywordsOf(sh);
    case 'variable':
      return sh.vars.names();
    case 'directory':
    case 'file': {
      const entries = yield* listDirectory('.');
      return entries.filter((e) => action === 'file' || e.type === 'dir').map((e) => e.name);
    }
    case 'builtin':
      return sh.builtinNames();
    case 'command': {
      const names = [...sh.builtinNames(), ...sh.functions.keys(), ...sh.aliases.keys()];
      for (const dir of (sh.vars.get('PATH') ?? '').split(':'))
        for (const entry of yield* listDirectory(dir)) names.push(entry.name);
      return names;
    }
    default:
      return [];
  }
}

function* compgen(sh: Shell, argv: readonly string[]): Sys<number> {
  const found: string[] = [];
  let word = '';
  for (let i = 1; i < argv.length; i++) {
    const arg = argv[i]!;
    if (arg === '-G') {
      const options = {
        extended: sh.shopt.has('extglob'),
        dotGlob: sh.shopt.has('dotglob'),
        globStar: sh.shopt.has('globstar'),
        ignoreCase: sh.shopt.has('nocaseglob'),
        dotEntries: false,
        countsBytes: countsBytes(sh),
      };
      append(found, yield* glob(argv[++i] ?? '', options));
    } else if (arg === '-W')
      append(
        found,
        (argv[++i] ?? '').split(/[ \t\n]+/).filter((w) => w !== ''),
      );
    else if (arg === '-A') append(found, yield* candidates(sh, argv[++i] ?? ''));
    else if (/^-[oPSXFC]$/.test(arg)) i++;
    else if (/^-[a-z]+$/.test(arg)) {
      for (const letter of arg.slice(1)) {
        if (ACTIONS[letter] === undefined) return yield* invalidOption(sh, `-${letter}`, USAGE);
        append(found, yield* candidates(sh, ACTIONS[letter]));
      }
    } else word = arg;
  }
  const fitting = found.filter((name) => name.startsWith(word));
  for (const name of fitting) yield* sys.write(1, `${name}\n`);
  return fitting.length > 0 ? 0 : 1;
}

/** Builtins such as `complete` succeed but do nothing, because the line editor has its own completion rules. */
// eslint-disable-next-line require-yield -- this builtin makes no system calls
function* complete(): Sys<number> {
  return 0;
}

export const COMPLETION_BUILTINS: readonly Builtin[] = [
  { name: 'compgen', only: ['bash'], run: compgen },
  { name: 'complete', only: ['bash'], run: complete },
  { name: 'compopt', only: ['bash'], run: complete },
  { name: 'bind', only: ['bash'], run: complete },
];
