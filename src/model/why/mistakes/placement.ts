/** Repairs of a line's place: another indentation, or a move to where the schema allows its key. */
import type { Fault } from './faults.ts';
import type { Remark } from './mistake.ts';
import type { Repair, Suspect } from './repair.ts';
import {
  childNamed,
  childrenOf,
  endOf,
  isComplete,
  isOpen,
  lineage,
  nameOf,
  neighbor,
  newRow,
  ownerOf,
  parentsOf,
  rewritten,
  shifted,
  shown,
  stepOf,
  parentOf,
  rowsAt,
  keyAt,
  bodyAt,
  type Row,
  type Rows,
} from './rows.ts';
import { isFree, shapeInside, shapeUnder, type Shape } from './shapes.ts';

/** The depth to which a key's place is searched below each of its ancestors. */
const SEARCH_DEPTH = 3;
/** A longer block is too much to give up for a valid file. */
const REMOVED_MAX = 4;

/** `build: PATH` has no room for keys. */
const isShortBuild = (row: Row | undefined): row is Row => row?.key === 'build' && isComplete(row);

/** Turns `build: PATH`, below which keys have been put, into `build:` with `context: PATH`. */
function withContext(rows: Rows, build: Row): Rows {
  const at = rows.indexOf(build);
  const indent = rows[neighbor(rows, at, 1)]?.indent ?? 0;
  const context = newRow(indent, `context: ${build.value}`, build.line);
  return rows.toSpliced(at, 1, rewritten(build, 'build:'), context);
}

/** The place that Docker gives a row. */
function placeOf({ rows, at, row }: Suspect): Omit<Remark, 'remedy'> {
  const parent = parentOf(rows, at);
  const outer = rows[parent];
  const own = { line: row.line, text: nameOf(row) };
  if (!outer) return { ...own, reading: 'top-level' };
  if (isComplete(outer)) return { ...own, reading: 'continued', other: outer.line };
  const isService = outer.key === 'services' && outer.indent === 0 && !row.isItem;
  return { ...own, reading: isService ? 'service-name' : 'inside', owner: ownerOf(rows, parent) };
}

function indentRemark(suspect: Suspect, next: Rows, spaces: number): Remark {
  const { rows, at, row } = suspect;
  const parent = parentOf(rows, at);
  const home = parentOf(next, at);
  const own = { line: row.line, text: nameOf(row), spaces };
  const odd = /[^\S ]/.exec(row.text.slice(0, row.indent))?.[0];
  if (odd) return { ...own, reading: odd === '\t' ? 'tab' : 'odd-space', remedy: 'indent' };
  const before = childrenOf(rows, parent).findLast((each) => each < at);
  const isAligned = before === undefined || rows[before]?.indent === row.indent;
  const siblings = childrenOf(next, home).filter((each) => next[each] === rows[each]);
  const peer = rows[siblings.findLast((each) => each < at) ?? siblings[0] ?? -1];
  if (peer && (!isAligned || parent === home)) {
    const owner = nameOf(peer);
    const other = peer.line;
    return { ...own, reading: 'unaligned', remedy: 'indent', owner, other };
  }
  const remedy = home < 0 ? 'move-to-top' : parent === home ? 'indent' : 'indent-under';
  return { ...placeOf(suspect), remedy, spaces, to: ownerOf(next, home) };
}

