/** Follows the `cd` of a lesson, so that a file which it names lies where its reader stands. */
import { cleanPath } from '../../lib/go-compat';
import { absolute } from '../format/paths';

/** Nobody goes that deep, and every file's path would grow with it. */
const DEEPEST = 500;
const CD = /(?:^|&&|;)\s*cd(?: +([^\s;&|]+))?\s*(?=$|&&|;)/gm;

/** `name` as it is meant in `folder`. */
export const pathIn = (folder: string, name: string): string =>
  cleanPath(/^[/~]/.test(name) ? absolute(name.replace(/^~$/, '~/')) : `${folder}/${name}`);

/** Where one stands after a command. What only a shell can tell leaves one where one was. */
export function folderAfter(folder: string, command: string): string {
  let now = folder;
  for (const [, written = '~'] of command.matchAll(CD)) {
    const name = written.replace(/["']/g, '').replace(/^\$\{?HOME\}?/, '~');
    if (!/[$`*<]|^-$/.test(name) && now.length < DEEPEST) now = pathIn(now, name);
  }
  return now;
}
