/** The gradebook's messages, and their English text. A flag states a fact, and never says who copied. */
import { english, form, formatNumber, plural, t } from '../../i18n/index.ts';
import { word, type Wording } from '../../lib/base/index.ts';
import { savedText } from '../../model/why/saved.ts';
import type { Assignment } from '../class/index.ts';
import type { Obstacle, StuckStep } from './stuck.ts';

export type Flag =
  | {
      readonly kind: 'same-file' | 'same-run';
      readonly names: readonly string[];
      readonly hasMore: boolean;
    }
  | { readonly kind: 'namesake'; readonly file: string; readonly handedIn: string }
  | { readonly kind: 'refused'; readonly file: string; readonly cause: string }
  | { readonly kind: 'repeated'; readonly files: readonly string[] }
  | { readonly kind: 'other-name'; readonly name: string }
  | { readonly kind: 'unrecorded' | 'changed'; readonly step: number }
  | { readonly kind: 'several' | 'chosen'; readonly count: number }
  | { readonly kind: 'accepted' | 'withdrawn'; readonly step: number; readonly answer: string }
  | {
      readonly kind:
        | 'no-submission'
        | 'outdated'
        | 'late'
        | 'corrected'
        | 'foreign'
        | 'anonymous'
        | 'changed-total';
    };

/** In the teacher's time zone, and in digits, because a note is translated only after it is written. */
function localTime(iso: string): string {
  const time = new Date(iso);
  const shifted = new Date(+time - time.getTimezoneOffset() * 60_000);
  return Number.isNaN(+shifted) ? iso : shifted.toISOString().slice(0, 19).replace('T', ' ');
}

/** These are also exported as CSV. */
const FLAGS: Wording<Flag> = {
  'same-file': ({ names, hasMore }) =>
    hasMore
      ? english`Same file as ${names.join(', ')} and others.`
      : english`Same file as ${names.join(', ')}.`,
  'same-run': ({ names, hasMore }) =>
    hasMore
      ? english`Same run as ${names.join(', ')} and others.`
      : english`Same run as ${names.join(', ')}.`,
  namesake: ({ file, handedIn }) =>
    english`One of several with this name: ${file}, handed in ${localTime(handedIn)}.`,
  refused: ({ file, cause }) => english`${file} was refused (${cause}).`,
  repeated: ({ files }) => english`These files hold the same submission: ${files.join(', ')}.`,
  'other-name': ({ name }) => english`The name in the file is “${name}”.`,
  several: ({ count }) => english`The latest of ${count} submissions counts.`,
  chosen: ({ count }) => english`The teacher chose which of ${count} submissions counts.`,
  changed: ({ step }) =>
    english`The result of graded step ${step} has changed since the teacher corrected its points.`,
  'changed-total': () => english`The results have changed since the teacher corrected the total.`,
  'no-submission': () => english`No file was uploaded.`,
  outdated: () => english`This grade is from before the lab was corrected.`,
  corrected: () => english`The teacher corrected the points.`,
  accepted: ({ step, answer }) => english`The teacher accepted “${answer}” in graded step ${step}.`,
  withdrawn: ({ step, answer }) =>
    english`The teacher withdrew “${answer}” as a right answer in graded step ${step}.`,
  unrecorded: ({ step }) =>
    english`This work is from an older version of Drydock, which didn’t record every attempt at graded step ${step}.`,
  foreign: () =>
    english`The teacher accepted this work from another term or copy of the assignment.`,
  anonymous: () => english`The upload is anonymous, so the name comes from the file.`,
  late: () => english`Canvas marked this upload as late.`,
};
export const flagText = (flag: Flag): string => word(FLAGS, flag);

/** Something to know before importing a filled-in sheet. `title` is an assignment's. */
export type Finding =
  | { readonly kind: 'legacy-encoding'; readonly encoding: string; readonly sample: string }
  | { readonly kind: 'omitted'; readonly term: string; readonly assignments: readonly Assignment[] }
  | {
      readonly kind: 'unplaced' | 'no-maximum' | 'no-comment-column' | 'by-group';
      readonly title: string;
    }
  | { readonly kind: 'left-out'; readonly row: number; readonly text: string }
  | { readonly kind: 'new-column'; readonly title: string; readonly max: number }
  | ({ readonly title: string; readonly name: string } & (
      | {
          readonly kind:
            | 'not-in-sheet'
            | 'ambiguous'
            | 'no-grade'
            | 'changed'
            | 'no-submission'
            | 'excused'
            | 'shared'
            | 'typed-name'
            | 'anonymous-name'
            | 'other-upload-name'
            | 'replaced-comment';
        }
      | { readonly kind: 'other-student'; readonly listed: string }
      | { readonly kind: 'replaced'; readonly old: string; readonly grade: number }
    ));