/** Shifts the row, its block, or the row with its later siblings, to each level that its neighbors suggest. */
function* indentations(suspect: Suspect): Iterable<Repair> {
  const { rows, at, row, schema, until = at } = suspect;
  const step = stepOf(rows);
  const above = rowsAt(rows, lineage(rows, neighbor(rows, at, -1)));
  const below = rows[neighbor(rows, at, 1)]?.indent ?? 0;
  const levels = new Set([
    0,
    ...above.flatMap(({ indent, isItem }) => [indent, indent + (isItem ? 2 : step)]),
    below,
    below - step,
    below - 2,
  ]);
  const block = endOf(rows, at);
  const run = endOf(rows, at, true);
  const isPlain = !/[^\S ]/.test(row.text.slice(0, row.indent));
  const [, parent = -1, ...outer] = lineage(rows, at);
  const builds = childrenOf(rows, parent).filter((each) => rows[each]?.key === 'build');
  const isField = [parent, ...builds, ...(isOpen(row) ? outer : [])].some((each) =>
    shapeInside(schema, rows, each)?.fields?.has(row.key ?? ''),
  );
  for (const level of levels) {
    const by = level - row.indent;
    if (level < 0 || (by === 0 && isPlain)) continue;
    const holder = above.find(({ indent }) => indent < level);
    if (holder && isComplete(holder)) continue;
    // A key of the schema rarely becomes the name of a variable or a service.
    const home = shapeInside(schema, rows, holder ? rows.indexOf(holder) : -1);
    const isKnown = isField || (isFree(home) && schema.fields?.has(row.key ?? ''));
    const isAbsorbed = isKnown && home?.named && !home.fields?.has(row.key ?? '');
    // A block that is too far to the left seems to include the keys that should follow it.
    const follower = childrenOf(rows, at).find((each) => home?.fields?.has(keyAt(rows, each)));
    const takesNames = shapeUnder(home, row.key ?? '')?.named;
    const early = [until, follower ?? at].filter((each) => each > at && each < block);
    for (const end of new Set([at + 1, block, run, ...early])) {
      const next = rows.map((each, i) => (i >= at && i < end ? shifted(each, by) : each));
      const cost = 1 + 0.03 * Math.abs(by) + (end > block ? 0.5 : end > at + 1 ? 0.2 : 0);
      yield {
        rows: next,
        cost: cost + (isAbsorbed ? 6 : takesNames && end > (follower ?? end) ? 0.1 : 0),
        remark: () => indentRemark(suspect, next, level),
      };
    }
  }
}

/** Moves the rows from `at` up to `end` to the end of a block, below any `added` keys. */
function moved(rows: Rows, at: number, end: number, home: number, added: readonly string[]): Rows {
  const row = rows[at];
  if (!row) return rows;
  const step = stepOf(rows);
  const holder = rows[home];
  const sibling = childrenOf(rows, home).find((each) => each < at || each >= end);
  const indent = rows[sibling ?? -1]?.indent ?? (holder ? holder.indent + step : 0);
  const block = [
    ...added.map((key, i) => newRow(indent + i * step, `${key}:`, row.line)),
    ...rows.slice(at, end).map((each) => shifted(each, indent + added.length * step - row.indent)),
  ];
  if (parentsOf(rows)[at] === home) return rows.toSpliced(at, end - at, ...block);
  const to = home < 0 ? neighbor(rows, rows.length, -1) + 1 : endOf(rows, home);
  return to >= end
    ? rows.toSpliced(to, 0, ...block).toSpliced(at, end - at)
    : rows.toSpliced(at, end - at).toSpliced(to, 0, ...block);
}

/** The paths of keys below a shape that lead to a mapping with this key. */
function pathsTo(key: string, shape: Shape | undefined, depth = SEARCH_DEPTH): string[][] {
  const fields = [...(shape?.fields ?? [])];
  const deeper = (depth > 0 ? fields : []).flatMap(([name, inner]) =>
    pathsTo(key, inner, depth - 1).map((path) => [name, ...path]),
  );
  if (/^[A-Z][A-Z\d_]+$/.test(key) && shape?.fields?.has('environment')) return [['environment']];
  return shape?.fields?.has(key) ? [[], ...deeper] : deeper;
}

