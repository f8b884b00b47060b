/** Gradebook files: a header, and then one record per line (JSON Lines), so that a grade can be appended. */
import * as z from 'zod/mini';
import { english } from '../../i18n/index.ts';
import { readAssignment, writeAssignment } from '../class/index.ts';
import { RECORD, type BookRecord } from './records.ts';

export const BOOK_MAX_BYTES = 100_000_000;
export const BOOK_TOO_LARGE = english`A gradebook file can be up to ${BOOK_MAX_BYTES / 1e6} MB.`;
/** A reader of version 2 would take the records of single values for damage. */
const VERSION = 3;
const HEADER = z.object({
  drydock: z.literal('gradebook'),
  version: z.number(),
  records: z.int(),
  /** In a class's folder, the time of each removal, by the hash of the record's key. */
  removed: z.optional(z.record(z.string(), z.number())),
});
type Removals = Readonly<Record<string, number>>;

export const isGradebook = (start: string): boolean =>
  /^\s*\{\s*"drydock":\s*"gradebook"/.test(start);

export const recordLine = (record: object): string => `${JSON.stringify(record)}\n`;

export const writeGradebook = (records: readonly BookRecord[], removed?: Removals): string =>
  [{ drydock: 'gradebook', version: VERSION, records: records.length, removed }, ...records]
    .map(recordLine)
    .join('');

/** Throws an error for the teacher. */
export function readGradebook(text: string): BookRecord[] {
  if (text.length > BOOK_MAX_BYTES) throw new Error(BOOK_TOO_LARGE);
  if (!isGradebook(text)) throw new Error(english`This file isn’t a Drydock gradebook.`);
  const [first, ...lines] = text.trimStart().split('\n');
  const header = attempt(() => HEADER.parse(JSON.parse(first!)));
  if (!header) throw damaged(1);
  if (header.version > VERSION)
    throw new Error(english`This gradebook needs a newer release of Drydock.`);
  const records = lines.flatMap((line, i) => {
    if (line.trim() === '') return [];
    const record = attempt(() => checkedRecord(JSON.parse(line)));
    // An interrupted command can leave half a line at the end.
    if (!record && i < lines.length - 1) throw damaged(i + 2);
    return record ?? [];
  });
  if (records.length < header.records)
    throw new Error(english`The end of this gradebook file is missing.`);
  return records;
}

/** For a text that `readGradebook` accepts. */
export const removalsIn = (text: string): Removals =>
  HEADER.parse(JSON.parse(text.trimStart().split('\n', 1)[0]!)).removed ?? {};

const damaged = (line: number) =>
  new Error(english`Line ${line} of this gradebook file is damaged.`);

/** Throws if the value isn't a valid record. */
export function checkedRecord(value: unknown): BookRecord {
  const record = RECORD.parse(value);
  if (record.kind !== 'assignment') return record;
  if (readAssignment(writeAssignment(record.assignment)).id === record.id) return record;
  // untranslated: no caller shows it
  throw new Error('the assignment has another ID');
}

function attempt<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
