/** The learner's project as each chapter of a course left it. */
import { openDB } from 'idb';
import * as z from 'zod/mini';
import { PROJECTS } from './lab-records.ts';

const STORE = 'folders';

const KEPT = z.object({
  version: z.literal(1),
  /** Unix time in milliseconds. */
  at: z.number(),
  files: z.array(z.object({ path: z.string(), mode: z.int(), data: z.instanceof(Uint8Array) })),
});

export interface KeptProject {
  readonly at: number;
  readonly files: readonly { path: string; mode: number; data: Uint8Array }[];
}

/** An open connection would keep the database from being deleted. */
async function withStore<T>(work: (db: Awaited<ReturnType<typeof openDB>>) => Promise<T>) {
  const db = await openDB(PROJECTS, 1, { upgrade: (made) => void made.createObjectStore(STORE) });
  return work(db).finally(() => db.close());
}

export const keepProject = (key: string, files: KeptProject['files']) =>
  withStore((db) => db.put(STORE, { version: 1, at: Date.now(), files }, key));

export const keptProject = async (key: string): Promise<KeptProject | undefined> =>
  KEPT.safeParse(await withStore((db) => db.get(STORE, key))).data;
