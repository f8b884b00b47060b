/**
 * The gradebook in IndexedDB. Submissions have a store of their own, because opening the
 * gradebook doesn't need them.
 */
import { openDB, unwrap, type DBSchema, type IDBPDatabase } from 'idb';
import type { Accepted } from '../../../labs/class';
import type { BookRecord } from '../../../labs/gradebook';

interface Schema extends DBSchema {
  /** Records as JSON, which browsers store and load faster than objects. */
  records: { key: string[]; value: string };
  submissions: { key: string; value: Accepted };
}

/** Each use opens its own connection, because browsers close idle ones. */
async function withDatabase<T>(job: (database: IDBPDatabase<Schema>) => Promise<T>): Promise<T> {
  const database = await openDB<Schema>('drydock-gradebook', 1, {
    upgrade(created) {
      created.createObjectStore('records');
      created.createObjectStore('submissions', { keyPath: 'submission.checksum' });
    },
  });
  return job(database).finally(() => database.close());
}

export const keptRecords = (): Promise<BookRecord[]> =>
  withDatabase(async (database) =>
    (await database.getAll('records')).map((json) => JSON.parse(json) as BookRecord),
  );

export type Change = readonly [record: BookRecord, isRemoved: boolean];

/** A gradebook file has thousands of records. The page can draw between transactions of this size. */
const BATCH = 200;
let lastWrite: Promise<unknown> = Promise.resolve();

export function keepChanges(changes: readonly Change[]): Promise<unknown> {
  const write = async () => {
    for (let i = 0; i < changes.length; i += BATCH) await keepBatch(changes.slice(i, i + BATCH));
  };
  lastWrite = lastWrite.then(write, write);
  return lastWrite;
}

const keepBatch = (changes: readonly Change[]): Promise<unknown> =>
  withDatabase(async (database) => {
    const { store, done } = database.transaction('records', 'readwrite');
    // One promise for the transaction is enough.
    const plain = unwrap(store);
    for (const [record, isRemoved] of changes) {
      const key = [record.kind, record.of, record.id];
      if (isRemoved) plain.delete(key);
      else plain.put(JSON.stringify(record), key);
    }
    return done;
  });

/** Submissions that aren't stored yet, or that the browser refused to store. */
const unstored = new Map<string, Accepted>();

export async function keepSubmissions(files: readonly Accepted[]): Promise<void> {
  for (const file of files) unstored.set(file.submission.checksum, file);
  await withDatabase(async (database) => {
    const { store, done } = database.transaction('submissions', 'readwrite');
    await Promise.all([...files.map((file) => store.put(file)), done]);
  });
  for (const { submission } of files) unstored.delete(submission.checksum);
}

export const keptSubmission = async (checksum: string): Promise<Accepted | undefined> =>
  unstored.get(checksum) ??
  withDatabase((database) => database.get('submissions', checksum)).catch(() => undefined);

export const dropSubmissions = (checksums: readonly string[]): Promise<unknown> =>
  withDatabase((database) =>
    Promise.all(checksums.map((checksum) => database.delete('submissions', checksum))),
  );
