/** The assignment that a student has open, and the student's progress in it. */
import { create } from 'zustand';
import { t, translated } from '../../../i18n/index.ts';
import {
  ASSIGNMENT_HASH,
  ASSIGNMENT_MAX_BYTES,
  openAssignment,
  termsIn,
} from '../../../labs/class/index.ts';
import type { Assignment, Cell, Part } from '../../../labs/class/index.ts';
import { readTextFile } from '../../../labs/files/index.ts';
import { builtInVersion } from '../../../labs/released/index.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import { requestPersistence } from '../../kit/persistence.ts';
import { loadRecords } from './record-storage.ts';
import {
  keepAssignment,
  keepName,
  keptAssignment,
  keptCells,
  keptName,
  ownAssignment,
} from './records.ts';
import { followBrowserLanguage } from '../../kit/translation/choice.ts';
import { urlWithoutHash } from '../../kit/address.ts';

interface Desk {
  readonly assignment: Assignment | undefined;
  /** '' until the student has given one. */
  readonly name: string;
  readonly startedAs?: string | undefined;
  readonly parts: readonly Part[];
  /** Counts the changes to the stored work. */
  readonly revision: number;
  /** Why the last action failed, or ''. */
  readonly trouble: string;
}

export const useDesk = create<Desk>(() => ({
  assignment: undefined,
  name: '',
  parts: [],
  revision: 0,
  trouble: '',
}));

useDesk.subscribe(({ assignment }, before) => {
  if (assignment && assignment !== before.assignment)
    followBrowserLanguage(assignment.multilingual === true);
});

export function takeAssignment(offered: Assignment, name = keptName(offered.id)): void {
  keepName(offered.id, name);
  requestPersistence();
  useDesk.setState({ ...ownAssignment(keepAssignment(offered), name), trouble: '' });
}

/** Opens an assignment from the text of its file or link. */
async function takeAssignmentText(text: string): Promise<void> {
  try {
    await loadRecords();
    takeAssignment(await openAssignment(text, builtInVersion, keptAssignment));
  } catch (error) {
    const trouble = t`This assignment can’t be opened: ${translated((error as Error).message)}.`;
    useDesk.setState({ assignment: undefined, trouble });
  }
}

/** A larger file is refused for its size, so the rest of it isn't read. */
export const takeAssignmentFile = async (file: File): Promise<void> =>
  takeAssignmentText(await readTextFile(file.slice(0, 4 * ASSIGNMENT_MAX_BYTES)));

/** Takes the assignment out of the URL, so that a reload continues the lab. */
export async function takeAssignmentLink(): Promise<void> {
  const { hash } = location;
  if (/^#(assignment|join)/.test(hash)) history.replaceState(history.state, '', urlWithoutHash());
  // A SCORM package brings its own assignment.
  if (hash.startsWith(ASSIGNMENT_HASH) && !window.drydockPackage) await takeAssignmentText(hash);
}

export function isOpenPart({ terms }: Part): boolean {
  const open = termsIn(useLab.getState().files);
  return open?.id === terms.id && open.part === terms.part && open.variant === terms.variant;
}

/** Like `keptCells`, with the step that this tab has open. */
export const cellsOf = (part: Part): Cell[] =>
  keptCells(part, isOpenPart(part) ? useLab.getState().progress.step : -1);

export const showTrouble = (trouble: string): void => useDesk.setState({ trouble });
export const closeAssignment = (): void => useDesk.setState({ assignment: undefined });
export const noteRevision = (): void => useDesk.setState((s) => ({ revision: s.revision + 1 }));
