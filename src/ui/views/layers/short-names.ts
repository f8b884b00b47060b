/** Short forms of names and paths. */
import { shorten } from '../../kit/measure-text.ts';

/** Keeps both ends, because containers of one project differ at the end of their names. */
export function shortName(name: string, length: number): string {
  if (name.length <= length) return name;
  const head = Math.max(1, Math.floor((length - 1) / 3));
  return `${name.slice(0, head)}…${name.slice(name.length - Math.max(1, length - 1 - head))}`;
}

export function shortPath(path: string, length: number): string {
  if (path.length <= length) return path;
  const slash = path.indexOf('/', path.length - length + 1);
  return slash < 0
    ? shorten(path.slice(path.lastIndexOf('/') + 1), length)
    : `…${path.slice(slash)}`;
}
