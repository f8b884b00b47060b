/** Work that was started under a very different name. Only the teacher knows whether that was the same student. */
import { isSimilarName } from '../class/index.ts';
import type { Gradebook } from './book.ts';
import type { HandIns } from './hand-ins.ts';
import { isNameOf, nameKey } from './names.ts';
import type { RecordOf } from './records.ts';

/** The earlier name, unless the change only corrected it, or the LMS knows the student by it. */
export function otherAuthorOf({ upload: { submission }, uploader }: HandIns): string | undefined {
  const { name = '', startedAs } = submission ?? {};
  if (startedAs === undefined || isSimilarName(name, startedAs)) return undefined;
  return uploader && isNameOf(startedAs, uploader) ? undefined : startedAs;
}

/** An answer about namesakes has this in place of the second row. */
function changeIn({ upload: { submission } }: HandIns): string {
  const { name, startedAs = name } = submission!;
  return `started:${nameKey(startedAs)}:${nameKey(name)}`;
}

/** Whether the teacher said that both names are one student's. After a no, newer work is asked about again. */
export function isSameAuthor(row: HandIns, answers: readonly RecordOf<'namesakes'>[]) {
  const { isSame, passedOver } =
    answers
      .filter(({ rows }) => rows[1] === changeIn(row))
      .sort((a, b) => a.at - b.at)
      .at(-1) ?? {};
  if (isSame) return true;
  return passedOver === row.upload.submission!.checksum ? false : undefined;
}

/** After a no, the work counts for the earlier name, unless an LMS says who uploaded it. */
export function answerAuthor(book: Gradebook, row: HandIns, isSame: boolean): void {
  const { of, submission } = row.upload;
  const rows: [string, string] = [row.id, changeIn(row)];
  const passedOver = submission!.checksum;
  book.put({ kind: 'namesakes', of, id: rows.join(' '), rows, isSame, passedOver });
}
