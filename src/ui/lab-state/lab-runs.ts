/**
 * The saved run that each lab is tied to. A built-in lab's is part of its progress. External labs have no
 * progress, so theirs are stored by the lab's address.
 */
import { inSequel } from '../../labs/index.ts';
import { Fingerprint } from '../../lib/base/index.ts';
import { foreignIdIn, LINKED } from '../state/cluster.ts';
import type { TabRun } from '../state/run/tab-run.ts';
import { EXTERNAL_RUNS, noteLab, readRecords, store, stored, writeRecords } from './lab-records.ts';
import type { SavedLab } from './saved-lab.ts';

export interface LabKey {
  /** A built-in lab's ID, a hosted lab's URL, or a hash of a link that contains a lab. */
  readonly id: string;
  readonly isExternal: boolean;
}

/** The lab that the page's address names. */
export function labInAddress(): LabKey | undefined {
  const { search, hash } = location;
  const external = foreignIdIn(search, hash);
  if (external === LINKED) return { id: new Fingerprint().text(hash).digest(), isExternal: true };
  const id = new URLSearchParams(search).get('lab');
  return id ? { id, isExternal: external !== undefined } : undefined;
}

function externalRuns(): Map<string, TabRun | undefined> {
  try {
    return new Map(JSON.parse(stored(EXTERNAL_RUNS) ?? '[]') as [string, TabRun][]);
  } catch {
    // The value is corrupt.
    return new Map();
  }
}

const storeExternal = (runs: Iterable<[string, TabRun | undefined]>) =>
  store(EXTERNAL_RUNS, JSON.stringify([...runs]));

export const runOfLab = ({ id, isExternal }: LabKey): TabRun | undefined =>
  isExternal ? externalRuns().get(id) : readRecords()[id]?.run;

export function tieLab({ id, isExternal }: LabKey, run: TabRun): void {
  if (isExternal) storeExternal(externalRuns().set(id, run));
  else noteLab(id, { run });
}

/** Keeps the progress, and forgets the run. `key` limits that to one lab. */
export function untieRun(runId: string, key?: LabKey): void {
  const isTied = (id: string, run: TabRun | undefined) =>
    run?.id === runId && id === (key?.id ?? id);
  const records = readRecords();
  for (const [id, record] of Object.entries(records))
    if (isTied(id, record.run))
      writeRecords({ ...readRecords(), [id]: { ...record, run: undefined } });
  const external = [...externalRuns()];
  const kept = external.filter(([id, run]) => !isTied(id, run));
  if (kept.length < external.length) storeExternal(kept);
}

/** The ID of the lab that a saved lab state opens in. */
export function savedLabId(saved: unknown): string {
  const { id, edition, progress } = (saved ?? {}) as Partial<SavedLab>;
  if (typeof id !== 'string') return '';
  return (!edition && inSequel(id, progress?.step ?? 0, progress?.finished ?? false)?.id) || id;
}
