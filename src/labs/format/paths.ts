/** Paths as labs write them: without a first slash they are below the home, where terminals begin. */
import { cleanPath } from '../../lib/go-compat';

const HOME = '/root';

export const absolute = (path: string): string =>
  path.startsWith('/') ? path : `${HOME}/${path.replace(/^~\//, '')}`;

/** A relative path as a folder listing has it: forward slashes, and no `./`. */
export const plainPath = (path: string): string => cleanPath(path.replaceAll('\\', '/'));

/** The text of a file that a lab names, however it spells the path. Windows and macOS also ignore letter case. */
export function fileNamed(files: ReadonlyMap<string, string>, name: string): string | undefined {
  const path = plainPath(name).replace(/^\//, '');
  const text = files.get(name) ?? files.get(path);
  if (text !== undefined) return text;
  const lower = path.toLowerCase();
  for (const [other, own] of files) if (other.toLowerCase() === lower) return own;
  return undefined;
}
