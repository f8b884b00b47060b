/**
 * The gradebook's copies outside the browser: in a live class's folder, and in the files that the teacher
 * saves.
 */
import { create } from 'zustand';
import { t, translated } from '../../../i18n/index.ts';
import * as gradebook from '../../../labs/gradebook/index.ts';
import type {
  BookRecord,
  ClassScope,
  FromFolder,
  ToFolder,
} from '../../../labs/gradebook/index.ts';
import { groupBy } from '../../../model/index.ts';
import { download } from '../../kit/download.ts';
import { store, stored } from '../../lab-state/lab-records.ts';
import { postBook, useClass } from '../teacher/class-store.ts';
import { setAssignment, useTeach } from '../teacher/teach-store.ts';
import { book, changeListeners, useBook } from './book-store.ts';
import { FolderCopy } from './folder-copy.ts';

/** Followed by an assignment's ID, or by nothing for the students' names, their state in the last saved file. */
const SAVED = 'drydock.gradebook.saved.';
const SEND_MS = 200;
/** The pace of looking for another browser's changes, and of trying again. */
const POLL_MS = 5000;

/** `trouble` says why the class's folder lacks the latest changes. `saves` counts the saved files. */
export const useBackups = create(() => ({ trouble: '', saves: 0 }));

async function send(message: ToFolder): Promise<FromFolder> {
  const response = await postBook(JSON.stringify(message)).catch(() => undefined);
  if (response?.ok) return (await response.json()) as FromFolder;
  if (response?.status === 413) throw new Error(translated(gradebook.BOOK_TOO_LARGE));
  if (response?.status === 503) throw new Error(translated(await response.text()));
  throw new Error(t`The class server can’t be reached.`);
}

const folder = new FolderCopy(book, { store, stored }, send);
let turn: Promise<unknown> = Promise.resolve();
let timer: ReturnType<typeof setTimeout> | undefined;

function classScope(): ClassScope | undefined {
  const { live } = useClass.getState();
  if (!live) return undefined;
  const ids = [...live.earlier, live.assignment].flatMap((each) => each?.id ?? []);
  return { assignments: new Set(ids), students: live.students };
}

async function exchange(): Promise<boolean> {
  const scope = classScope();
  if (!scope) return true;
  const shown = () => book.assignment(useTeach.getState().assignment?.id ?? '');
  const before = shown();
  try {
    await folder.exchange(scope);
    useBackups.setState({ trouble: '' });
    return true;
  } catch (error) {
    useBackups.setState({ trouble: (error as Error).message });
    return false;
  } finally {
    // Another browser may have corrected or removed it.
    if (before && shown() !== before) setAssignment(shown() ?? book.latest);
    exchangeIn(POLL_MS);
  }
}

/** Resolves to whether the browser and the class's folder now have each other's changes. */
export function exchangeWithFolder(): Promise<boolean> {
  const done = turn.then(exchange);
  turn = done;
  return done;
}

let dueAt = Infinity;

function exchangeIn(ms: number): void {
  if (!useClass.getState().live || dueAt <= performance.now() + ms) return;
  dueAt = performance.now() + ms;
  clearTimeout(timer);
  timer = setTimeout(() => {
    dueAt = Infinity;
    void exchangeWithFolder();
  }, ms);
}

/** Call this once the browser's own gradebook is loaded. */
export function followFolder(): void {
  changeListeners.add((change) => {
    folder.note(change);
    exchangeIn(SEND_MS);
  });
  useClass.subscribe(({ live }, before) => {
    if (live?.earlier !== before.live?.earlier) exchangeIn(0);
  });
  exchangeIn(0);
}

/** For each assignment, a text that changes with any of its grades. */
function statesOf(records: readonly BookRecord[]): Map<string, string> {
  const grades = records.filter(({ kind }) => kind !== 'assignment' && kind !== 'settings');
  const stateOf = (own: readonly BookRecord[]) =>
    `${own.length} ${own.reduce((sum, { at }) => sum + (Math.floor(at) % 1e10), 0)}`;
  return new Map([...groupBy(grades, ({ of }) => of)].map(([of, own]) => [of, stateOf(own)]));
}

/** Notes the assignments whose current grades are all in a file with these records. */
export function noteSavedFile(records: readonly BookRecord[]): void {
  const current = statesOf(book.records);
  for (const [of, state] of statesOf(records))
    if (state === current.get(of)) store(SAVED + of, state);
  useBackups.setState(({ saves }) => ({ saves: saves + 1 }));
}

export function saveBook(): void {
  download('gradebook.jsonl', gradebook.writeGradebook(book.records), 'application/jsonl');
  noteSavedFile(book.records);
}

/** Whether some grades are neither in a saved file, nor meant for the class's folder. */
export function useIsOnlyInBrowser(): boolean {
  useBook(({ pages }) => pages);
  useBackups(({ saves }) => saves);
  useClass(({ live }) => live?.earlier);
  const { records } = book;
  const scope = classScope();
  const inFolder = new Set(scope && gradebook.classRecords(records, scope));
  const others = records.filter((record) => record.kind === 'upload' && !inFolder.has(record));
  if (others.length === 0) return false;
  const states = statesOf(records);
  return [...new Set(others.map(({ of }) => of)), ''].some(
    (of) => states.has(of) && states.get(of) !== stored(SAVED + of),
  );
}
