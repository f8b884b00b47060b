/** A student's assignments and work. The runs themselves are in the run store. */
import * as z from 'zod/mini';
import {
  cellsOfRuns,
  isDone,
  LAB_WORK,
  partsOf,
  passesIn,
  plainName,
  readAssignment,
  runsIn,
  studentCopy,
  variantOf,
  writeAssignment,
} from '../../../labs/class/index.ts';
import type { Assignment, Cell, Part, Terms, WorkByStep } from '../../../labs/class/index.ts';
import { keys, loadRecords, read, remove, update, write } from './record-storage.ts';

export const ASSIGNMENT = 'drydock.assignment.';
export const NAME = 'drydock.name.';
/** The name under which the work was started, if it has been corrected since. */
export const STARTED = 'drydock.started.';
/** A hash of the work in the file that the student last saved. */
export const SAVED = 'drydock.saved.';
/** Followed by `ID.VARIANT.LAB`: a `WorkRecord`. */
export const WORK = 'drydock.work.';
/** For each assignment, the seat whose copy on the class server this browser has taken. */
export const TAKEN = 'drydock.taken.';
// untranslated: in place of a seat, once the student has removed the work
export const REMOVED = 'removed';
/** Followed by `ID.LABEL/VARIANT.LAB`: an earlier attempt in an LMS or, before 1.5, another student's work. */
export const ASIDE = 'drydock.aside.';
/** The teacher's messages that the student hasn't closed. */
export const MESSAGES = 'drydock.messages';
/** In place of an assignment's ID, for the name in a live class. */
export const IN_CLASS = 'class';
// untranslated: a storage key
export const EARLIER_ATTEMPT = 'earlier attempt';

const ID = z.optional(z.string());
const RUN_WORK = z.object({ tab: ID, run: ID, steps: LAB_WORK });
const RUNS = z.optional(z.array(RUN_WORK));
const WORK_RECORD = z.extend(RUN_WORK, { others: RUNS, spare: RUNS });

export interface RunWork {
  /** Identifies the tab that recorded this work. */
  readonly tab?: string | undefined;
  /** The ID of the saved run. */
  readonly run?: string | undefined;
  readonly steps: WorkByStep;
}

/** The work on one lab. Its own fields are those of the run that got furthest. */
export interface WorkRecord extends RunWork {
  /** The runs of other tabs, if they have work that the first lacks. */
  readonly others?: readonly RunWork[] | undefined;
  /** Recent runs that add nothing. They count only if the student continues one. */
  readonly spare?: readonly RunWork[] | undefined;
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

/** Applies a change to the stored work, unless `change` returns undefined. Returns whether the work changed. */
export function changeWork(
  terms: Terms,
  change: (stored: WorkRecord | undefined, isAbsent: boolean) => WorkRecord | undefined,
): boolean {
  const key = keyOf(terms);
  const before = read(key);
  void update(key, (text = '') => {
    const record = change(workIn(text), text === '');
    return record && JSON.stringify(record);
  });
  return read(key) !== before;
}

export const keptWork = (terms: Terms, aside?: string): WorkRecord | undefined =>
  workAt(keyOf(terms, aside));

export const keptRuns = (terms: Terms, aside?: string): RunWork[] =>
  runsIn<RunWork>(keptWork(terms, aside));

/** The student's own account of a lab's counted steps. `current` is the open step. Only grading confirms it. */
export const keptCells = (part: Part, current?: number): Cell[] =>
  cellsOfRuns(part, keptRuns(part.terms), current);

export const workAt = (key: string): WorkRecord | undefined => workIn(read(key) ?? '');

export function workIn(text: string): WorkRecord | undefined {
  try {
    return WORK_RECORD.parse(JSON.parse(text));
  } catch {
    return undefined;
  }
}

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

/** Removes an assignment, the name and the work. Outside a live class, it also removes what is left of one. */
export async function forgetAssignment(id: string, isInClass = false): Promise<void> {
  const work = [placeOf(id), placeOf(id, EARLIER_ATTEMPT)].flatMap(keysFrom);
  const own = [ASSIGNMENT, NAME, STARTED, SAVED].map((start) => start + id);
  const left = isInClass ? [] : [MESSAGES, NAME + IN_CLASS, TAKEN + id];
  if (isInClass) await write(TAKEN + id, REMOVED);
  await Promise.all([...own, ...left, ...work].map(remove));
}

/** The student's own account of the counted steps. */
export function progressIn(assignment: Assignment) {
  const cells = ownAssignment(assignment).parts.flatMap((part) => keptCells(part));
  return { passed: cells.filter(isDone).length, of: cells.length };
}

/** The progress in each assignment that this browser has opened, by ID. */
export async function savedProgress() {
  await loadRecords();
  return new Map(keptAssignments().map((each) => [each.id, progressIn(each)]));
}
