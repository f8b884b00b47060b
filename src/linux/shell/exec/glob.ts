/** Pathname expansion. Models bash `lib/glob/glob.c` and the ash family's `expand.c: expmeta`. */
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { compilePattern, hasMagic, unescapePattern } from './pattern.ts';
import { compareText } from './variables.ts';
import { inBytes } from '../raw-bytes.ts';

export interface GlobOptions {
  readonly extended: boolean;
  readonly dotGlob: boolean;
  readonly globStar: boolean;
  readonly ignoreCase: boolean;
  /** Whether the pattern `.*` also matches the entries `.` and `..`, as it does in dash and ash. */
  readonly dotEntries: boolean;
  /** Whether the `?` wildcard matches one byte instead of one character. */
  readonly countsBytes: boolean;
}

export function* listDirectory(path: string): Sys<readonly { name: string; type: string }[]> {
  const result = yield* sys.attempt(sys.readdir(path));
  return result instanceof SysError ? [] : result;
}

export function* isDirectory(path: string): Sys<boolean> {
  const stat = yield* sys.attempt(sys.stat(path));
  return !(stat instanceof SysError) && stat.type === 'dir';
}

/** Splits a pattern at slashes that are not within brackets. */
function segments(pattern: string): string[] {
  return pattern.split('/');
}

/** Returns the matching names, sorted; empty if none match. */
export function* glob(pattern: string, options: GlobOptions): Sys<string[]> {
  const parts = segments(pattern);
  let found: string[] = [''];
  if (parts[0] === '' && parts.length > 1) {
    found = ['/'];
    parts.shift();
    while (parts[0] === '' && parts.length > 1) parts.shift();
  }
  for (let i = 0; i < parts.length; i++) {
    const part = parts[i]!;
    const last = i === parts.length - 1;
    const next: string[] = [];
    for (const base of found) {
      for (const name of yield* step(base, part, last, options)) next.push(name);
    }
    found = next;
    if (found.length === 0) return [];
  }
  return found.sort(compareText);
}

function* step(base: string, part: string, last: boolean, options: GlobOptions): Sys<string[]> {
  const tail = last ? '' : '/';
  if (part === '') return last ? [base].filter((path) => path !== '') : [`${base}/`];
  if (part === '**' && options.globStar) return yield* deep(base, last, options);
  if (!hasMagic(part, options.extended)) {
    const path = base + unescapePattern(part);
    const fits = last ? yield* sys.exists(path, false) : yield* isDirectory(path);
    return fits ? [path + tail] : [];
  }
  const units = options.countsBytes ? inBytes : (text: string) => text;
  const expression = compilePattern(units(part), options.extended, options.ignoreCase);
  const names: string[] = [];
  const wantsDot = part.startsWith('.') || part.startsWith('\\.');
  const entries = [...(yield* listDirectory(base === '' ? '.' : base))];
  if (wantsDot && options.dotEntries)
    entries.push({ name: '.', type: 'dir' }, { name: '..', type: 'dir' });
  for (const entry of entries) {
    const { name } = entry;
    if (name.startsWith('.') && !wantsDot && !options.dotGlob) continue;
    if (!expression.test(units(name))) continue;
    if (!last && entry.type !== 'dir') {
      if (entry.type !== 'symlink' || !(yield* isDirectory(base + name))) continue;
    }
    names.push(base + name + tail);
  }
  return names;
}

/**
 * `**`: this directory and everything below it. Iterative rather than recursive, since directories can nest
 * to any depth.
 */
function* deep(base: string, last: boolean, { dotGlob }: GlobOptions): Sys<string[]> {
  const out: string[] = last && base === '' ? [] : [base];
  const waiting = [base];
  for (let folder = waiting.pop(); folder !== undefined; folder = waiting.pop()) {
    for (const { name, type } of yield* listDirectory(folder === '' ? '.' : folder)) {
      if (name.startsWith('.') && !dotGlob) continue;
      const isFolder = type === 'dir';
      if (isFolder) waiting.push(`${folder}${name}/`);
      if (last) out.push(folder + name);
      else if (isFolder) out.push(`${folder}${name}/`);
    }
  }
  return out;
}
