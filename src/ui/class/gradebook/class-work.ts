/** The collection of students' work from the server of a live class, which has a copy of each student's. */
import * as z from 'zod/mini';
import { create } from 'zustand';
import { english } from '../../../i18n/index.ts';
import { readSubmission, type Assignment, type ListedCopy } from '../../../labs/class/index.ts';
import { fileUploads } from '../../../labs/gradebook/index.ts';
import { store, stored } from '../../lab-state/lab-records.ts';
import { fetchCopies } from '../teacher/class-store.ts';
import { keepSubmissions } from './book-db.ts';
import { book, refuse, track } from './book-store.ts';
import { replayPending } from './replays.ts';

/** For each assignment, the version of each seat's copy that was collected. A removed row so stays removed. */
const COLLECTED = 'drydock.collected.';
const BATCH = 20;

export const hasWork = (id: string): boolean => book.all('upload', id).length > 0;

function collected(id: string): Record<string, string> {
  try {
    const versions: unknown = JSON.parse(stored(COLLECTED + id) ?? '');
    return hasWork(id) ? z.record(z.string(), z.string()).parse(versions) : {};
  } catch {
    return {};
  }
}

async function ask(...ids: Parameters<typeof fetchCopies>): Promise<Response> {
  const response = await fetchCopies(...ids).catch(() => undefined);
  if (!response?.ok) throw new Error(english`the class server didn’t send this work`);
  return response;
}

/** The server's copies as they were last listed, by assignment ID. */
export const useListedCopies = create<Readonly<Record<string, readonly ListedCopy[]>>>(() => ({}));

export async function listCopies(id: string): Promise<ListedCopy[]> {
  const copies = (await (await ask(id)).json()) as ListedCopy[];
  useListedCopies.setState({ [id]: copies });
  return copies;
}

export function uncollected(id: string, copies: readonly ListedCopy[]): ListedCopy[] {
  const versions = collected(id);
  return copies.filter(({ seat, version }) => versions[seat] !== version);
}

/** Files the copies, and starts their replays. */
export async function collect(
  assignment: Assignment,
  copies: readonly ListedCopy[],
): Promise<void> {
  const { id } = assignment;
  const read = async ({ seat, name, version }: ListedCopy) => {
    try {
      const texts = (await (await ask(id, seat)).json()) as string[];
      return texts.map((text, i) => ({
        // untranslated: a file name, without the student's, which could look like an LMS's
        file: 'live class',
        // A seat's copy is replaced by its next one, so work that was handed in earlier is filed like a file.
        seat: i === texts.length - 1 ? seat : undefined,
        version,
        submission: readSubmission(text, assignment),
      }));
    } catch (error) {
      refuse({ file: name, cause: (error as Error).message });
      return [];
    }
  };
  for (let i = 0; i < copies.length; i += BATCH) {
    const accepted = (await Promise.all(copies.slice(i, i + BATCH).map(read))).flat();
    // The teacher may have removed it meanwhile.
    if (!book.assignment(id)) return;
    const versions = collected(id);
    track(keepSubmissions(fileUploads(book, { accepted }, [assignment]).accepted));
    for (const { seat, version } of accepted) if (seat !== undefined) versions[seat] = version;
    store(COLLECTED + id, JSON.stringify(versions));
  }
  void replayPending();
}
