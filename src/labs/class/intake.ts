/** Sorts the files that a teacher hands to the grader into submissions and refusals. Zip files are opened. */
import { unzipSync } from 'fflate';
import { english } from '../../i18n/index.ts';
import { decodeTextFile } from '../files/index.ts';
import type { Assignment } from './assignment.ts';
import { readSubmission, SUBMISSION_MAX_BYTES, TOO_LARGE, type Submission } from './submission.ts';
import { originOf } from './uploader.ts';

export const MAX_FILES = 2000;
export const TOTAL_MAX_BYTES = 500_000_000;
/**
 * The maximum number of entries in the teacher's zip file, and in a nested zip file, such as one that a student
 * uploaded.
 */
const ZIP_ENTRIES = [3 * MAX_FILES, 50];
/** Folders, and the metadata that macOS and Windows add to a zip file. */
const CLUTTER = /\/$|(^|[\\/])(__MACOSX[\\/]|\._|\.DS_Store$|Thumbs\.db$|desktop\.ini$)/i;
/** The unfinished copies of students' work that a killed class server of any release leaves. */
const UNFINISHED = /(^|[\\/])student-[\w-]+[\\/]([\w-]+\.json\.new|\.drydock-[\w-]+\.tmp)$/;

export interface GivenFile {
  readonly name: string;
  readonly size: number;
  read(): Promise<Uint8Array>;
}

export interface RefusedFile {
  readonly file: string;
  readonly cause: string;
}

export interface Accepted {
  readonly file: string;
  readonly submission: Submission;
}

export class Intake {
  private readonly assignment: Assignment | undefined;
  readonly accepted: Accepted[] = [];
  readonly refused: RefusedFile[] = [];
  /** Files that an LMS added. They only show who uploaded. */
  readonly receipts: { readonly file: string }[] = [];
  private bytes = 0;

  /** Without an assignment, it accepts submissions for any. */
  constructor(assignment?: Assignment) {
    this.assignment = assignment;
  }

  async add(file: GivenFile, depth = 0): Promise<void> {
    const { name, size } = file;
    if (originOf(name)?.isReceipt) return void this.receipts.push({ file: name });
    if ([CLUTTER, UNFINISHED].some((each) => each.test(name.replaceAll('\\', '/')))) return;
    const isZip = /\.zip$/i.test(name) && depth < ZIP_ENTRIES.length;
    try {
      if ((!isZip || depth > 0) && size > SUBMISSION_MAX_BYTES) throw new Error(TOO_LARGE);
      // Only accepted files count toward the total limits, so that one student's invalid files can't use them up.
      if (this.bytes + size > TOTAL_MAX_BYTES || this.accepted.length >= MAX_FILES)
        throw new Error(OVER_THE_TOTAL);
      const bytes = await file.read();
      if (isZip) {
        for (const entry of entriesOf(name, bytes, ZIP_ENTRIES[depth]!))
          await this.add(entry, depth + 1);
        return;
      }
      const submission = readSubmission(decodeTextFile(bytes), this.assignment);
      this.bytes += size;
      this.accepted.push({ file: name, submission });
    } catch (error) {
      this.refused.push({ file: name, cause: (error as Error).message });
    }
  }
}

const OVER_THE_TOTAL = english`over the limit: grade up to ${MAX_FILES} files and ${TOTAL_MAX_BYTES / 1e6} MB at a time`;

/** Lists a zip file's entries without unpacking them. */
function entriesOf(zip: string, bytes: Uint8Array, max: number): GivenFile[] {
  const sizes = new Map<string, number>();
  let count = 0;
  unzip(bytes, ({ name, originalSize }) => {
    // A damaged header can claim billions of entries.
    if (++count > max)
      throw new TooMany(english`over the limit: this zip file can have up to ${max} entries`);
    if (!CLUTTER.test(name.replaceAll('\\', '/'))) sizes.set(name, originalSize);
    return false;
  });
  if (sizes.size === 0) throw new Error(english`empty: the zip file contains no files`);
  const read = batchReader(bytes, sizes);
  return [...sizes].map(([name, size]) => ({
    name: `${zip}/${inUtf8(name)}`,
    size,
    read: async () => read(name),
  }));
}

/** Some zip tools write names in UTF-8 without saying so, which makes them look like Latin-1. */
function inUtf8(name: string): string {
  if (/[\u0100-\uffff]/.test(name)) return name;
  const text = new TextDecoder().decode(Uint8Array.from(name, (char) => char.charCodeAt(0)));
  return text.includes('\ufffd') ? name : text;
}

/** Unpacks neighboring entries together, because each pass reads the zip file's whole directory. */
function batchReader(bytes: Uint8Array, sizes: ReadonlyMap<string, number>) {
  let batch: Record<string, Uint8Array> = {};
  const unpack = (first: string, budget: number) => {
    let left = -1;
    return unzip(bytes, ({ name, originalSize }) => {
      // Match the size too, so that a larger entry with the same name can't bypass the size limit.
      if (sizes.get(name) !== originalSize) return false;
      left = name === first ? budget : left - originalSize;
      return left >= 0;
    });
  };
  return (name: string): Uint8Array => {
    try {
      if (!Object.hasOwn(batch, name)) batch = unpack(name, SUBMISSION_MAX_BYTES);
    } catch {
      // The damaged entry may be another student's.
      batch = unpack(name, 0);
    }
    return batch[name]!;
  };
}

class TooMany extends Error {}

function unzip(
  bytes: Uint8Array,
  filter: (entry: { name: string; originalSize: number }) => boolean,
) {
  try {
    return unzipSync(bytes, { filter });
  } catch (error) {
    throw error instanceof TooMany
      ? error
      : new Error(english`unreadable: the zip file is damaged or encrypted`);
  }
}
