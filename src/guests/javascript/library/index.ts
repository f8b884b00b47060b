/** The texts of Node's library, by the names of its modules. Those that begin with a line are its own affair. */
import { wordTable } from '../../../lib/base';
import TEXTS from '../texts.json';
import { KNOWN, SMALL } from './small-modules';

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
