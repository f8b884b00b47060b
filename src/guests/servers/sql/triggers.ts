/** Triggers: functions that are called when rows change. */
import { compareText } from '../../../lib/go-compat/index.ts';
import { compile } from './compile.ts';
import { entry, keyOf, tableNamed, withTable, type Row, type Table } from './database.ts';
import { notSimulated, said } from './errors.ts';
import { parseExpression } from './parser.ts';
import { outermost } from './query.ts';
import { runRule, runTrigger } from './routines.ts';
import { tableColumns } from './sources.ts';
import type { Of, Trigger } from './statements.ts';
import type { Notice, Work } from './work.ts';

export function createTrigger(statement: Of<'create-trigger'>, work: Work): void {
  const { table: of, trigger, replaces } = statement;
  const name = keyOf(of);
  if (entry(work.database.views, name)) throw notSimulated('triggers on views');
  const table = tableNamed(work.database, { ...of, at: -1 });
  const routine = entry(work.database.routines, trigger.routine)?.[0];
  if (!routine) throw said('42883', `function ${trigger.routine}() does not exist`);
  if (routine.returns !== 'trigger')
    throw said('42P17', `function ${trigger.routine} must return type trigger`);
  const others = (table.triggers ?? []).filter((own) => own.name !== trigger.name);
  if (!replaces && others.length < (table.triggers ?? []).length)
    throw said('42710', `trigger "${trigger.name}" for relation "${name}" already exists`);
  const triggers = [...others, trigger].sort((a, b) => compareText(a.name, b.name));
  work.database = withTable(work.database, name, { ...table, triggers });
}

export function dropTrigger({ table: of, name, isLax }: Of<'drop-trigger'>, work: Work): Notice[] {
  const key = keyOf(of);
  const table = entry(work.database.tables, key);
  if (!table && isLax) return [{ text: `relation "${key}" does not exist, skipping` }];
  const own = tableNamed(work.database, { ...of, at: -1 });
  const triggers = (own.triggers ?? []).filter((trigger) => trigger.name !== name);
  if (triggers.length === (own.triggers ?? []).length) {
    if (isLax)
      return [{ text: `trigger "${name}" for relation "${key}" does not exist, skipping` }];
    throw said('42704', `trigger "${name}" for table "${key}" does not exist`);
  }
  work.database = withTable(work.database, key, { ...own, triggers });
  return [];
}

type Event = 'INSERT' | 'UPDATE' | 'DELETE' | 'TRUNCATE';

export interface Fired {
  readonly event: Event;
  readonly old?: Row;
  readonly now?: Row;
  /** The columns that UPDATE sets. */
  readonly set?: ReadonlySet<string>;
}

const triggersFor = (
  table: Table,
  when: Trigger['when'],
  { event, set }: Fired,
  isRow: boolean,
): readonly Trigger[] =>
  (table.triggers ?? []).filter(
    (trigger) =>
      trigger.isOff !== true &&
      trigger.when === when &&
      trigger.isRow === isRow &&
      trigger.events.includes(event) &&
      (trigger.columns.length === 0 || trigger.columns.some((column) => set?.has(column) === true)),
  );

/** What BEFORE makes of a row; undefined where the change is given up. */
export function fireBefore(name: string, fired: Fired, work: Work): Row | undefined {
  const table = entry(work.database.tables, name)!;
  let row = fired.now ?? fired.old!;
  for (const trigger of triggersFor(table, 'BEFORE', fired, true)) {
    const current = fired.now ? { ...fired, now: row } : fired;
    if (!isMeant(trigger, name, current, work)) continue;
    if (trigger.rule) {
      runRule(trigger.rule.actions, name, current, work);
      if (trigger.rule.isInstead) return undefined;
      continue;
    }
    const next = runTrigger(trigger, name, current, work);
    if (!next) return undefined;
    if (fired.now) row = next;
  }
  return row;
}

export function fireAfter(name: string, rows: readonly Fired[], event: Event, work: Work): void {
  const table = entry(work.database.tables, name);
  if (!table?.triggers) return;
  for (const fired of rows)
    for (const trigger of triggersFor(table, 'AFTER', fired, true))
      if (!isMeant(trigger, name, fired, work)) continue;
      else if (trigger.rule) runRule(trigger.rule.actions, name, fired, work);
      else runTrigger(trigger, name, fired, work);
  fireStatement(name, 'AFTER', { event }, work);
}

export function fireStatement(
  name: string,
  when: 'BEFORE' | 'AFTER',
  fired: Fired,
  work: Work,
): void {
  const table = entry(work.database.tables, name);
  if (!table?.triggers) return;
  for (const trigger of triggersFor(table, when, fired, false))
    runTrigger(trigger, name, fired, work);
}

/** WHEN (OLD.balance IS DISTINCT FROM NEW.balance) */
function isMeant({ condition }: Trigger, name: string, { old, now }: Fired, work: Work): boolean {
  if (condition === undefined) return true;
  const table = entry(work.database.tables, name)!;
  const none = table.columns.map(() => null);
  const columns = [...tableColumns(table, 'old'), ...tableColumns(table, 'new')];
  const { run } = compile(parseExpression(condition, 'postgres'), { ...outermost(work), columns });
  return run({ row: [...(old ?? none), ...(now ?? none)] }) === true;
}
