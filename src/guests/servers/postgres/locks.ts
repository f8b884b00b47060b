/** Rows that an open transaction has changed: others wait until it ends, unless it waits for them. */
import type { Database } from '../sql/database.ts';
import { said } from '../sql/errors.ts';
import { changesOf } from '../sql/merge.ts';
import type { OpenTransaction, Session, World } from './session.ts';

/** Who holds a row that this change is about, and in which table. */
function holderOf(
  { open }: World,
  session: Session,
  before: Database,
  after: Database,
): { readonly by: OpenTransaction; readonly table: string } | undefined {
  const others = open.filter(
    (own) => own.session !== session.id && own.database === session.database,
  );
  if (others.length === 0) return undefined;
  for (const [table, now] of Object.entries(after.tables)) {
    const old = before.tables[table];
    if (!old || old.rows === now.rows) continue;
    const { gone } = changesOf(old, now);
    if (gone.size === 0) continue;
    for (const by of others) {
      const { before: base, own } = by.transaction;
      const theirs = base.tables[table];
      const changed = own.tables[table];
      if (!theirs || !changed) continue;
      for (const row of changesOf(theirs, changed).gone) if (gone.has(row)) return { by, table };
    }
  }
  return undefined;
}

/** The session that this one has to wait for; a circle of them is refused. */
export function waitFor(
  world: World,
  session: Session,
  before: Database,
  after: Database,
): number | undefined {
  const holder = holderOf(world, session, before, after);
  if (!holder) return undefined;
  const { by, table } = holder;
  const chain = [session.id, by.session];
  for (let next = by.waitsFor; next !== undefined;) {
    if (next === session.id) throw deadlock(chain, table);
    chain.push(next);
    next = world.open.find((own) => own.session === chain.at(-1))?.waitsFor;
  }
  return by.session;
}

function deadlock(chain: readonly number[], table: string) {
  const pid = (id: number) => 60 + id * 3;
  const lines = chain.map((id, i) => {
    const next = chain[(i + 1) % chain.length]!;
    return `Process ${pid(id)} waits for ShareLock on transaction ${740 + next}; blocked by process ${pid(next)}.`;
  });
  return said('40P01', 'deadlock detected', {
    detail: lines.join('\n'),
    hint: 'See server log for query details.',
    context: `while updating tuple (0,1) in relation "${table}"`,
  });
}
