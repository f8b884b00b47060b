/**
 * Tracks a lesson's `cd` commands, so that the files it names resolve against the reader's working directory.
 */
import { cleanPath } from '../../lib/go-compat/index.ts';
import { absolute } from '../format/paths.ts';

/**
 * Once the working directory's path has this many characters, further `cd`s are ignored. Otherwise, a lesson
 * with thousands of `cd`s would make every file path huge and the import slow.
 */
const DEEPEST = 500;
const CD = /(?:^|&&|;)\s*cd(?: +([^\s;&|]+))?\s*(?=$|&&|;)/gm;

/** Resolves `name` relative to `folder`. */
export const pathIn = (folder: string, name: string): string =>
  cleanPath(/^[/~]/.test(name) ? absolute(name.replace(/^~$/, '~/')) : `${folder}/${name}`);

/**
 * Returns the working directory after a command's `cd`s. A `cd` whose target needs shell expansion, such as a
 * variable or a glob, is ignored.
 */
export function folderAfter(folder: string, command: string): string {
  let now = folder;
  for (const [, written = '~'] of command.matchAll(CD)) {
    const name = written.replace(/["']/g, '').replace(/^\$\{?HOME\}?/, '~');
    if (!/[$`*<]|^-$/.test(name) && now.length < DEEPEST) now = pathIn(now, name);
  }
  return now;
}
