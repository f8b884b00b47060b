/** What machines ask of their host (api/machine.ts), where it may take its time. */
import type { HashJob, LoadAnswer, LoadJob, PacksJob } from '../api';
import type { PartName, loadPart } from '../sim/node';
import type { AsyncComputer } from './fleet';
import { fetchPacks } from './packs';

/** Comes with the machines' code, which this file does not bring along. */
interface Machines {
  readonly loadPart: typeof loadPart;
  readonly hashHere: (job: HashJob) => readonly Uint8Array[];
}

/** `script`: address of the machines' script. */
export function jobsOf(
  { loadPart: load, hashHere }: Machines,
  script: string,
  hash: (job: HashJob) => unknown,
): AsyncComputer {
  return (job) => {
    if ('packs' in (job as object)) return fetchPacks(job as PacksJob, script, hashHere);
    if ('load' in (job as object)) return loadCode(load, job as LoadJob);
    return hash(job as HashJob);
  };
}

const loadCode = (load: typeof loadPart, { load: part }: LoadJob): Promise<LoadAnswer> =>
  load(part as PartName).then(
    () => true,
    () => ({ isKept: true, missing: part, why: 'a file of Drydock is not to be had now' }),
  );
