/**
 * BEGIN, COMMIT, ROLLBACK and savepoints. A transaction works on data of its own, into which comes what others
 * commit meanwhile; at its end the changes go to all.
 */
import { withSequences, type Database, type Deferred } from './database.ts';
import { said } from './errors.ts';
import { merged } from './merge.ts';
import type { Of } from './statements.ts';

interface Savepoint {
  readonly name: string;
  readonly before: Database;
  readonly own: Database;
}
export interface Transaction {
  /** What all others saw when `own` was last brought up to date. */
  readonly before: Database;
  readonly own: Database;
  readonly savepoints: readonly Savepoint[];
  readonly isFailed: boolean;
  readonly deferred?: Deferred;
}
export interface Transacted {
  /** For all. */
  readonly database: Database;
  readonly transaction: Transaction | undefined;
  readonly tag: string;
  readonly warning?: string;
}

/** What a statement in a transaction works on. */
export const currentIn = ({ before, own }: Transaction, shared: Database) =>
  merged(before, own, shared);

export function transact(
  shared: Database,
  transaction: Transaction | undefined,
  { does, tag, name = '' }: Of<'transaction'>,
): Transacted {
  if (does === 'begin') {
    if (transaction)
      return {
        database: shared,
        transaction,
        tag,
        warning: 'there is already a transaction in progress',
      };
    const begun = { before: shared, own: shared, savepoints: [], isFailed: false };
    return { database: shared, transaction: begun, tag };
  }
  if (does === 'commit' || does === 'rollback') {
    if (!transaction)
      return { database: shared, transaction, tag, warning: 'there is no transaction in progress' };
    const isUndone = does === 'rollback' || transaction.isFailed;
    const { own } = transaction;
    const left = isUndone ? withSequences(shared, own) : currentIn(transaction, shared);
    return { database: left, transaction: undefined, tag: isUndone ? 'ROLLBACK' : tag };
  }
  const word = {
    savepoint: 'SAVEPOINT',
    release: 'RELEASE SAVEPOINT',
    return: 'ROLLBACK TO SAVEPOINT',
  };
  if (!transaction) throw said('25P01', `${word[does]} can only be used in transaction blocks`);
  const own = currentIn(transaction, shared);
  const current = { ...transaction, before: shared, own };
  const { savepoints } = transaction;
  if (does === 'savepoint') {
    const more = [...savepoints, { name, before: shared, own }];
    return { database: shared, transaction: { ...current, savepoints: more }, tag };
  }
  const at = savepoints.findLastIndex((savepoint) => savepoint.name === name);
  if (at < 0) throw said('3B001', `savepoint "${name}" does not exist`, { column: name });
  if (does === 'release')
    return {
      database: shared,
      tag,
      transaction: { ...current, savepoints: savepoints.slice(0, at) },
    };
  const saved = savepoints[at]!;
  const back = withSequences(merged(saved.before, saved.own, shared), own);
  const kept = { ...current, own: back, savepoints: savepoints.slice(0, at + 1), isFailed: false };
  return { database: shared, transaction: kept, tag };
}
