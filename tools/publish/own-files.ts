/** The files that a teacher adds to a checkout for their site: labs, courses and snapshots. */
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import { decodeTextFile } from '../../src/labs/files/index.ts';
import { SITE_LABS } from '../../src/labs/format/collection.ts';

/** Kept apart from the labs, where a repository's Markdown files would be taken for labs. */
export const SITE_SNAPSHOTS = 'site-snapshots';
export const OPTIONS_FILE = 'options.txt';
/** A change to these needs no gate. A snapshot can be a submodule. */
export const OWN_FILES = [SITE_LABS, SITE_SNAPSHOTS, '.gitmodules'];

/**
 * The `--repo`, `--image` and `--include` arguments in a folder's options file, with absolute paths. Throws for
 * any other line, and for a subfolder that no line uses.
 */
export function snapshotArguments(folder: string): string[] {
  if (!existsSync(folder)) return [];
  const file = join(folder, OPTIONS_FILE);
  const lines = existsSync(file) ? decodeTextFile(readFileSync(file)).split('\n') : [];
  const options = lines.flatMap((line, i) => {
    if (/^\s*(#|$)/.test(line)) return [];
    const option = /^(?:(--repo|--image)\s+([^\s=]+=)|--include\s+)(.+)$/.exec(line.trim());
    const [, flag = '--include', name = '', path] = option ?? [];
    if (path) return { flag, name, path: resolve(folder, path) };
    throw new Error(
      `${file}:${i + 1}: expected --repo OWNER/NAME=FOLDER, --image NAME[:TAG]=FOLDER or --include PATH`,
    );
  });
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const prefix = resolve(folder, entry.name) + sep;
    if (entry.isDirectory() && !options.some(({ path }) => (path + sep).startsWith(prefix)))
      throw new Error(`${file}: add a --repo or --image line for the folder ${entry.name}`);
  }
  return options.map(({ flag, name, path }) => `${flag}=${name}${path}`);
}
