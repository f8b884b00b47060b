/**
 * Submission files. Their checksum detects corruption and casual edits, but anyone can recompute it. So the
 * grader trusts only what a replay of the run confirms.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import * as z from 'zod/mini';
import { english } from '../../i18n/index.ts';
import { encodeUtf8, toHex } from '../../lib/base/index.ts';
import { packText, unpackText } from '../files/index.ts';
import { isSameTerm, MAX_LABS, MAX_STEPS, NAME, type Assignment } from './assignment.ts';
import { LAB_WORK } from './work.ts';

export const SUBMISSION_MAX_BYTES = 20_000_000;
const WORK_MAX_BYTES = 60_000_000;

const SUBMITTED_RUN = z.object({
  /** A saved run, and its typed commands by input ID. */
  run: z.string(),
  lines: z.array(z.tuple([z.number(), z.string()])),
  steps: LAB_WORK,
  /** The guide's state, for continuing on another computer. The grader ignores it. */
  lab: z.optional(z.record(z.string(), z.unknown())),
});
export type SubmittedRun = z.infer<typeof SUBMITTED_RUN>;
const SUBMITTED_PART = z.extend(SUBMITTED_RUN, {
  /** The runs of other tabs, if they have work that this one lacks. */
  others: z.optional(z.array(SUBMITTED_RUN).check(z.maxLength(MAX_STEPS))),
});
export type SubmittedPart = z.infer<typeof SUBMITTED_PART>;
/** One entry per lab of the assignment; null if the student didn't start the lab. */
const PARTS = z.array(z.nullable(SUBMITTED_PART)).check(z.maxLength(MAX_LABS));

const SUBMISSION = z.object({
  assignment: z.string(),
  title: z.string(),
  /** Only for messages, like the title. The checksum covers neither. */
  term: z.optional(z.string()),
  name: NAME,
  /** The name under which the work was started, if the student has changed it since. */
  startedAs: z.optional(NAME),
  handedIn: z.string(),
  checksum: z.string(),
  /** The student's work on all labs (`PARTS`), as compressed JSON. */
  work: z.string(),
});
export type Submission = z.infer<typeof SUBMISSION>;

function checksumOf({ assignment, name, handedIn, work, startedAs }: Omit<Submission, 'checksum'>) {
  const covered = [assignment, name, handedIn, work, ...(startedAs ? [startedAs] : [])];
  return toHex(sha256(encodeUtf8(JSON.stringify(covered))));
}

export const TOO_LARGE = english`too large: a submission can be up to ${SUBMISSION_MAX_BYTES / 1e6} MB, and unpack to ${WORK_MAX_BYTES / 1e6} MB`;

/** Throws if the grader would refuse the file for its size. */
export function writeSubmission(
  { id, title, term }: Assignment,
  name: string,
  parts: readonly (SubmittedPart | null)[],
  handedIn: Date,
  startedAs?: string,
): string {
  const json = JSON.stringify(parts);
  const work = encodeUtf8(json).length > WORK_MAX_BYTES ? undefined : packText(json);
  if (work === undefined || work.length > SUBMISSION_MAX_BYTES - 2000)
    throw new Error(english`it is ${TOO_LARGE}. Every file that you drop on a node counts`);
  const head = { assignment: id, title, term, name, startedAs, handedIn: handedIn.toISOString() };
  const checksum = checksumOf({ ...head, work });
  // Earlier releases would grade only one run, or the wrong variant.
  const version = parts.some((part) => part?.others) ? 3 : startedAs ? 2 : 1;
  return JSON.stringify({ drydock: 'submission', version, ...head, checksum, work }, null, 2);
}

/**
 * Parses a submission. Throws an error with the reason if the text is damaged or isn't a submission for this
 * assignment.
 */
export function readSubmission(text: string, assignment?: Assignment): Submission {
  let value: { version?: unknown };
  if (text.trim() === '') throw new Error(english`empty: the file has no content`);
  if (!/^\s*\{\s*"drydock":\s*"submission"/.test(text))
    throw new Error(english`not a Drydock submission`);
  try {
    value = JSON.parse(text) as typeof value;
  } catch {
    throw new Error(
      text.trimEnd().endsWith('}') ? EDITED : english`truncated: the end of the file is missing`,
    );
  }
  if (typeof value.version === 'number' && value.version > 3)
    throw new Error(english`too new: it needs a newer release of Drydock`);
  const { data } = SUBMISSION.safeParse(value);
  if (!data || data.checksum !== checksumOf(data)) throw new Error(EDITED);
  const foreign = assignment && foreignCause(data, assignment);
  if (foreign) throw new Error(foreign);
  return data;
}

/** The reason to refuse a submission that was made for another assignment. */
export function foreignCause(
  submission: Submission,
  { id, title, term = '' }: Assignment,
): string | undefined {
  if (submission.assignment === id) return undefined;
  if (submission.title !== title)
    return english`for another assignment: “${submission.title.slice(0, 200)}”`;
  return submission.term && !isSameTerm(submission.term, term)
    ? english`for another term: “${submission.term.slice(0, 200)}”`
    : english`for another assignment: it has the same title, so it may be from another term`;
}

const EDITED = english`edited: the file was changed after it was handed in`;

/** Unpacks the student's work on each lab. Throws an error with the reason if it can't be read. */
export function partsIn({ work }: Submission): (SubmittedPart | null)[] {
  const unpacked = unpackText(work, WORK_MAX_BYTES);
  if (unpacked === 'too large') throw new Error(TOO_LARGE);
  try {
    return PARTS.parse(JSON.parse(typeof unpacked === 'string' ? '' : unpacked.text));
  } catch {
    throw new Error(EDITED);
  }
}
