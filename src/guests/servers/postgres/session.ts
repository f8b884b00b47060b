/** What the server knows of one connection, and what all of them share. */
import type { AdvisoryLock } from '../sql/advisory-locks.ts';
import type { Cluster } from '../sql/cluster.ts';
import type { Transaction } from '../sql/transaction.ts';
import type { Settings } from './settings.ts';

/** A change that is not committed: others wait for its rows. */
export interface OpenTransaction {
  readonly session: number;
  readonly database: string;
  readonly transaction: Transaction;
  /** The session that this one waits for. */
  readonly waitsFor?: number;
}
export interface Notification {
  readonly number: number;
  readonly database: string;
  readonly channel: string;
  readonly payload: string;
  readonly pid: number;
}
export interface World {
  readonly settings: Settings;
  readonly cluster: Cluster;
  readonly folder: string;
  /** Removed on a clean shutdown. */
  readonly lockFiles: readonly string[];
  readonly version: string;
  /** A smart shutdown has begun. */
  readonly isStopping?: boolean;
  /** How many connections there were. */
  readonly sessions: number;
  readonly locks?: readonly AdvisoryLock[];
  readonly open: readonly OpenTransaction[];
  readonly notifications: readonly Notification[];
}
export interface Prepared {
  readonly types: readonly string[];
  readonly text: string;
}
/** A statement of the extended protocol, and the types that its client gave. */
export interface Parsed {
  readonly text: string;
  readonly types: readonly number[];
}
/** The same with its values; `rows` is what it came to and was not yet asked for. */
export interface Portal {
  readonly text: string;
  readonly rows?: string;
}
export interface Session {
  readonly id: number;
  readonly user: string;
  /** Set by SET ROLE. */
  readonly role?: string | undefined;
  readonly database: string;
  readonly isKnown: boolean;
  readonly transaction: Transaction | undefined;
  readonly settings: Settings;
  readonly given: readonly (readonly [sequence: string, value: number])[];
  readonly prepared: Readonly<Record<string, Prepared>>;
  readonly parsed: Readonly<Record<string, Parsed>>;
  readonly portals: Readonly<Record<string, Portal>>;
  /** After a failure: up to the next synchronisation. */
  readonly skips?: boolean;
  readonly channels: readonly string[];
  /** The last notification that was there when it began to listen, or that it got. */
  readonly seen: number;
  /** A COPY that waits for its rows, and what came of them. */
  readonly copy?:
    | { readonly text: string; readonly rest: string; readonly data: string }
    | undefined;
}

export const pidOf = ({ id }: Session) => 60 + id * 3;

export const newSession = (id: number, user: string, database: string): Session => ({
  id,
  user,
  database,
  isKnown: false,
  transaction: undefined,
  settings: {},
  given: [],
  prepared: {},
  parsed: {},
  portals: {},
  channels: [],
  seen: 0,
});

export const unlock = (world: World, isReleased: (lock: AdvisoryLock) => boolean): World =>
  world.locks?.some(isReleased)
    ? { ...world, locks: world.locks.filter((lock) => !isReleased(lock)) }
    : world;

/** The connection is over: its transaction is undone, its temporary tables are gone. */
export function leave(before: World, given: unknown): World {
  const session = given as Session | undefined;
  if (!session) return before;
  const world = unlock(before, (lock) => lock.session === session.id);
  const open = world.open.filter((own) => own.session !== session.id);
  const database = world.cluster.databases[session.database];
  const prefix = `pg_temp_${session.id}.`;
  const has = database && Object.keys(database.tables).some((name) => name.startsWith(prefix));
  if (!has) return open.length === world.open.length ? world : { ...world, open };
  const tables = Object.fromEntries(
    Object.entries(database.tables).filter(([name]) => !name.startsWith(prefix)),
  );
  const databases = {
    ...world.cluster.databases,
    [session.database]: { ...database, tables },
  };
  return { ...world, open, cluster: { ...world.cluster, databases } };
}
