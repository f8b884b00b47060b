/**
 * The copy of a gradebook in a live class's folder: which records belong there, and how a browser and the server
 * exchange changes. A removal is recorded under a hash of the record's key, which names no student.
 */
import * as z from 'zod/mini';
import { Fingerprint } from '../../lib/base/index.ts';
import { rowIdOf } from './entries.ts';
import { nameKey } from './names.ts';
import { replaces, type BookRecord, type RecordOf } from './records.ts';
import { seatRowOf } from './waiting.ts';

/** The time at which a browser wrote or removed a record, by `hashOf` the record. */
export const EDITS = z.record(z.string(), z.tuple([z.number(), z.boolean()]));
export type Edits = Record<string, [at: number, isRemoved: boolean]>;

export const TO_FOLDER = z.object({
  /** The `version` of the last reply, or ''. */
  since: z.string(),
  records: z.array(z.unknown()),
  edits: EDITS,
});
export type ToFolder = z.infer<typeof TO_FOLDER>;

export interface FromFolder {
  readonly version: string;
  /** Whether the reply has everything, instead of the changes since the browser's version. */
  readonly isWhole: boolean;
  readonly records: readonly BookRecord[];
  readonly removed: readonly (readonly [hash: string, at: number])[];
}

export const hashOf = ({ kind, of, id }: BookRecord): string =>
  new Fingerprint().text(JSON.stringify([kind, of, id])).digest();

/** The ID of a record's assignment, or '' for a student's name. */
export const assignmentOf = ({ kind, of, id }: BookRecord): string =>
  kind === 'assignment' ? id : of;

export const isNewer = (record: BookRecord, old: BookRecord | undefined): boolean =>
  !old || !replaces(old, record);

export interface ClassScope {
  readonly assignments: ReadonlySet<string>;
  readonly students: readonly { readonly id: string; readonly name: string }[];
}

/** The records of these assignments, without those of students who were removed or are in another class. */
export function classRecords(all: readonly BookRecord[], scope: ClassScope): BookRecord[] {
  const assignments = new Set(
    all.flatMap(({ kind, id }) => (kind === 'assignment' && scope.assignments.has(id) ? id : [])),
  );
  const uploads = classUploads(
    all.filter((record) => record.kind === 'upload').filter(({ of }) => assignments.has(of)),
    scope,
  );
  const rows = new Set(uploads.map((upload) => `${upload.of} ${rowIdOf(upload)}`));
  const results = new Set(uploads.map(({ of, submission }) => `${of} ${submission?.checksum}`));
  const names = new Set(uploads.flatMap(nameIdsOf));
  const own = new Set<BookRecord>(uploads);
  return all.filter((record) => {
    const { kind, of, id } = record;
    if (kind === 'upload') return own.has(record);
    if (kind === 'name') return names.has(id);
    if (kind === 'result') return results.has(`${of} ${id}`);
    if (kind === 'correction') return rows.has(`${of} ${id}`);
    if (kind === 'namesakes') return rows.has(`${of} ${record.rows[0]}`);
    if (kind === 'points' || kind === 'comment') return rows.has(`${of} ${record.row}`);
    return assignments.has(assignmentOf(record));
  });
}

type Upload = RecordOf<'upload'>;

/** A student's handed-in files have no seat, so they are found by name. */
function classUploads(uploads: readonly Upload[], { students }: ClassScope): Upload[] {
  const seats = new Set([undefined, ...students.map(({ id }) => `seat:${id}`)]);
  const hasSeat = (upload: Upload) => seats.has(seatRowOf(upload));
  const nameIn = ({ submission }: Upload) => submission && nameKey(submission.name);
  const strangers = new Set(uploads.filter((upload) => !hasSeat(upload)).map(nameIn));
  for (const { name } of students) strangers.delete(nameKey(name));
  return uploads.filter((upload) =>
    seatRowOf(upload) === undefined ? !strangers.has(nameIn(upload)) : hasSeat(upload),
  );
}

/** The IDs under which the teacher may have renamed an upload's student. */
function nameIdsOf(upload: Upload): string[] {
  const { of, uploader, submission } = upload;
  const names = [uploader?.name, submission?.name, submission?.startedAs];
  const row = rowIdOf(upload);
  return [
    row,
    `row:${of}:${row}`,
    ...names.flatMap((name) => (name ? `name:${nameKey(name)}` : [])),
  ];
}
