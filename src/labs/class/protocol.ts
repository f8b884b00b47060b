/**
 * The messages of a live class, as JSON over WebSockets, and their limits. The server validates what it receives.
 */
import * as z from 'zod/mini';
import { ASSIGNMENT, MAX_STEPS, NAME, type Assignment } from './assignment.ts';
import { CELL } from './sheet.ts';

export const STUDENT_PATH = '/class/student';
export const TEACHER_PATH = '/class/teacher';
/** The URL path to which a student posts their run, after agreeing to show it to the teacher. */
export const RUN_PATH = '/class/run';
/** Lists the page's files, for a student's browser to cache. */
export const FILES_PATH = '/class/files';
/** Followed by an assignment's ID, the URL path of the server's copy of a student's work. */
export const WORK_PATH = '/class/work/';
/** The query that marks a posted copy as handed in. The server keeps that one beside later ones. */
export const HANDED_IN = '?handed-in';
/**
 * Followed by an assignment's ID, the teacher's list of those copies. One more part, a seat's ID, gives
 * that seat's copies, oldest first.
 */
export const COPIES_PATH = '/class/copies/';
/** The teacher's page posts its changes to the gradebook here, and gets those of other browsers. */
export const BOOK_PATH = '/class/gradebook';
export const JOIN_HASH = '#join';

export const LIMITS = {
  students: 300,
  /** Large enough for a student's status message for the largest allowed assignment. */
  messageBytes: 128 * 1024,
  messagesPer10Seconds: 50,
  /** A whole class behind NAT shares this limit. At this rate, guessing a code still takes years. */
  wrongCodesPerMinute: 100,
  connectionsPerStudent: 4,
  connections: 1000,
  runBytes: 2_000_000,
  workBytes: 4_000_000,
  assignments: 50,
  assignmentsBytes: 12_000_000,
  /** How long a seat that the teacher has given back can be taken. */
  openSeatMinutes: 15,
  noticeLength: 500,
} as const;

/** WebSocket close codes. After `REFUSED`, a client doesn't reconnect. */
export const REFUSED = 4000;
export const TRY_LATER = 4001;

const text = (max: number) => z.string().check(z.maxLength(max));

export const STATUS = z.object({
  assignment: text(32),
  cells: z.array(CELL).check(z.maxLength(MAX_STEPS)),
  /** The index of the cell whose step the student has open. */
  current: z.optional(z.int().check(z.nonnegative())),
  hasHandUp: z.boolean(),
  /** The student's nodes, for a thumbnail. */
  nodes: z
    .array(
      z.object({
        name: text(12),
        state: z.enum(['off', 'alone', 'worker', 'manager', 'leader']),
        containers: z.int().check(z.nonnegative()),
      }),
    )
    .check(z.maxLength(24)),
});
/** A student's whole progress. Each status replaces the last, so sending one twice is harmless. */
export type Status = z.infer<typeof STATUS>;

/** What a fault from the teacher did in one student's page. `error` is the output of `chaos`. */
const FAULT_OUTCOME = z.object({
  kind: z.enum(['applied', 'no-lab', 'failed']),
  error: z.optional(text(LIMITS.noticeLength)),
});
export type FaultOutcome = z.infer<typeof FAULT_OUTCOME>;

export const FROM_STUDENT = z.discriminatedUnion('type', [
  z.object({ type: z.literal('join'), code: text(20), name: NAME }),
  /** `seen` is the ID of the last message from the teacher that the student received. */
  z.object({ type: z.literal('resume'), token: text(64), seen: z.number() }),
  z.object({ type: z.literal('status'), number: z.number(), status: STATUS }),
  z.object({ type: z.literal('decline') }),
  z.object({ type: z.literal('outcome'), notice: z.number(), outcome: FAULT_OUTCOME }),
]);
export type FromStudent = z.infer<typeof FROM_STUDENT>;

export interface Notice {
  readonly id: number;
  /** The text to show or, if `isFault` is set, the arguments of a `chaos` command. */
  readonly text: string;
  readonly isFault: boolean;
  /** Whether the notice is for one student rather than the whole class. */
  readonly isPersonal: boolean;
}

export type ToStudent =
  | {
      readonly type: 'welcome';
      readonly token: string;
      readonly name: string;
      readonly seen: number;
      readonly assignment: Assignment | undefined;
      readonly earlier: readonly Assignment[];
    }
  /** Acknowledges that the server has saved the student's status message with this number to disk. */
  | { readonly type: 'saved'; readonly number: number }
  | { readonly type: 'notice'; readonly notice: Notice }
  | { readonly type: 'ask' };

const NOTICE_TEXT = text(LIMITS.noticeLength).check(z.minLength(1));
export const FROM_TEACHER = z.discriminatedUnion('type', [
  z.object({ type: z.literal('assign'), assignment: ASSIGNMENT }),
  z.object({ type: z.literal('message'), text: NOTICE_TEXT, to: z.optional(z.string()) }),
  z.object({ type: z.literal('fault'), text: NOTICE_TEXT }),
  z.object({ type: z.literal('ask'), id: z.string() }),
  z.object({ type: z.literal('remove'), id: z.string() }),
  /** Lets a student join again under the same name. Without `id`, it applies to everyone who is offline. */
  z.object({ type: z.literal('reseat'), id: z.optional(z.string()) }),
  /** Removes an assignment, with the students' progress in it. */
  z.object({ type: z.literal('withdraw'), id: ASSIGNMENT.shape.id }),
]);
export type FromTeacher = z.infer<typeof FROM_TEACHER>;

export interface LiveStudent {
  readonly id: string;
  readonly name: string;
  readonly isOnline: boolean;
  /** The time until which a seat that the teacher gave back can be taken. It is 0 once it has been. */
  readonly openUntil?: number;
  readonly status: Status | undefined;
  /** The progress in earlier assignments. An update leaves it out if it hasn't changed. */
  readonly earlier?: readonly Status[] | undefined;
}

/** The server's copy of a student's work on one assignment. */
export interface ListedCopy {
  readonly seat: string;
  readonly name: string;
  /** Changes whenever the copy does. */
  readonly version: string;
}

export interface ClassAddress {
  /** The address at which students join the class. */
  readonly address: string;
  /** The same on the computer's other networks. */
  readonly otherAddresses: readonly string[];
  /** Set if the students joined at another address, until the teacher gives all seats back. */
  readonly formerAddress: string | undefined;
}

export type ToTeacher =
  | (ClassAddress & {
      readonly type: 'class';
      readonly code: string;
      readonly assignment: Assignment | undefined;
      readonly earlier: readonly Assignment[];
      readonly students: readonly LiveStudent[];
    })
  | { readonly type: 'student'; readonly student: LiveStudent }
  /** `hash` is the URL fragment that opens the run; undefined if the student declined. */
  | { readonly type: 'run'; readonly id: string; readonly hash: string | undefined }
  /** A fault is on its way to these students, by ID. */
  | { readonly type: 'fault'; readonly text: string; readonly students: readonly string[] }
  /** A student's answer to the latest fault. */
  | { readonly type: 'outcome'; readonly id: string; readonly outcome: FaultOutcome }
  | { readonly type: 'error'; readonly text: string };
