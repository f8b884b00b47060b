/**
 * Assignments. An assignment contains the text of its labs, so a later edit or release doesn't change what
 * students do and what is graded. It travels as a JSON file or in a link.
 */
import * as z from 'zod/mini';
import { english } from '../../i18n/index.ts';
import { distance, Fingerprint } from '../../lib/base/index.ts';
import { LINK_MAX_LENGTH, packText, unpackText } from '../files/index.ts';
import { LAB_FILE } from '../format/problems.ts';
import { parseLab } from '../format/read-lab.ts';
import type { Lab, LabStep } from '../lab/lab.ts';
import { examFiles } from './exam-paper.ts';
import { TERMS_FILE, withTerms, type Terms } from '../variants/terms.ts';
import { VARIATION, varyFiles, type FileList } from '../variants/variation.ts';

export const MAX_LABS = 20;
export const MAX_STEPS = 200;
export const ASSIGNMENT_MAX_BYTES = 4_000_000;
export const NAME_MAX = 60;
export const ASSIGNMENT_HASH = '#assignment=';

const VERSION = 2;
const TITLE = z.string().check(z.minLength(1), z.maxLength(200));
const FILES = z.array(z.tuple([z.string(), z.string()]));

export const ASSIGNMENT = z.object({
  drydock: z.literal('assignment'),
  /** Exams have version 2, so that earlier releases refuse them instead of treating them as practice. */
  version: z.literal([1, VERSION]),
  /** Work, variants and grades are tied to the ID. A correction keeps it, and a new term gets a new one. */
  id: z.string().check(z.regex(/^[a-z\d]{8,32}$/)),
  /** The number of corrections so far. Of two copies with the same ID, the higher revision applies. */
  revision: z.optional(z.int().check(z.nonnegative())),
  title: TITLE,
  /** The course that the assignment belongs to. Weeks count from 1. */
  course: z.optional(
    z.object({ id: TITLE, title: TITLE, week: z.optional(z.int().check(z.positive())) }),
  ),
  /** In the teacher's copy that `drydock site` writes: the ID of the week, whose exam it grades in any term. */
  everyTermOf: z.optional(TITLE),
  /** The school term, such as "Fall 2027". */
  term: z.optional(TITLE),
  /** The percentage of the counted steps that a student needs to pass. */
  passingScore: z.optional(z.int().check(z.gte(1), z.lte(100))),
  /** Marks an exam, and says whose copy this is. Only the teacher's has solutions and marked answers. */
  exam: z.optional(z.enum(['teacher', 'student'])),
  allowsHints: z.boolean(),
  allowsSolutions: z.boolean(),
  /** Whether students can ask Why?. The default is `allowsHints`. */
  allowsWhy: z.optional(z.boolean()),
  /** Marks a course's practice lab with sample answers. Nobody grades it, so students get all of its text. */
  showsSamples: z.optional(z.boolean()),
  /**
   * Whether the page follows the browser's language. Assignments of earlier releases lack this, and stay English.
   */
  multilingual: z.optional(z.boolean()),
  labs: z
    .array(
      z.object({
        files: FILES,
        /** The files before each correction of a check, answer or setup. Only the grader reads them. */
        earlier: z.optional(z.array(FILES)),
        /** The indexes of the lab steps that count toward the grade. */
        counted: z.array(z.int().check(z.nonnegative())),
        varies: z.optional(VARIATION),
        /** In the students' copy of an exam, for each variation: the steps that call for a fault, if any do. */
        faultSteps: z.optional(z.array(z.array(z.int()))),
        /**
         * For a lab that starts from a saved run: that run's input count and hash, used to verify that a
         * student's run begins with it.
         */
        beginning: z.optional(z.object({ inputs: z.int(), digest: z.string() })),
      }),
    )
    .check(z.minLength(1), z.maxLength(MAX_LABS)),
});
export type Assignment = z.infer<typeof ASSIGNMENT>;

/** A student's name has no control characters and no marks that reorder text. */
export const NAME = z
  .string()
  .check(z.maxLength(NAME_MAX), z.regex(/^(?=.*\S)[^\p{Cc}\u202a-\u202e\u2066-\u2069]+$/u));

/** Two spellings of a name are the same student if they differ only in case and spacing. */
export const plainName = (name: string): string =>
  name.normalize('NFKC').trim().replace(/\s+/g, ' ').toLowerCase();

export const isSameTerm = (a: string, b: string): boolean => plainName(a) === plainName(b);

/** Whether a lab step can be graded, which requires a check or a question. */
export const isGradable = ({ checks, parts }: LabStep): boolean =>
  checks.length > 0 || parts.some((part) => 'question' in part || part.kind === 'open');

/** Whether two names could be one student's: apart from typos, each word of one is a word of the other. */
export function isSimilarName(a: string, b: string): boolean {
  const [one = [], other = []] = [a, b].map((name) => plainName(name).match(/[^\s,.-]+/g) ?? []);
  const isNear = (x: string, y: string) => {
    const length = Math.max(x.length, y.length);
    return distance(x, y) <= (length < 2 ? 0 : length < 6 ? 1 : 2);
  };
  const covers = (some: string[], all: string[]) =>
    some.length > 0 && some.every((word) => all.some((each) => isNear(word, each)));
  return covers(one, other) || covers(other, one) || one.join('') === other.join('');
}

