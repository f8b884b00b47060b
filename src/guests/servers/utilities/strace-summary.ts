/** The table of `strace -c` (`count.c`). */
import { compareText } from '../../../lib/go-compat/index.ts';

export interface Count {
  calls: number;
  errors: number;
  us: number;
}

export type Counts = Record<string, Count>;

/** What `-S` takes; the larger comes first, but for names. */
export const ORDERS: ReadonlyMap<string, keyof Count | 'name'> = new Map([
  ['time', 'us'],
  ['calls', 'calls'],
  ['errors', 'errors'],
  ['name', 'name'],
] as const);

const RULE = '------ ----------- ----------- --------- --------- ----------------';

export function summaryText(counts: Counts, order: keyof Count | 'name'): string {
  const rows = Object.entries(counts).sort(([a, ofA], [b, ofB]) =>
    order === 'name' ? compareText(a, b) : ofB[order] - ofA[order],
  );
  if (rows.length === 0) return '';
  const sum = (key: keyof Count) => rows.reduce((total, [, count]) => total + count[key], 0);
  const total = { calls: sum('calls'), errors: sum('errors'), us: sum('us') };
  const line = (name: string, { calls, errors, us }: Count) =>
    [
      ((100 * us) / (total.us || 1)).toFixed(2).padStart(6),
      (us / 1e6).toFixed(6).padStart(11),
      String(Math.floor(us / calls)).padStart(11),
      String(calls).padStart(9),
      String(errors || '').padStart(9),
      name,
    ].join(' ');
  const head = '% time     seconds  usecs/call     calls    errors syscall';
  const lines = rows.map(([name, count]) => line(name, count));
  return `${[head, RULE, ...lines, RULE, line('total', total)].join('\n')}\n`;
}
