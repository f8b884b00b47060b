/** pathchk: checks whether a filename is valid here, or portable. Models coreutils `src/pathchk.c`. */
import { SysError, errnoText, sys, type Sys } from '../../kernel/index.ts';
import type { Context, Tool } from '../tool.ts';

/** Length limits of the simulated filesystems, and the minimums that POSIX guarantees. */
const HERE = { name: 255, path: 4095 };
const ANYWHERE = { name: 14, path: 255 };

function* problem(path: string, isPortable: boolean, isStrict: boolean): Sys<string | undefined> {
  const parts = path.split('/').filter((part) => part !== '');
  if (isStrict && parts.some((part) => part.startsWith('-')))
    return `leading '-' in a component of file name '${path}'`;
  if ((isStrict || isPortable) && path === '') return 'empty file name';
  const limits = isPortable ? ANYWHERE : HERE;
  if (isPortable) {
    const odd = /[^A-Za-z0-9._/-]/.exec(path);
    if (odd) return `nonportable character '${odd[0]}' in file name '${path}'`;
  } else {
    const found = yield* sys.attempt(sys.stat(path));
    if (!(found instanceof SysError)) return undefined;
    if (found.errno !== 'ENOENT' || path === '')
      return `${path === '' ? "''" : path}: ${errnoText(found.errno)}`;
  }
  if (path.length > limits.path)
    return `limit ${limits.path} exceeded by length ${path.length} of file name '${path}'`;
  const long = parts.find((part) => part.length > limits.name);
  return long === undefined
    ? undefined
    : `limit ${limits.name} exceeded by length ${long.length} of file name component '${long}'`;
}

function* runPathchk(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({ short: 'pP', long: { portability: 'all' } });
  if (operands.length === 0) yield* tool.usage('missing operand');
  const isPortable = flags.has('p') || flags.has('all');
  const isStrict = flags.has('P') || flags.has('all');
  for (const path of operands) {
    const wrong = yield* problem(path, isPortable, isStrict);
    if (wrong !== undefined) yield* tool.warn(wrong);
  }
  return tool.status;
}

export const pathchk: Tool = {
  name: 'pathchk',
  gnuUsage: 'Usage: pathchk [OPTION]... NAME...',
  only: 'gnu',
  authors: 'Paul Eggert, David MacKenzie, and Jim Meyering',
  run: runPathchk,
};
