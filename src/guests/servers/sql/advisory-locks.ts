/** PostgreSQL's exclusive advisory locks, which migration tools take. Deadlocks between them aren't detected. */
import type { Functions, SqlFunction } from './function-kinds.ts';
import type { SqlValue } from './statements.ts';
import type { Work } from './work.ts';

export interface AdvisoryLock {
  readonly key: string;
  readonly session: number | undefined;
  readonly endsWithTransaction: boolean;
}

const keyOf = (args: readonly SqlValue[], { around }: Work) => [around.database, ...args].join();

const lock = (waits: boolean, endsWithTransaction: boolean): SqlFunction => ({
  args: [1, 2],
  type: waits ? 'void' : 'boolean',
  run(args, work) {
    const key = keyOf(args, work);
    const { session } = work.around;
    work.spend(work.locks.length);
    const other = work.locks.find((held) => held.key === key && held.session !== session);
    if (!other) work.locks = [...work.locks, { key, session, endsWithTransaction }];
    else if (waits) work.waitsFor = other.session;
    return waits ? '' : !other;
  },
});

const isOwn = (held: AdvisoryLock, { around }: Work) =>
  held.session === around.session && !held.endsWithTransaction;

export const LOCK_FUNCTIONS: Functions = {
  pg_advisory_lock: lock(true, false),
  pg_advisory_xact_lock: lock(true, true),
  pg_try_advisory_lock: lock(false, false),
  pg_try_advisory_xact_lock: lock(false, true),
  pg_advisory_unlock: {
    args: [1, 2],
    type: 'boolean',
    run(args, work) {
      const found = work.locks.find((held) => isOwn(held, work) && held.key === keyOf(args, work));
      work.locks = work.locks.filter((held) => held !== found);
      if (!found)
        work.notices.push({ level: 'WARNING', text: "you don't own a lock of type ExclusiveLock" });
      return found !== undefined;
    },
  },
  pg_advisory_unlock_all: {
    args: [0, 0],
    type: 'void',
    run(_, work) {
      work.locks = work.locks.filter((held) => !isOwn(held, work));
      return '';
    },
  },
};
