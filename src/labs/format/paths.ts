/** Paths in labs. A path without a leading slash is relative to the home directory, where terminals start. */
import { cleanPath } from '../../lib/go-compat/index.ts';

const HOME = '/root';

export const isMarkdown = (name: string): boolean => /\.(mdx?|markdown)$/i.test(name);

export const absolute = (path: string): string =>
  path.startsWith('/') ? path : `${HOME}/${path.replace(/^~\//, '')}`;

/** Normalizes a relative path to match a folder listing: forward slashes and no `./`. */
export const plainPath = (path: string): string => cleanPath(path.replaceAll('\\', '/'));

/**
 * The contents of a file that a lab references, however the path is spelled. Case is ignored too, as on
 * Windows and macOS.
 */
export function fileNamed(files: ReadonlyMap<string, string>, name: string): string | undefined {
  const path = plainPath(name).replace(/^\//, '');
  const text = files.get(name) ?? files.get(path);
  if (text !== undefined) return text;
  const lower = path.toLowerCase();
  for (const [other, own] of files) if (other.toLowerCase() === lower) return own;
  return undefined;
}
