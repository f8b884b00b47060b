/** The page's gradebook, which is saved after every change, and the state of the Grade tab. */
import { create } from 'zustand';
import type { RefusedFile } from '../../../labs/class/index.ts';
import {
  pagesOf,
  type BookPage,
  type LmsSheet,
  type Misfiled,
} from '../../../labs/gradebook/index.ts';
import { requestPersistence } from '../../kit/persistence.ts';
import { setAssignment, useTeach } from '../teacher/teach-store.ts';
import { dropSubmissions, type Change } from './book-db.ts';
import { StoredBook } from './stored-book.ts';

interface BookState {
  /** The assignments of the selected assignment's term; undefined until the gradebook is loaded. */
  readonly pages: readonly BookPage[] | undefined;
  readonly view: 'assignment' | 'term';
  /** A dropped grade sheet. It is shown instead of the view. */
  readonly dropped: { readonly file: string; readonly sheet: LmsSheet } | undefined;
  /** The refusals of the latest drop. */
  readonly refused: readonly RefusedFile[];
  /** The valid work among them. */
  readonly misfiled: readonly Misfiled[];
  /** The number of writes that are under way, and whether one has failed. */
  readonly writes: number;
  readonly isUnsaved: boolean;
}

/** The functions that are called for each change in this tab. */
export const changeListeners = new Set<(change: Change) => void>();

const stored = new StoredBook({
  changed: (change, isOwn) => {
    const [{ kind, of }] = change;
    const isLocal = !TERM_WIDE.has(kind);
    derivedTerm = undefined;
    unchanged = unchanged.filter(({ assignment }) => isLocal && assignment.id !== of);
    if (isOwn) for (const listener of changeListeners) listener(change);
    if (changes.push({ change, isOwn }) === 1) queueMicrotask(showChanges);
  },
  writing: track,
});
export const { book } = stored;
/** The functions that save what is still in a field, for when the page closes. */
export const drafts = new Set<() => void>();
export const useBook = create<BookState>(() => ({
  pages: undefined,
  view: 'assignment',
  dropped: undefined,
  refused: [],
  misfiled: [],
  writes: 0,
  isUnsaved: false,
}));

/** While results arrive, the rows are derived at this pace, however many results there are. */
const REDRAW_MS = 500;
let redraw: ReturnType<typeof setTimeout> | undefined;
/** The term of `pages`; undefined once the gradebook has changed. */
let derivedTerm: string | undefined;
/** The pages that no change has touched since they were derived. */
let unchanged: readonly BookPage[] = [];
/** The kinds of records that can change the names in other assignments, or which ones share a term. */
const TERM_WIDE = new Set(['assignment', 'settings', 'term', 'upload', 'name']);
const changes: { readonly change: Change; readonly isOwn: boolean }[] = [];

export function refresh(): void {
  clearTimeout(redraw);
  redraw = undefined;
  const term = book.termOf(useTeach.getState().assignment?.id);
  if (term === derivedTerm) return;
  derivedTerm = term;
  unchanged = pagesOf(book, term, unchanged);
  useBook.setState({ pages: unchanged });
}

export async function loadBook(): Promise<void> {
  await stored.open().catch(warnUnsaved);
  if (book.assignments().filter(({ id }) => book.all('upload', id).length > 0).length > 1)
    showView('term');
  addEventListener('beforeunload', (event) => {
    const { writes, isUnsaved, pages } = useBook.getState();
    if ((writes > 0 || isUnsaved) && pages?.some(({ rows }) => rows.length > 0))
      event.preventDefault();
  });
  addEventListener('pagehide', () => {
    for (const save of drafts) save();
    stored.leave();
  });
  window.addEventListener('pageshow', ({ persisted }) => {
    if (persisted) track(stored.catchUp());
  });
}

function showChanges(): void {
  const batch = changes.splice(0);
  const own = batch.filter(({ isOwn }) => isOwn).map(({ change }) => change);
  const others = batch.filter(({ isOwn }) => !isOwn).map(({ change: [record] }) => record);
  if (own.some(([{ kind }]) => kind === 'upload')) requestPersistence();
  dropUnused(own);
  const shown = useTeach.getState().assignment?.id;
  // Another tab has corrected or removed the selected assignment, or added the first one.
  if (others.some(({ kind, id }) => kind === 'assignment' && id === (shown ?? id)))
    setAssignment(book.assignment(shown ?? '') ?? book.latest);
  const isBulk = others.length > 1 || batch.every(({ change: [{ kind }] }) => kind === 'result');
  if (isBulk) redraw ??= setTimeout(refresh, REDRAW_MS);
  else refresh();
}

/** Deletes the work of removed uploads and results, unless another row has the same file. */
function dropUnused(own: readonly Change[]): void {
  const checksumIn = (record: Change[0]) =>
    record.kind === 'upload' ? record.submission?.checksum : undefined;
  const removed = own.flatMap(([record, isRemoved]) =>
    isRemoved ? (record.kind === 'result' ? record.id : (checksumIn(record) ?? [])) : [],
  );
  if (removed.length === 0) return;
  const used = new Set(book.records.map(checksumIn));
  track(dropSubmissions(removed.filter((checksum) => !used.has(checksum))));
}

/** Follows a write to the database, so that the page doesn't close during it. */
export function track(write: Promise<unknown>): void {
  const count = (more: number) => useBook.setState(({ writes }) => ({ writes: writes + more }));
  count(1);
  void write.catch(warnUnsaved).finally(() => count(-1));
}

const warnUnsaved = (): void => useBook.setState({ isUnsaved: true });
export const showView = (view: BookState['view']): void => useBook.setState({ view });
export const showSheet = (file: string, sheet: LmsSheet): void =>
  useBook.setState({ dropped: { file, sheet } });
export const closeSheet = (): void => useBook.setState({ dropped: undefined });
export const clearRefusals = (): void => useBook.setState({ refused: [], misfiled: [] });
export const refuse = (...more: RefusedFile[]): void =>
  useBook.setState(({ refused }) => ({ refused: [...refused, ...more] }));

export const offer = (more: readonly Misfiled[]): void =>
  useBook.setState(({ misfiled }) => ({ misfiled: [...misfiled, ...more] }));

export function withdrawRefusal(settled: Misfiled): void {
  const files = new Set(
    [...settled.files.accepted, ...(settled.files.refused ?? [])].map(({ file }) => file),
  );
  useBook.setState(({ refused, misfiled }) => ({
    refused: refused.filter(({ file }) => !files.has(file)),
    misfiled: misfiled.filter((each) => each !== settled),
  }));
}

export function showAssignment(id: string): void {
  setAssignment(book.assignment(id));
  useBook.setState({ view: 'assignment', dropped: undefined, refused: [], misfiled: [] });
}

export function removePage({ assignment: { id } }: BookPage): void {
  book.removeAssignment(id);
  setAssignment(book.latest);
}
