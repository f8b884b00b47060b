/**
 * Newer work that has no result yet. Until it has one, the student keeps one row with the earlier result, so the
 * teacher can go on grading. That row has no total.
 */
import { groupBy } from '../../model/index.ts';
import type { Gradebook } from './book.ts';
import type { HandIns } from './hand-ins.ts';
import { nameKey } from './names.ts';
import type { RecordOf } from './records.ts';

type Upload = RecordOf<'upload'>;

export const awaitsReplay = (book: Gradebook, { of, submission }: Upload): boolean =>
  !!submission && !book.get('result', of, submission.checksum);

/** The ID of the seat's row that has, or had, this copy of a live class's work. */
export const seatRowOf = ({ id }: Upload): string | undefined => /^seat:\S+/.exec(id)?.[0];

/** The uploads as they were before the seats' newer copies came. `replaced` has the real ones, by row. */
export function beforeNewerCopies(book: Gradebook, all: readonly Upload[]) {
  const uploads = new Set(all);
  const replaced = new Map<string, Upload[]>();
  for (const [row, copies] of groupBy(all, seatRowOf)) {
    const latest = copies.find(({ id }) => id === row);
    if (!latest || !awaitsReplay(book, latest)) continue;
    const earlier = copies
      .filter((each) => !awaitsReplay(book, each))
      .sort((a, b) => a.at - b.at)
      .at(-1);
    if (!earlier) continue;
    replaced.set(latest.id, [latest, earlier]);
    uploads.delete(latest);
    uploads.delete(earlier);
    uploads.add({ ...latest, submission: earlier.submission });
  }
  return { uploads: [...uploads], replaced };
}

/**
 * A file without a result waits in the only graded row with its name. The replay shows whether it belongs
 * there.
 */
export function withWaitingFiles(all: readonly HandIns[]): HandIns[] {
  const rows = [...groupBy(all, ({ upload }) => nameKey(upload.submission?.name ?? '')).values()];
  return rows.flatMap((same) => {
    const [home, other] = same.filter(({ result }) => result);
    const files = same.filter(({ result, uploader }) => !result && !uploader);
    if (!home || other || files.length === 0) return same;
    const ids = [...home.ids, ...files.flatMap((each) => each.ids)];
    const waiting = [...home.waiting, ...files.flatMap(({ uploads }) => uploads)];
    const rest = same.filter((each) => each !== home && !files.includes(each));
    return [{ ...home, ids, waiting }, ...rest];
  });
}
