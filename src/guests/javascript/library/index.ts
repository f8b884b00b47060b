/** Sources of Node's standard library, by module name. Names that start with an underscore are internal. */
import { wordTable } from '../../../lib/base/index.ts';
import TEXTS from '../texts.json' with { type: 'json' };
import { KNOWN, SMALL } from './small-modules.ts';

const FOLDER = 'library/';
const OWN = Object.entries(TEXTS)
  .filter(([path]) => path.startsWith(FOLDER) && path !== 'library/prelude.js')
  .map(([path, text]): [string, string] => [path.slice(FOLDER.length, -'.js'.length), text]);

/** What the language has that takes functions, which runs before all else. */
export const PRELUDE = TEXTS['library/prelude.js'];
export const SOURCES: Readonly<Record<string, string>> = Object.freeze(
  wordTable({
    ...Object.fromEntries(OWN),
    ...SMALL,
  }),
);
export const UNKNOWN_MODULES: readonly string[] = KNOWN.split(' ');
