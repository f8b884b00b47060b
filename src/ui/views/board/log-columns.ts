/** The choice of log entries to draw. All logs show the same indexes, so their entries line up. */
import type { BoardEntry } from './board.ts';

type Log = readonly BoardEntry[];

export const entryAt = (log: Log, index: number) => log.find((entry) => entry.index === index);

/**
 * Every index, the most telling first. One command causes many entries, so the newest entries alone would
 * hide both the command and the point where the logs differ.
 */
export function indexesByPriority(logs: readonly Log[]): readonly number[] {
  const newestFirst = (entries: Log) =>
    [...new Set(entries.map(({ index }) => index))].sort((a, b) => b - a);
  const all = newestFirst(logs.flat());
  const writes = logs.map((log) => log.filter(({ isWrite }) => isWrite));
  const hasRivals = (index: number) =>
    new Set(logs.flatMap((log) => entryAt(log, index)?.term ?? [])).size > 1;
  const lastWrites = newestFirst(writes.flatMap((log) => log.slice(-1)));
  const firstMissing = logs.map((log) => (log.at(-1)?.index ?? Infinity) + 1);
  const wanted = [
    ...new Set([
      ...all.filter(hasRivals).slice(-1),
      ...lastWrites.slice(0, 1),
      ...newestFirst(logs.flatMap((log) => log.find(({ state }) => state !== 'committed') ?? [])),
      ...firstMissing.filter((index) => all.includes(index)),
      ...all.slice(0, 1),
      ...lastWrites,
      ...newestFirst(writes.flat()).slice(0, 2),
      ...all,
    ]),
  ];
  // A node reports only its latest entries. One that is far behind shows just its last.
  const oldest = Math.max(...logs.map((log) => log[0]?.index ?? 0));
  const ends = logs.flatMap((log) => log.at(-1)?.index ?? []).filter((index) => index < oldest);
  const shown = wanted.filter((index) => index >= oldest || hasRivals(index));
  return [...new Set(shown.toSpliced(1, 0, ...ends))];
}

/** Fills `room` with columns. `widthOf` gives the least and the ideal width of one. */
export function chooseColumns(
  logs: readonly Log[],
  room: number,
  widthOf: (entries: Log) => readonly [number, number],
) {
  const columns: { index: number; width: number; ideal: number }[] = [];
  let left = room;
  for (const index of indexesByPriority(logs)) {
    const [least, ideal] = widthOf(logs.flatMap((log) => entryAt(log, index) ?? []));
    if (least > left && columns.length > 0) break;
    columns.push({ index, width: Math.min(least, left), ideal });
    left -= least;
  }
  for (const column of columns) {
    const more = Math.max(0, Math.min(left, column.ideal - column.width));
    column.width += more;
    left -= more;
  }
  return columns.sort((a, b) => a.index - b.index);
}
