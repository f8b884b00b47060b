/** Paths as moby's `pkg/archive` takes them apart: `dir`, `dir/` and `dir/.` are three things. */
import { baseOf, cleanPath, dirOf } from '../../lib/go-compat';

/** True for a path that ends in `.`: the content of a directory is meant. */
export function meansContent(path: string): boolean {
  return baseOf(path) === '.';
}

/** True for a path that can only be a directory. */
export function assertsDirectory(path: string): boolean {
  return path.endsWith('/') || meansContent(path);
}

/** A cleaned path with the `/` or `/.` that its original ended with. */
export function withEndOf(path: string, original: string): string {
  let text = path;
  if (!meansContent(text) && meansContent(original)) text += text.endsWith('/') ? '.' : '/.';
  if (!text.endsWith('/') && original.endsWith('/')) text += '/';
  return text;
}

/** `SplitPathDirEntry`: a directory and a name in it, which is `.` for the directory's content. */
export function splitEntry(path: string): readonly [dir: string, base: string] {
  let clean = cleanPath(path);
  if (meansContent(path) && !meansContent(clean)) clean += '/.';
  return [dirOf(clean), baseOf(clean)];
}
