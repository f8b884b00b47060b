/**
 * The gradebook in IndexedDB. Submissions have a store of their own, because opening the
 * gradebook doesn't need them.
 */
import { openDB, unwrap, type DBSchema } from 'idb';
import type { Accepted } from '../../../labs/class/index.ts';
import { replaces, type BookRecord } from '../../../labs/gradebook/index.ts';
import { Connection } from '../../runs/connection.ts';

export type Key = [kind: BookRecord['kind'], of: string, id: string];
export type Change = readonly [record: BookRecord, isRemoved: boolean];

interface Schema extends DBSchema {
  /** Records as JSON, which browsers store and load faster than objects. */
  records: { key: Key; value: string };
  submissions: { key: string; value: Accepted };
}

const connection: Connection<Schema> = new Connection(() =>
  openDB<Schema>('drydock-gradebook', 1, {
    upgrade(created) {
      created.createObjectStore('records');
      created.createObjectStore('submissions', { keyPath: 'submission.checksum' });
    },
    blocking: () => connection.close(),
  }),
);

export const keyOf = ({ kind, of, id }: BookRecord): Key => [kind, of, id];
const parsed = (json: string | undefined) =>
  json === undefined ? undefined : (JSON.parse(json) as BookRecord);

export const keptRecords = (): Promise<BookRecord[]> =>
  connection.use(async (database) =>
    (await database.getAll('records')).map((json) => parsed(json)!),
  );

export const keptAt = (keys: readonly Key[]): Promise<(BookRecord | undefined)[]> =>
  connection.use(async (database) => {
    const { store } = database.transaction('records');
    return (await Promise.all(keys.map((key) => store.get(key)))).map(parsed);
  });

/** Applies changes to what is stored, in one transaction. Returns the stored records that were newer, and stay. */
export const keepChanges = (changes: readonly Change[]): Promise<BookRecord[]> =>
  connection.use(async (database) => {
    const { store, done } = database.transaction('records', 'readwrite');
    // One promise for the transaction is enough.
    const plain = unwrap(store);
    const newer: BookRecord[] = [];
    for (const [record, isRemoved] of changes) {
      const key = keyOf(record);
      const request = plain.get(key) as IDBRequest<string | undefined>;
      request.addEventListener('success', () => {
        const old = parsed(request.result);
        if (!replaces(record, old)) newer.push(old!);
        else if (isRemoved) plain.delete(key);
        else plain.put(JSON.stringify(record), key);
      });
    }
    await done;
    return newer;
  });

/** Submissions that aren't stored yet, or that the browser refused to store. */
const unstored = new Map<string, Accepted>();

export async function keepSubmissions(files: readonly Accepted[]): Promise<void> {
  for (const file of files) unstored.set(file.submission.checksum, file);
  await connection.use(async (database) => {
    const { store, done } = database.transaction('submissions', 'readwrite');
    await Promise.all([...files.map((file) => store.put(file)), done]);
  });
  for (const { submission } of files) unstored.delete(submission.checksum);
}

export const keptSubmission = async (checksum: string): Promise<Accepted | undefined> =>
  unstored.get(checksum) ??
  connection.use((database) => database.get('submissions', checksum)).catch(() => undefined);

export const dropSubmissions = (checksums: readonly string[]): Promise<unknown> =>
  connection.use((database) =>
    Promise.all(checksums.map((checksum) => database.delete('submissions', checksum))),
  );