const FINDINGS: Wording<Finding> = {
  'legacy-encoding': ({ encoding, sample }) =>
    t`The sheet isn’t in UTF-8, so it was read as ${encoding}. If “${sample}” is misspelled, save the sheet as CSV UTF-8, and add it again.`,
  omitted: ({ term, assignments }) => {
    const titles = assignments.map(({ title }) => title).join(', ');
    return term === ''
      ? t`Left out, because no term is set: ${titles}.`
      : t`Left out, because they belong to the term “${term}”: ${titles}.`;
  },
  unplaced: ({ title }) => t`${title} has submissions, but isn’t filled in.`,
  'by-group': ({ title }) =>
    t`${title}: each member got the grade of their group. Groups are matched by name, so check that the sheet is for this assignment.`,
  'no-comment-column': ({ title }) =>
    t`${title}: the sheet has no column for your comments. They are on the feedback pages.`,
  'replaced-comment': ({ title, name }) =>
    t`${title}: your comment replaces the one that the sheet had for ${name}.`,
  'other-student': ({ title, name, listed }) =>
    t`${title}: ${name} wasn’t filled in, because the sheet has ${listed} under that number. Check that the sheet is for this assignment. If both are one student, change the name in the gradebook.`,
  'anonymous-name': ({ title, name }) =>
    t`${title}: ${name} was matched by the name in the file, because the upload is anonymous.`,
  'other-upload-name': ({ title, name }) =>
    t`${title}: ${name} was matched by ID, but the upload has another name. If it’s a group’s, check the other members.`,
  'left-out': ({ row, text }) =>
    t`Row ${row} (“${text}”) doesn’t identify a student, so it was left out.`,
  'no-maximum': ({ title }) =>
    t`${title}: the points can’t be scaled without the column’s maximum grade, which isn’t in the sheet.`,
  'new-column': ({ title, max }) =>
    t`${title}: the sheet can’t set a new column’s maximum grade, so check that it is ${max} in your LMS.`,
  'not-in-sheet': ({ title, name }) => t`${title}: no row of the sheet matches ${name}.`,
  ambiguous: ({ title, name }) =>
    t`${title}: several rows or submissions match ${name}, so none was filled in.`,
  'no-grade': ({ title, name }) => t`${title}: ${name} has no grade yet.`,
  changed: ({ title, name }) =>
    t`${title}: ${name} has no grade, because a result has changed since you corrected it.`,
  'no-submission': ({ title, name }) => t`${title}: no submission matches ${name}.`,
  excused: ({ title, name }) => t`${title}: ${name} stays excused.`,
  shared: ({ title, name }) =>
    t`${title}: ${name} was filled in, but has the same file or run as another student.`,
  'typed-name': ({ title, name }) =>
    t`${title}: ${name} was matched by name, because the file didn’t come from an LMS.`,
  replaced: ({ title, name, old, grade }) =>
    t`${title}: the grade of ${name} changes from ${old} to ${grade}.`,
};
export const findingText = (finding: Finding): string => word(FINDINGS, finding);

/** The reason why a student has no total for the assignment with this title. */
export interface Lack {
  readonly kind:
    | 'namesakes'
    | 'changed'
    | 'no-file'
    | 'ungraded'
    | 'written'
    | 'waiting'
    | 'renamed';
  readonly title: string;
  readonly name: string;
}

const LACKS: Wording<Lack> = {
  namesakes: ({ title, name }) => t`${name} (${title}): several submissions have this name.`,
  changed: ({ title, name }) => t`${name} (${title}): a result has changed since you corrected it.`,
  'no-file': ({ title, name }) => t`${name} (${title}): no valid file was uploaded.`,
  written: ({ title, name }) => t`${name} (${title}): a written answer has no points yet.`,
  waiting: ({ title, name }) => t`${name} (${title}): newer work hasn’t been replayed yet.`,
  renamed: ({ title, name }) =>
    t`${name} (${title}): the work was started under a very different name.`,
  ungraded: ({ title, name }) => t`${name} (${title}): a step isn’t graded.`,
};
export const lackText = (lack: Lack): string => word(LACKS, lack);

/**
 * Moodle can't read back a worksheet's dates unless they are in English, and then takes every
 * grade for a newer one.
 */
export const worksheetAdvice = (): string =>
  t`When you upload the sheet, select Moodle’s option “Allow updating records that have been modified more recently in Moodle than in the spreadsheet”. Without it, Moodle may skip students who already have a grade.`;

const duration = (seconds: number) =>
  seconds < 60 ? t`${Math.round(seconds)} s` : t`${Math.round(seconds / 60)} min`;

export const pointsText = (points: number | undefined): string =>
  points === undefined ? '–' : formatNumber(points);

export function stuckText({ started, stuck, medianSeconds, longestSeconds }: StuckStep): string {
  if (started === 0) return t`No graded student started this step.`;
  if (stuck === 0) return t`Nobody was stuck.`;
  return plural(
    stuck,
    form`${stuck} of ${started} was stuck, for ${duration(longestSeconds)}.`,
    form`${stuck} of ${started} were stuck, for a median of ${duration(medianSeconds)} and up to ${duration(longestSeconds)}.`,
  );
}

const OBSTACLES: Wording<Obstacle> = {
  // translators: count is a number of students.
  cause: ({ names: { length: count }, cause }) =>
    plural(
      count,
      form`${count} had this cause: ${savedText(cause!)}`,
      form`${count} had a cause like this: ${savedText(cause!)}`,
    ),
  error: ({ names: { length: students }, text }) =>
    plural(
      students,
      form`${students} got this error: ${text}`,
      form`${students} got this error: ${text}`,
    ),
  check: ({ names: { length: students }, text }) =>
    plural(
      students,
      form`${students} stopped here: ${text}`,
      form`${students} stopped here: ${text}`,
    ),
  unknown: ({ names: { length: students } }) => t`For ${students}, the replay shows no cause.`,
};
export const obstacleText = (obstacle: Obstacle): string => word(OBSTACLES, obstacle);
