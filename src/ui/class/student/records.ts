/** A student's assignments and work. The runs themselves are in the run store. */
import * as z from 'zod/mini';
import {
  LAB_WORK,
  partsOf,
  passedIn,
  plainName,
  readAssignment,
  reportedCells,
  studentCopy,
  variantOf,
  writeAssignment,
} from '../../../labs/class';
import type { Assignment, Part, Terms, WorkByStep } from '../../../labs/class';
import { keys, loadRecords, read, remove, write } from './record-storage';

export const ASSIGNMENT = 'drydock.assignment.';
export const NAME = 'drydock.name.';
/** The name under which the work was started, if it has been corrected since. */
export const STARTED = 'drydock.started.';
export const WORK = 'drydock.work.';
const ASIDE = 'drydock.aside.';
/** The teacher's messages that the student hasn't closed. */
export const MESSAGES = 'drydock.messages';
/** In place of an assignment's ID, for the name in a live class. */
export const IN_CLASS = 'class';
// untranslated: a storage key
export const EARLIER_ATTEMPT = 'earlier attempt';

const WORK_RECORD = z.object({ run: z.optional(z.string()), steps: LAB_WORK });
export interface WorkRecord {
  /** The ID of the lab's saved run. */
  readonly run?: string | undefined;
  readonly steps: WorkByStep;
}

/** An assignment as one student gets it. */
export interface OwnAssignment {
  readonly assignment: Assignment;
  readonly name: string;
  readonly startedAs?: string | undefined;
  readonly parts: readonly Part[];
}

export function ownAssignment(
  assignment: Assignment,
  name = keptName(assignment.id),
): OwnAssignment {
  const startedAs = startingName(assignment, name);
  const parts = partsOf(assignment, variantOf(assignment, name, startedAs));
  return { assignment, name, startedAs, parts };
}

/** The earlier name whose work a student with this name continues, if any. */
function startingName(assignment: Assignment, name: string): string | undefined {
  const earlier = read(STARTED + assignment.id);
  if (!earlier || plainName(earlier) === plainName(name)) return undefined;
  return isSameVariant(assignment, name, earlier) ? earlier : undefined;
}

const isSameVariant = (assignment: Assignment, name: string, earlier: string) =>
  variantOf(assignment, name, earlier) === variantOf(assignment, earlier);

/** Returns the copy that applies: an old link doesn't undo a correction. */
export function keepAssignment(offered: Assignment): Assignment {
  const kept = keptAssignment(offered.id);
  if (kept && (kept.revision ?? 0) > (offered.revision ?? 0)) return kept;
  const assignment = studentCopy(offered);
  void write(ASSIGNMENT + assignment.id, writeAssignment(assignment));
  return assignment;
}

export function keptAssignment(id: string): Assignment | undefined {
  try {
    return readAssignment(read(ASSIGNMENT + id) ?? '');
  } catch {
    return undefined;
  }
}

const keysFrom = (start: string) => keys().filter((key) => key.startsWith(start));

export const keptAssignments = (): Assignment[] =>
  keysFrom(ASSIGNMENT)
    .flatMap((key) => keptAssignment(key.slice(ASSIGNMENT.length)) ?? [])
    .sort((a, b) => a.title.localeCompare(b.title, undefined, { numeric: true }));

export const keptName = (id: string): string => read(NAME + id) ?? '';
export const keepName = (id: string, name: string): void => void write(NAME + id, name);
export const keepStartingName = (id: string, name = ''): void => void write(STARTED + id, name);

/** The name under which the current work was started, if there is any work. */
function authorOf(assignment: Assignment): string | undefined {
  const name = nameWithWork(assignment);
  return name && (startingName(assignment, name) ?? name);
}

/** Whether the current work would continue under this name. */
export const keepsWork = (assignment: Assignment, name: string): boolean =>
  isSameVariant(assignment, name, authorOf(assignment) ?? name);

/** Changes the name of the same student. */
export function changeName(assignment: Assignment, name: string): void {
  const author = authorOf(assignment);
  if (author) keepStartingName(assignment.id, author);
  keepName(assignment.id, name);
}

export const keptNames = (): string[] => [
  ...new Set(keysFrom(NAME).flatMap((key) => read(key) || [])),
];

/** The name in the student's other assignments. It is '' if they differ. */
export function usualName(): string {
  const [name = '', ...others] = keptNames();
  return others.length === 0 ? name : '';
}

/** The start of the keys of an assignment's current work, or of the work that was set aside under a label. */
const placeOf = (id: string, aside?: string) =>
  aside === undefined ? `${WORK}${id}.` : `${ASIDE}${id}.${encodeURIComponent(aside)}/`;
const keyOf = ({ id, variant, part }: Terms, aside?: string) =>
  `${placeOf(id, aside)}${variant}.${part}`;

export const keepWork = (terms: Terms, record: WorkRecord): void =>
  void write(keyOf(terms), JSON.stringify(record));

export const keptWork = (terms: Terms, aside?: string): WorkRecord | undefined =>
  workAt(keyOf(terms, aside));

export const workAt = (key: string): WorkRecord | undefined => workIn(read(key) ?? '');

export function workIn(text: string): WorkRecord | undefined {
  try {
    return WORK_RECORD.parse(JSON.parse(text));
  } catch {
    return undefined;
  }
}

/** The number of passed checks and answered questions, which tells how far the work has got. */
export const passesIn = (work: Pick<WorkRecord, 'steps'> | undefined): number =>
  Object.values(work?.steps ?? {}).flatMap(({ passedAt, answers }) => [
    ...passedAt.filter((at) => at !== null),
    ...Object.values(answers),
  ]).length;

/**
 * The name under which the student has already worked. Another name may get another variant, without that work.
 */
export function nameWithWork(assignment: Assignment): string | undefined {
  const name = keptName(assignment.id);
  const variant = variantOf(assignment, name, startingName(assignment, name));
  const start = `${placeOf(assignment.id)}${variant}.`;
  return name !== '' && keysFrom(start).length > 0 ? name : undefined;
}

/** Makes room for another attempt, without deleting the work. */
export function setAside(id: string, label: string): void {
  const from = placeOf(id);
  const to = placeOf(id, label);
  for (const key of keysFrom(from)) {
    const target = to + key.slice(from.length);
    if (passesIn(workAt(key)) >= passesIn(workAt(target))) void write(target, read(key)!);
    void remove(key);
  }
}

/** Removes an assignment, the name and the work, and what is left of a live class. */
export async function forgetAssignment(id: string): Promise<void> {
  const work = [placeOf(id), placeOf(id, EARLIER_ATTEMPT)].flatMap(keysFrom);
  const names = [NAME + id, STARTED + id, NAME + IN_CLASS];
  await Promise.all([ASSIGNMENT + id, MESSAGES, ...names, ...work].map(remove));
}

/** The student's own account of the counted steps. */
export function progressIn(assignment: Assignment) {
  const cells = ownAssignment(assignment).parts.flatMap((part) =>
    reportedCells(part, keptWork(part.terms)?.steps ?? {}),
  );
  return { passed: passedIn(cells), of: cells.length };
}

/** The progress in each assignment that this browser has opened, by ID. */
export async function savedProgress() {
  await loadRecords();
  return new Map(keptAssignments().map((each) => [each.id, progressIn(each)]));
}
