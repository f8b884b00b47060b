/** The page's gradebook, which is saved after every change, and the state of the Grade tab. */
import { create } from 'zustand';
import type { RefusedFile } from '../../../labs/class';
import {
  Gradebook,
  pagesOf,
  type BookPage,
  type BookRecord,
  type BookRow,
  type LmsSheet,
  type Misfiled,
} from '../../../labs/gradebook';
import { requestPersistence } from '../../kit/persistence';
import { setAssignment, useTeach } from '../teacher/teach-store';
import { dropSubmissions, keepChanges, keptRecords, type Change } from './book-db';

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

export const book = new Gradebook();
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
const changes: Change[] = [];

export function refresh(): void {
  clearTimeout(redraw);
  redraw = undefined;
  const term = book.termOf(useTeach.getState().assignment?.id);
  if (term === derivedTerm) return;
  derivedTerm = term;
  useBook.setState({ pages: pagesOf(book, term) });
}

export async function loadBook(): Promise<void> {
  await keptRecords().then((records) => book.merge(records), warnUnsaved);
  if (book.assignments().filter(({ id }) => book.all('upload', id).length > 0).length > 1)
    showView('term');
  addEventListener('beforeunload', (event) => {
    const { writes, isUnsaved, pages } = useBook.getState();
    if ((writes > 0 || isUnsaved) && pages?.some(({ rows }) => rows.length > 0))
      event.preventDefault();
  });
  book.onChange = (...change) => {
    derivedTerm = undefined;
    if (changes.push(change) === 1) queueMicrotask(save);
  };
}

function save(): void {
  const batch = changes.splice(0);
  track(keepChanges(batch));
  if (batch.some(([{ kind }]) => kind === 'upload')) requestPersistence();
  if (batch.every(([{ kind }]) => kind === 'result')) redraw ??= setTimeout(refresh, REDRAW_MS);
  else refresh();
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

/** Also removes the rows' work, unless another row has the same file. */
export function removeRows(of: string, rows: readonly BookRow[]): void {
  const checksums = () =>
    new Set(book.all('upload', of).flatMap(({ submission }) => submission?.checksum ?? []));
  const before = checksums();
  book.remove(
    rows.flatMap<BookRecord>(({ uploads, correction }) =>
      correction ? [...uploads, correction] : uploads,
    ),
  );
  const after = checksums();
  const unused = [...before].filter((checksum) => !after.has(checksum));
  book.remove(unused.flatMap((checksum) => book.get('result', of, checksum) ?? []));
  track(dropSubmissions(unused));
}

export function removePage({ assignment: { id }, rows }: BookPage): void {
  removeRows(id, rows);
  book.removeAssignment(id);
  setAssignment(book.latest);
}