/**
 * `startedAs` is the student's name before a correction. Its variant stays only if the names are similar, or a new
 * name would be enough to hand in a classmate's work.
 */
export function variantOf({ id, labs, exam }: Assignment, name: string, startedAs = name): string {
  if (!exam && !labs.some(({ varies }) => varies)) return '';
  const chosen = isSimilarName(name, startedAs) ? startedAs : name;
  return new Fingerprint().text(id).text(plainName(chosen)).digest();
}

/** One lab of an assignment, as one student gets it. */
export interface Part {
  readonly terms: Terms;
  readonly files: FileList;
  readonly lab: Lab;
  readonly counted: readonly number[];
}

/**
 * Builds an assignment's labs for one student. If `variant` is '', the labs keep their original names, ports
 * and nodes. Throws if a lab is invalid.
 */
export function partsOf(
  { id, labs, exam, allowsHints, allowsSolutions, allowsWhy }: Assignment,
  variant: string,
) {
  return labs.map(({ files, counted, varies }, part): Part => {
    const written = exam ? examFiles(files, variant) : files;
    const terms = { id, part, variant, allowsHints, allowsSolutions, allowsWhy };
    const own = new Map(varies && variant ? varyFiles(written, varies, variant) : written);
    // The grader reads an exam's solutions, to tell which steps call for a fault.
    const shown = { ...terms, allowsSolutions: allowsSolutions || exam === 'teacher' };
    // untranslated: an ID
    const lab = withTerms(parseLab(`lab ${part + 1}`, own.get(LAB_FILE) ?? '', own), shown);
    return {
      terms,
      lab,
      counted,
      files: [...own.set(TERMS_FILE, JSON.stringify({ ...terms, varies }))],
    };
  });
}

/** The JSON in an assignment's file or link, before validation. */
export function assignmentJson(text: string): object {
  if (text.length > ASSIGNMENT_MAX_BYTES) throw new Error(TOO_LARGE);
  const [, packed] = /^\s*[^\s{]*#assignment=(\S*)\s*$/.exec(text) ?? [];
  let value: { drydock?: unknown; version?: unknown } | null;
  const json = packed === undefined ? text : unpackLink(packed);
  try {
    value = JSON.parse(json) as typeof value;
  } catch {
    const isOurs = /"drydock":\s*"assignment"/.test(json);
    throw new Error(
      isOurs ? english`the assignment is incomplete or damaged` : english`it isn’t an assignment`,
    );
  }
  if (value?.drydock !== 'assignment') throw new Error(english`it isn’t an assignment`);
  if (typeof value.version === 'number' && value.version > VERSION)
    throw new Error(english`the assignment needs a newer release of Drydock`);
  return value;
}

/** Reads an assignment's file, or its link. Throws an error for the user. */
export function readAssignment(text: string): Assignment {
  const value = assignmentJson(text);
  if ('builtIn' in value)
    throw new Error(
      english`a short link doesn’t contain its labs. Use the assignment’s file instead`,
    );
  const { data, error } = ASSIGNMENT.safeParse(value);
  if (!data)
    throw new Error(english`the assignment has an invalid "${error.issues[0]!.path.join('.')}"`);
  const parts = partsOf(data, '');
  for (const { lab, counted } of parts) {
    const isCountable = (step: number, i: number) =>
      step > (counted[i - 1] ?? -1) && lab.steps[step] && isGradable(lab.steps[step]);
    if (!counted.every(isCountable))
      throw new Error(english`the assignment counts a step of “${lab.title}” that can’t be graded`);
  }
  const steps = parts.flatMap(({ counted }) => counted).length;
  if (steps < 1 || steps > MAX_STEPS)
    throw new Error(english`an assignment must count 1 to ${MAX_STEPS} steps, not ${steps}`);
  return data;
}

const TOO_LARGE = english`an assignment can be up to ${ASSIGNMENT_MAX_BYTES / 1e6} MB`;

function unpackLink(packed: string): string {
  const unpacked = unpackText(packed, ASSIGNMENT_MAX_BYTES);
  if (typeof unpacked === 'object') return unpacked.text;
  if (unpacked === 'too large') throw new Error(TOO_LARGE);
  throw new Error(
    unpacked === 'cut'
      ? english`the link is cut off. Ask for it again`
      : english`the link is damaged. Ask for it again`,
  );
}

export const writeAssignment = (assignment: Assignment): string => JSON.stringify(assignment);

/** The URL fragment of an assignment's link; undefined if the link would be too long for browsers. */
export function assignmentHash(assignment: Assignment, max = LINK_MAX_LENGTH): string | undefined {
  const hash = ASSIGNMENT_HASH + packText(writeAssignment(assignment));
  return hash.length > max ? undefined : hash;
}

/** Joins words into a name that every file system accepts. */
export function fileName(words: readonly string[], extension: string): string {
  const plain = words.map((word) =>
    word
      .match(/[\p{L}\p{N}]+/gu)
      ?.join('-')
      .slice(0, 40),
  );
  return `${plain.filter(Boolean).join('_') || 'drydock'}.${extension}`;
}
