/**
 * Text storage for a student's records. Each is written twice: to localStorage, which other tabs see at once and a
 * closing page can still write, and to IndexedDB, because Moodle clears localStorage at every login.
 */
import { openDB, type DBSchema } from 'idb';
import { Connection } from '../../runs/connection.ts';
import { ownKey, OWN_PREFIX } from '../../kit/own-storage.ts';

interface Shape extends DBSchema {
  records: { key: string; value: { key: string; text: string } };
}

/** The keys that earlier releases wrote to localStorage only. */
const RELEASED = /^drydock\.((assignment|name|work)\.|class$)/;

const DATABASE = 'drydock-student';

function connectTo(name: string): Connection<Shape> {
  const made: Connection<Shape> = new Connection(() =>
    openDB<Shape>(name, 1, {
      upgrade: (base) => void base.createObjectStore('records', { keyPath: 'key' }),
      blocking: () => made.close(),
    }),
  );
  return made;
}

const connection = connectTo(ownKey(DATABASE));
const firstStudents = connectTo(DATABASE);
const copies = new Map<string, string>();
const unstored = new Set<string>();
let loading: Promise<void> | undefined;

/** Undefined if localStorage is blocked or full. */
function local<T>(use: (storage: Storage) => T): T | undefined {
  try {
    return use(localStorage);
  } catch {
    return undefined;
  }
}

/** Wait for this before using any record. */
export const loadRecords = (): Promise<void> => (loading ??= load());

async function load(): Promise<void> {
  const all = await connection.use((base) => base.getAll('records')).catch(() => []);
  for (const { key, text } of all) copies.set(key, text);
  const known = keys().filter((key) => copies.has(key) || RELEASED.test(key));
  await Promise.all(known.map((key) => write(key, read(key)!)));
}

const localKeys = (): string[] =>
  (local(Object.keys) ?? []).flatMap((key) =>
    key.startsWith(OWN_PREFIX) ? key.slice(OWN_PREFIX.length) : [],
  );

export const keys = (): string[] => [...new Set([...copies.keys(), ...localKeys()])];

const localText = (key: string) => local((storage) => storage.getItem(ownKey(key))) ?? undefined;

export const read = (key: string): string | undefined => localText(key) ?? copies.get(key);

/** Takes other tabs' changes to the records that localStorage lacks. */
export async function refreshRecords(): Promise<void> {
  for (const [key, known] of copies) {
    if (localText(key) !== undefined || unstored.has(key)) continue;
    const stored = await connection.use((base) => base.get('records', key)).catch(() => null);
    if (stored === null || copies.get(key) !== known || unstored.has(key)) continue;
    if (stored) copies.set(key, stored.text);
    else copies.delete(key);
  }
}

/** Calls the listener when another tab may have changed a record. */
export function followRecords(listener: () => void): void {
  const follow = () => void refreshRecords().then(listener);
  addEventListener('storage', follow);
  // A tab in the background may be frozen.
  addEventListener('visibilitychange', follow);
}

/** The text can be read at once. Never rejects. */
export const write = (key: string, text: string): Promise<void> => update(key, () => text);

/** Like `write`, for a change to the stored text. `change` may run twice, and returns undefined to do nothing. */
export async function update(
  key: string,
  change: (stored: string | undefined) => string | undefined,
): Promise<void> {
  const before = read(key);
  const text = change(before) ?? (unstored.has(key) ? before : undefined);
  if (text === undefined) return;
  const isKnown = copies.get(key) === text && before === text && !unstored.has(key);
  copies.set(key, text);
  local((storage) => storage.setItem(ownKey(key), text));
  const isLocal = localText(key) === text;
  // In a full localStorage, the old text would hide the new one.
  if (!isLocal) local((storage) => storage.removeItem(ownKey(key)));
  if (isKnown) return;
  await connection
    .use(async (base) => {
      const { store, done } = base.transaction('records', 'readwrite');
      // Without localStorage, only the database has the other tabs' changes.
      const stored = isLocal || unstored.has(key) ? undefined : await store.get(key);
      const latest = stored ? (change(stored.text) ?? stored.text) : text;
      await Promise.all([store.put({ key, text: latest }), done]);
      if (copies.get(key) === text) copies.set(key, latest);
    })
    .then(
      () => unstored.delete(key),
      () => unstored.add(key),
    );
}

export async function remove(key: string): Promise<void> {
  copies.delete(key);
  unstored.delete(key);
  local((storage) => storage.removeItem(ownKey(key)));
  await connection.use((base) => base.delete('records', key)).catch(() => undefined);
}

/** Whether something could be lost if the page closed. */
export const hasUnstored = (): boolean => unstored.size > 0;

/** Everything in localStorage, including the other students' records. */
export const localEntries = (): (readonly [key: string, text: string])[] =>
  local((storage) => Object.keys(storage).map((key) => [key, storage.getItem(key)!] as const)) ??
  [];

/** Makes sure that localStorage has the records whose keys start like this. Throws if it is blocked or full. */
export function restoreLocal(start: string): void {
  for (const key of keys())
    if (key.startsWith(start)) localStorage.setItem(ownKey(key), read(key)!);
}

/** Removes a record of this browser's first student, whoever the current student is. */
export async function removeFirstStudents(key: string): Promise<void> {
  if (OWN_PREFIX === '') return remove(key);
  await firstStudents.use((base) => base.delete('records', key));
  localStorage.removeItem(key);
}
