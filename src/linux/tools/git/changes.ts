/**
 * Diff output for two sets of files. Models git 2.39 `diff.c`; renames are detected only when the content is
 * identical.
 */
import { differences } from '../../../lib/base/index.ts';
import { type Sys } from '../../kernel/index.ts';
import { sideOf, unified } from '../text/diff.ts';
import { fromByteText } from '../text/byte-text.ts';
import { readBlob, type Entry } from './objects.ts';
import type { Paint } from './paint.ts';
import type { Repository } from './repository.ts';
import type { Change } from './work-tree.ts';

export interface Renamed extends Change {
  /** The path before a rename. */
  readonly old?: string;
}

/** Treats a deleted file and an added file with the same content as a rename. */
export function withRenames(changes: readonly Change[]): Renamed[] {
  const gone = new Map<string, Change>();
  for (const change of changes) if (!change.to && change.from) gone.set(change.from.id, change);
  const moved = new Set<string>();
  const result = changes.map((change): Renamed => {
    const before = change.from ? undefined : gone.get(change.to?.id ?? '');
    if (!before || moved.has(before.path)) return change;
    moved.add(before.path);
    return { ...change, from: before.from!, old: before.path };
  });
  return result.filter(({ path }) => !moved.has(path));
}

/** Loads a file's content from the object store, or from the working tree if it is not stored yet. */
export type Content = (path: string, entry: Entry) => Sys<Uint8Array>;

export const objectsOf =
  (repo: Repository): Content =>
  (_path, { id }) =>
    readBlob(repo, id);

function* sidesOf(change: Renamed, before: Content, after: Content) {
  const none = new Uint8Array(0);
  const from = change.from ? yield* before(change.old ?? change.path, change.from) : none;
  const to = change.to ? yield* after(change.path, change.to) : none;
  const isBinary = [from, to].some((bytes) => bytes.subarray(0, 8000).includes(0));
  const a = sideOf('', from, undefined);
  const b = sideOf('', to, undefined);
  const keys = (side: typeof a) =>
    side.lines.map((line, i) => (side.open && i === side.lines.length - 1 ? `${line}\0` : line));
  return { a, b, isBinary, from, to, hunks: isBinary ? [] : differences(keys(a), keys(b)) };
}

function header(change: Renamed, paint: Paint): string {
  const { path, from, to, old = path } = change;
  const lines = [`diff --git a/${old} b/${path}`];
  if (!from) lines.push(`new file mode ${to!.mode}`);
  if (!to) lines.push(`deleted file mode ${from!.mode}`);
  if (from && to && from.mode !== to.mode)
    lines.push(`old mode ${from.mode}`, `new mode ${to.mode}`);
  if (old !== path) lines.push('similarity index 100%', `rename from ${old}`, `rename to ${path}`);
  const ids = [from, to].map((entry) => (entry?.id ?? '').slice(0, 7) || '0000000');
  const mode = from && from.mode === to?.mode ? ` ${from.mode}` : '';
  if (ids[0] !== ids[1]) lines.push(`index ${ids.join('..')}${mode}`);
  return lines.map((line) => `${paint('bold', line)}\n`).join('');
}

/** Prints the given changes as a patch. */
export function* printPatch(
  repo: Repository,
  changes: readonly Renamed[],
  paint: Paint,
  context = 3,
  after: Content = objectsOf(repo),
): Sys<void> {
  const { tool } = repo;
  for (const change of changes) {
    yield* tool.print(header(change, paint));
    const { a, b, isBinary, hunks } = yield* sidesOf(change, objectsOf(repo), after);
    const names = [
      change.from ? `a/${change.old ?? change.path}` : '/dev/null',
      change.to ? `b/${change.path}` : '/dev/null',
    ] as const;
    if (isBinary) yield* tool.print(`Binary files ${names[0]} and ${names[1]} differ\n`);
    if (hunks.length === 0) continue;
    yield* tool.print(`${paint('bold', `--- ${names[0]}`)}\n${paint('bold', `+++ ${names[1]}`)}\n`);
    const heading = (line: number) => {
      const found = a.lines.slice(0, line).findLast((each) => /^[A-Za-z_$]/.test(each));
      return found === undefined ? '' : ` ${found.slice(0, 80).trimEnd()}`;
    };
    const text = unified(a, b, hunks, context, heading);
    for (const line of text.slice(0, -1).split('\n'))
      yield* tool.print(fromByteText(`${painted(line, paint)}\n`));
  }
}

