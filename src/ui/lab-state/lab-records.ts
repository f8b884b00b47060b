/** Progress in each built-in lab, in localStorage. It is keyed by lab ID, which is stable across releases. */
import { EDITION, LAB_CATALOG, renumberStep, SEQUELS } from '../../labs/index.ts';
import type { TabRun } from '../state/run/tab-run.ts';
import { ownKey } from '../kit/own-storage.ts';

/** The latest attempt at a practice task. */
export interface PracticeRecord {
  /** Unix time in milliseconds. */
  readonly at: number;
  readonly variation: number;
  /** Whether the learner solved it without a hint, Why? or the solution. */
  readonly isUnaided: boolean;
  /** The task's place in the schedule. Help resets it to 0. */
  readonly level: number;
}

export interface LabRecord {
  /** The furthest step reached, starting at 0. */
  readonly step: number;
  /** That step's ID, which finds it again after the lab is edited. Earlier releases stored none. */
  readonly stepId?: string | undefined;
  /** That step's heading, or '' if unknown. */
  readonly title: string;
  /** The lab's number of steps at the time, or 0 in records from earlier releases. */
  readonly steps: number;
  /** Whether the lab has ever been completed. */
  readonly isDone: boolean;
  /** For a challenge: the fewest commands it has been solved with. */
  readonly fewest?: number;
  readonly practice?: PracticeRecord | undefined;
  /** Unix time in milliseconds. */
  readonly touched: number;
  /** The run with the learner's latest work in the lab, if any (lab-runs.ts). */
  readonly run?: TabRun | undefined;
  /** It was imported at its first step. Without a run, nothing else shows that it was begun. */
  readonly isBegun?: true;
  /** The edition of the labs that `step` refers to. Records of the first edition have none. */
  readonly edition?: number;
}
export type LabRecords = Readonly<Record<string, LabRecord>>;

const KEY = ownKey('drydock.labs');
/** The lab from the last visit. The page needs it before it starts the cluster. */
export const LAST_LAB = ownKey('drydock.lab');
/** The run of each external lab, by its URL or a hash of its link. A built-in lab's run is in its record. */
export const EXTERNAL_RUNS = ownKey('drydock.external-runs');
/** The start of the keys of written answers (written-store.ts). */
export const WRITTEN = ownKey('drydock.written.');
/** The database of the files that carry over between chapters (kept-projects.ts). */
export const PROJECTS = ownKey('drydock-projects');
/** Earlier releases stored only a step number per lab. */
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
    return inCurrentEdition(found);
  } catch {
    // Storage is blocked, or the value is corrupt.
    return {};
  }
}

/** Converts first-edition records. Sequels were split off before the steps were renumbered. */
export function inCurrentEdition(records: LabRecords): LabRecords {
  const split = Object.entries(withSequels({ ...records }));
  return Object.fromEntries(
    split.map(([id, record]) => [id, record.edition ? record : renumberRecord(id, record)]),
  );
}

function renumberRecord(id: string, record: LabRecord): LabRecord {
  const { renumbered, stepCount: steps = 0 } = LAB_CATALOG.find((lab) => lab.id === id) ?? {};
  if (!renumbered) return { ...record, edition: EDITION };
  const isFinished = record.steps > 0 && record.step >= record.steps;
  // Step 0 means that the lab wasn't started, even if it now opens with a new step.
  const step = isFinished ? steps : record.step && renumberStep(record.step, renumbered, steps);
  // The oldest records have neither `steps` nor `isDone`.
  return {
    ...record,
    step,
    steps,
    title: '',
    isDone: record.isDone || (step === steps && record.steps === 0),
    edition: EDITION,
  };
}

/** Splits old records of labs that have since been divided into a lab and its sequel. */
function withSequels(records: Record<string, LabRecord>): LabRecords {
  for (const [id, { id: sequel, after }] of SEQUELS) {
    const both = records[id];
    if (!after || !both || both.edition) continue;
    if (!(both.steps > after || (both.steps === 0 && both.step >= after))) continue;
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
  const before = { ...records[id], ...('step' in change && { stepId: undefined }) };
  const record = { ...NOTHING, ...before, ...change, touched: Date.now(), edition: EDITION };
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
      if (key === KEY || key === EXTERNAL_RUNS || key.startsWith(OLDER) || key.startsWith(WRITTEN))
        localStorage.removeItem(key);
    indexedDB.deleteDatabase(PROJECTS);
  } catch {
    // Nothing was stored.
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
