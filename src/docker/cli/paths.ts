/** Path parsing as in moby's `pkg/archive`, where `dir`, `dir/` and `dir/.` mean three different things. */
import { baseOf, cleanPath, dirOf } from '../../lib/go-compat/index.ts';

/** True for a path that ends in `.`, which refers to a directory's contents. */
export function meansContent(path: string): boolean {
  return baseOf(path) === '.';
}

/** True for a path that can only be a directory. */
export function assertsDirectory(path: string): boolean {
  return path.endsWith('/') || meansContent(path);
}

/** Restores the original path's trailing `/` or `/.` on a cleaned path. */
export function withEndOf(path: string, original: string): string {
  let text = path;
  if (!meansContent(text) && meansContent(original)) text += text.endsWith('/') ? '.' : '/.';
  if (!text.endsWith('/') && original.endsWith('/')) text += '/';
  return text;
}

/**
 * Splits a path into directory and base name (`.` for a directory's contents), like moby's `SplitPathDirEntry`.
 */
export function splitEntry(path: string): readonly [dir: string, base: string] {
  let clean = cleanPath(path);
  if (meansContent(path) && !meansContent(clean)) clean += '/.';
  return [dirOf(clean), baseOf(clean)];
}