function painted(line: string, paint: Paint): string {
  if (line.startsWith('+')) return paint('green', line);
  if (line.startsWith('-')) return paint('red', line);
  const [, place, heading] = /^(@@ .*? @@)(.*)$/.exec(line) ?? [];
  return place === undefined ? line : paint('cyan', place) + heading!;
}

interface Count {
  readonly name: string;
  readonly added: number;
  readonly removed: number;
  /** The size change of a binary file. */
  readonly bytes?: string;
}

const nameOf = ({ path, old }: Renamed) => (old === undefined ? path : `${old} => ${path}`);

export function* countLines(
  repo: Repository,
  changes: readonly Renamed[],
  after: Content = objectsOf(repo),
): Sys<Count[]> {
  const counts: Count[] = [];
  for (const change of changes) {
    const { isBinary, hunks, from, to } = yield* sidesOf(change, objectsOf(repo), after);
    counts.push({
      name: nameOf(change),
      added: hunks.reduce((sum, hunk) => sum + hunk.toB - hunk.fromB, 0),
      removed: hunks.reduce((sum, hunk) => sum + hunk.toA - hunk.fromA, 0),
      ...(isBinary ? { bytes: `Bin ${from.length} -> ${to.length} bytes` } : {}),
    });
  }
  return counts;
}

const some = (count: number, one: string, many: string) =>
  count === 0 ? '' : `, ${count} ${count === 1 ? one : many}`;

export function totalOf(counts: readonly Count[]): string {
  const added = counts.reduce((sum, count) => sum + count.added, 0);
  const removed = counts.reduce((sum, count) => sum + count.removed, 0);
  const lines =
    added + removed === 0
      ? ', 0 insertions(+), 0 deletions(-)'
      : some(added, 'insertion(+)', 'insertions(+)') + some(removed, 'deletion(-)', 'deletions(-)');
  return ` ${counts.length} file${counts.length === 1 ? '' : 's'} changed${lines}\n`;
}

/** Formats the output of `--stat`, with lines such as ` a | 3 ++-` that fit in 80 columns. */
export function statText(counts: readonly Count[], paint: Paint): string {
  if (counts.length === 0) return '';
  const sizes = counts.map(({ added, removed }) => added + removed);
  const width = Math.max(...counts.map(({ name }) => name.length));
  const digits = Math.max(...sizes.map((size) => String(size).length));
  const room = Math.max(80 - width - digits - 5, 10);
  const most = Math.max(...sizes);
  const scaled = (n: number) =>
    most <= room || n === 0 ? n : 1 + Math.floor((n * (room - 1)) / most);
  const lines = counts.map(({ name, added, removed, bytes }) => {
    const bar =
      paint('green', '+'.repeat(scaled(added))) + paint('red', '-'.repeat(scaled(removed)));
    const size = String(added + removed).padStart(digits);
    const rest = bytes ?? (added + removed === 0 ? size : `${size} ${bar}`);
    return ` ${name.padEnd(width)} | ${rest}\n`;
  });
  return lines.join('') + totalOf(counts);
}

/**
 * Formats the summary lines for created, deleted and renamed files and for mode changes, such as ` create
 * mode 100644 a`.
 */
export function modeLines(changes: readonly Renamed[]): string {
  return changes
    .map(({ path, old, from, to }) => {
      if (old !== undefined) return ` rename ${old} => ${path} (100%)\n`;
      if (!from) return ` create mode ${to!.mode} ${path}\n`;
      if (!to) return ` delete mode ${from.mode} ${path}\n`;
      return from.mode === to.mode ? '' : ` mode change ${from.mode} => ${to.mode} ${path}\n`;
    })
    .join('');
}
