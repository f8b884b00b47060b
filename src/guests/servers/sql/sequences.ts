/** Sequences: made, changed, begun again. */
import { wordTable } from '../../../lib/base/index.ts';
import { entry, keyOf, withEntry, type Sequence } from './database.ts';
import { SqlError, said } from './errors.ts';
import type { SequenceOptions, TableName } from './statements.ts';
import type { Work } from './work.ts';

const MOST: Readonly<Record<string, number>> = wordTable({
  smallint: 32_767,
  integer: 2_147_483_647,
});

export function newSequence(options: SequenceOptions): Sequence {
  const { step = 1, type = 'bigint', least, most } = options;
  if (step === 0) throw said('22023', 'INCREMENT must not be zero');
  const isDown = step < 0;
  const top = most ?? (isDown ? -1 : (MOST[type] ?? 2 ** 63));
  const bottom = least ?? (isDown ? -(MOST[type] ?? 2 ** 63) - 1 : 1);
  const start = options.start ?? (isDown ? top : bottom);
  if (start < bottom)
    throw said('22023', `START value (${start}) cannot be less than MINVALUE (${bottom})`);
  if (start > top)
    throw said('22023', `START value (${start}) cannot be greater than MAXVALUE (${top})`);
  return {
    next: start,
    start,
    step,
    last: null,
    ...(bottom !== 1 && { least: bottom }),
    ...(top < 2 ** 63 && { most: top }),
    ...(type !== 'bigint' && { type }),
    ...(options.cycles === true && { cycles: true }),
    ...(typeof options.owner === 'string' && { owner: options.owner }),
  };
}

export function alterSequence(
  name: TableName,
  options: SequenceOptions,
  isLax: boolean,
  work: Work,
): void {
  const { database } = work;
  const key = keyOf(name);
  const old = entry(database.sequences, key);
  if (!old && isLax) return;
  if (!old) throw new SqlError('no-table', key, {});
  const { restart, owner, start, step, least, most, cycles } = options;
  const next =
    restart === undefined ? old.next : restart === 'start' ? (start ?? old.start) : restart;
  const { owner: _owner, ...free } = old;
  const kept = owner === undefined ? old : free;
  const changed: Sequence = {
    ...kept,
    next,
    ...(restart !== undefined && { last: null }),
    ...(start !== undefined && { start }),
    ...(step !== undefined && {
      step,
      next: restart === undefined ? (old.last ?? next - old.step) + step : next,
    }),
    ...(least !== undefined && { least }),
    ...(most !== undefined && { most }),
    ...(cycles !== undefined && { cycles }),
    ...(typeof owner === 'string' && { owner }),
  };
  work.database = { ...database, sequences: withEntry(database.sequences, key, changed) };
}

export function restartSequences(work: Work, table: string): void {
  const sequences = Object.entries(work.database.sequences).map(([own, sequence]) => {
    const isOwn = sequence.owner?.startsWith(`${table}.`) === true;
    return [own, isOwn ? { ...sequence, next: sequence.start, last: null } : sequence] as const;
  });
  work.database = { ...work.database, sequences: Object.fromEntries(sequences) };
}
