/**
 * Assets that a scenario's `index.json` copies to its nodes: single files, directories and glob patterns.
 * Untranslated: its messages are for lab authors.
 */
import { matchPath } from '../../lib/go-compat/index.ts';
import { absolute, plainPath } from '../format/paths.ts';
import type { Asset } from './katacoda-index.ts';
import type { LabText } from './lab-text.ts';

const FOLDER = 'assets/';

export function takeAssets(
  lab: LabText,
  host: string,
  list: readonly Asset[],
  files: ReadonlyMap<string, string>,
): void {
  const node = host.endsWith('2') ? 'node2' : 'node1';
  for (const { file: written, target = '~/', chmod } of list) {
    const file = plainPath(written);
    // Look up the file even though the result is unused. `files` may download files on demand, and the lookup
    // tells it that this one is needed.
    if (!file.includes('*')) files.get(FOLDER + file);
    const found = [...files].flatMap(([name, text]) => {
      const place = name.startsWith(FOLDER) ? placeOf(file, name.slice(FOLDER.length)) : undefined;
      return place === undefined ? [] : [{ place, text }];
    });
    if (found.length === 0) lab.left.add(`the file ${file}, which is missing`);
    const paths: string[] = [];
    for (const { place, text } of found) {
      if (/[\0\ufffd]/.test(text)) lab.left.add(`the file ${place}, which is not a text file`);
      else if (/\s/.test(place)) lab.left.add(`the file ${place}, whose name contains a space`);
      else {
        const path = absolute(`${target.replace(/\/?$/, '/')}${place}`);
        lab.block(`setup ${node} ${path}`, text);
        paths.push(path);
      }
    }
    if (chmod !== undefined && paths.length > 0)
      lab.block(`setup ${node}`, `chmod ${chmod} ${paths.join(' ')}`);
  }
}

/**
 * Returns the path of the file `name` relative to an asset's target directory, or undefined if the asset
 * `file` doesn't include it. A glob keeps each match's full path; a file or directory loses its parent
 * directories.
 */
function placeOf(file: string, name: string): string | undefined {
  if (file.includes('*')) return matches(file.split('/'), name.split('/')) ? name : undefined;
  const isMeant = name === file || name.startsWith(`${file}/`);
  return isMeant ? name.slice(file.lastIndexOf('/') + 1) : undefined;
}

/** Whether a path matches a glob pattern. If a directory matches, so does everything in it. */
function matches(pattern: readonly string[], name: readonly string[]): boolean {
  // For each way of matching the pattern so far, the number of path components that it has consumed.
  let used = new Set([0]);
  for (const part of pattern) {
    const least = Math.min(...used);
    const all = Array.from({ length: name.length + 1 }, (_, i) => i);
    const isNext = (i: number) =>
      part === '**' ? i >= least : used.has(i - 1) && matchPath(part, name[i - 1]!) === true;
    used = new Set(all.filter(isNext));
  }
  return used.size > 0;
}