/** Moves a key to each place near it where the schema allows it. */
function* moves(suspect: Suspect): Iterable<Repair> {
  const { rows, at, row, schema } = suspect;
  const { key, isItem } = row;
  const parent = parentOf(rows, at);
  if (!key || isItem) return;
  // A key at the wrong level may also belong to the block that ends above it.
  const near = [...lineage(rows, parent), -1, ...lineage(rows, neighbor(rows, at, -1)).reverse()];
  for (const [distance, start] of [...new Set(near)].entries())
    for (const path of pathsTo(key, shapeInside(schema, rows, start))) {
      let home = start;
      let added = path;
      for (let child; added[0] && (child = childNamed(rows, home, added[0])) !== undefined;)
        [home, added] = [child, added.slice(1)];
      // A key such as `build` would change what the service is.
      const isInvented =
        added[0] && shapeUnder(shapeInside(schema, rows, home), added[0])?.takesScalar;
      const holder = rows[home];
      const isShort = isShortBuild(holder);
      if (isInvented || (home === parent && added.length === 0 && !isShort)) continue;
      const to = path.length > 0 ? path.join('.') : ownerOf(rows, home);
      const remedy = isShort ? 'move-under-build' : to === '' ? 'move-to-top' : 'move-under';
      const next = moved(rows, at, endOf(rows, at), home, added);
      yield {
        rows: isShort ? withContext(next, holder) : next,
        cost: 1.8 + 0.1 * distance + 0.4 * added.length,
        remark: () => ({ ...placeOf(suspect), remedy, to }),
      };
    }
}

/** The line above a block is missing: `services:`, or the name of a service. */
function* parents(suspect: Suspect): Iterable<Repair> {
  const { rows, at, row, schema } = suspect;
  const parent = parentOf(rows, at);
  const shape = shapeInside(schema, rows, parent);
  if (!row.key || row.isItem) return;
  const siblings = childrenOf(rows, parent).filter((each) => each >= at);
  const known = siblings.find((each) => shape?.fields?.has(keyAt(rows, each)));
  if (known === at) return;
  const end = endOf(rows, siblings.findLast((each) => each < (known ?? Infinity)) ?? at);
  const wrapped = (home: number, added: string[], to: string, cost: number): Repair => ({
    rows: moved(rows, at, end, home, added),
    cost,
    remark: () => ({
      ...placeOf(suspect),
      remedy: added.length > 0 ? 'add-parent' : 'move-under',
      to,
    }),
  });
  if (shape?.named?.fields?.has(row.key)) yield wrapped(parent, ['app'], 'app', 2.2);
  for (const [name, inner] of (parent < 0 && schema.fields) || []) {
    if (!inner.named) continue;
    const home = childNamed(rows, parent, name);
    const cost = name === 'services' ? 1.8 : 2.6;
    yield home === undefined ? wrapped(parent, [name], name, cost) : wrapped(home, [], name, cost);
  }
}

export const placementRepairs = (suspect: Suspect): Repair[] =>
  [indentations, moves, parents].flatMap((kind) => [...kind(suspect)]);

/** The last resorts for the row of a fault, which give up some of what the user wrote. */
export function* reductions({ rows, at }: Suspect, fault: Fault, plain: Remark): Iterable<Repair> {
  const { kind, twin, shape, row } = fault;
  const end = endOf(rows, at);
  if (twin && end > at + 1 && isOpen(twin)) {
    const first = neighbor(rows, at, 1);
    const merged = moved(rows, first, end, rows.indexOf(twin), []).filter((each) => each !== row);
    yield { rows: merged, cost: 3, remark: () => ({ ...plain, remedy: 'merge' }) };
  }
  const parent = parentOf(rows, at);
  if (kind === 'pair' && shape?.items?.takesScalar && parent >= 0 && isOpen(row) && !row.isItem) {
    const items = rowsAt(rows, childrenOf(rows, parent)).map((each) =>
      rewritten(each, `- ${each.key}`),
    );
    yield {
      rows: rows.toSpliced(at, endOf(rows, parent) - at, ...items),
      cost: 4,
      remark: () => ({ ...plain, remedy: 'write', to: shown(bodyAt(items, 0)) }),
    };
  }
  const isFence = (each: { body: string }) => each.body.startsWith('```');
  const isSpare =
    ['unknown-key', 'duplicate', 'empty'].includes(kind) && row.key === (fault.key ?? fault.owner);
  if (isFence(row) || (isSpare && end - at <= REMOVED_MAX))
    yield {
      rows: isFence(row) ? rows.filter((each) => !isFence(each)) : rows.toSpliced(at, end - at),
      cost: 6,
      remark: () => ({ ...plain, remedy: kind === 'empty' ? 'fill' : 'remove' }),
    };
}
