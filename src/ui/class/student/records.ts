/** A student's assignments and work. The runs themselves are in the run store. */
import * as z from 'zod/mini';
import {
  LAB_WORK,
  partsOf,
  passedIn,
  readAssignment,
  reportedCells,
  studentCopy,
  variantOf,
  writeAssignment,
} from '../../../labs/class';
import type { Assignment, Part, Terms, WorkByStep } from '../../../labs/class';
import { keys, loadRecords, read, remove, write } from './record-storage';

const ASSIGNMENT = 'drydock.assignment.';
const NAME = 'drydock.name.';
const WORK = 'drydock.work.';
const ASIDE = 'drydock.aside.';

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
  readonly parts: readonly Part[];
}

export function ownAssignment(
  assignment: Assignment,
  name = keptName(assignment.id),
): OwnAssignment {
  return { assignment, name, parts: partsOf(assignment, variantOf(assignment, name)) };
}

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

/** The name in this browser's other assignments. It is '' if they differ, as on a shared computer. */
export function usualName(): string {
  const [name = '', ...others] = new Set(keysFrom(NAME).map(read).filter(Boolean));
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

function workAt(key: string): WorkRecord | undefined {
  try {
    return WORK_RECORD.parse(JSON.parse(read(key) ?? ''));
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
  const start = `${placeOf(assignment.id)}${variantOf(assignment, name)}.`;
  return name !== '' && keysFrom(start).length > 0 ? name : undefined;
}

/** Makes room for another student or attempt, without deleting the work. */
export const setAside = (id: string, label: string): void => move(placeOf(id), placeOf(id, label));
export const takeBack = (id: string, label: string): void => move(placeOf(id, label), placeOf(id));

function move(from: string, to: string): void {
  for (const key of keysFrom(from)) {
    const target = to + key.slice(from.length);
    if (passesIn(workAt(key)) >= passesIn(workAt(target))) void write(target, read(key)!);
    void remove(key);
  }
}

/** Removes an assignment, the name and the work. */
export async function forgetAssignment(id: string): Promise<void> {
  const work = [placeOf(id), `${ASIDE}${id}.`].flatMap(keysFrom);
  await Promise.all([ASSIGNMENT + id, NAME + id, ...work].map(remove));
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
