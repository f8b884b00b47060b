/**
 * How far somebody has come in each lab that Drydock carries. The browser keeps it by the labs' names, which stay
 * from release to release; their steps may change.
 */
import { SEQUELS } from '../../labs';
import type { TabRun } from '../runs/tab-run';

export interface LabRecord {
  /** Where it was left, counted from 0. */
  readonly step: number;
  /** Heading of that step; '' where it is not known. */
  readonly title: string;
  /** How many steps it had then; 0 where an earlier release did not say. */
  readonly steps: number;
  /** Somebody has once come to its end. */
  readonly isDone: boolean;
  /** Of a challenge: the fewest commands that it was ever solved with. */
  readonly fewest?: number;
  /** Unix time in milliseconds. */
  readonly touched: number;
  /** The machines that it was done with, if the browser keeps them. */
  readonly run?: TabRun | undefined;
}
export type LabRecords = Readonly<Record<string, LabRecord>>;

const KEY = 'drydock.labs';
/** Lab of the last visit: the page has to know it before it starts machines. */
export const LAST_LAB = 'drydock.lab';
/** Earlier releases kept a step a lab, and nothing else. */
const OLDER = `${LAST_LAB}.`;
const NOTHING: LabRecord = { step: 0, title: '', steps: 0, isDone: false, touched: 0 };

export function readRecords(): LabRecords {
  try {
    const found: Record<string, LabRecord> = {};
    for (const key of Object.keys(localStorage)) {
      const step = Number(localStorage.getItem(key));
      if (key.startsWith(OLDER) && step > 0) found[key.slice(OLDER.length)] = { ...NOTHING, step };
    }
    const kept = JSON.parse(localStorage.getItem(KEY) ?? '{}') as Record<string, unknown>;
    for (const [id, record] of Object.entries(kept)) {
      if (typeof record === 'object') found[id] = { ...NOTHING, ...record };
    }
    return withSequels(found);
  } catch {
    // Forbidden, or written by somebody else.
    return {};
  }
}

/** A record that counts more steps than its lab has is of the lab and its sequel as one. */
function withSequels(records: Record<string, LabRecord>): LabRecords {
  for (const [id, { id: sequel, after }] of SEQUELS) {
    const both = records[id];
    if (!both || !(both.steps > after || (both.steps === 0 && both.step >= after))) continue;
    const { step, steps, isDone, touched } = both;
    const rest = Math.max(0, steps - after);
    if (step < after) {
      records[id] = { ...both, steps: after };
      if (isDone) records[sequel] ??= { ...NOTHING, steps: rest, isDone, touched };
    } else {
      records[id] = { ...NOTHING, step: after, steps: after, isDone: true, touched: touched - 1 };
      records[sequel] ??= { ...both, step: step - after, steps: rest };
    }
  }
  return records;
}

export function noteLab(id: string, change: Partial<LabRecord>): void {
  const records = readRecords();
  const record = { ...NOTHING, ...records[id], ...change, touched: Date.now() };
  writeRecords({ ...records, [id]: record });
}

/** False if the browser did not store them. */
export function writeRecords(records: LabRecords): boolean {
  const text = JSON.stringify(records);
  store(KEY, text);
  return stored(KEY) === text;
}

export function forgetLabs(): void {
  try {
    for (const key of Object.keys(localStorage))
      if (key === KEY || key.startsWith(OLDER)) localStorage.removeItem(key);
  } catch {
    // Nothing was kept.
  }
}

export function stored(name: string): string | null {
  try {
    return localStorage.getItem(name);
  } catch {
    return null;
  }
}

export function store(name: string, value: string): void {
  try {
    localStorage.setItem(name, value);
  } catch {
    // A page without storage starts at the first step each time.
  }
}
