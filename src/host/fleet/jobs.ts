/** Asynchronous handlers for the jobs that nodes request from their host (api/machine.ts). */
import { english } from '../../lib/base/index.ts';
import type { HashJob, LoadAnswer, LoadJob, PacksJob } from '../../api/index.ts';
import type { PartName, loadPart } from '../../sim/node/index.ts';
import { whyLeftOut } from '../packs/left-out.ts';
import { fetchPacks } from '../packs/packs.ts';
import type { AsyncComputer } from '../sources/questions.ts';

/** Functions that the caller passes in from the simulator code, so that this file doesn't have to import it. */
interface Machines {
  readonly loadPart: typeof loadPart;
  readonly hashHere: (job: HashJob) => readonly Uint8Array[];
}

/** Creates the handler for nodes' jobs. `script` is the URL of the simulator script. */
export function jobsOf(
  { loadPart: load, hashHere }: Machines,
  script: string,
  hash: (job: HashJob) => unknown,
): AsyncComputer {
  return (job) => {
    if ('packs' in (job as object)) return fetchPacks(job as PacksJob, script, hashHere);
    if ('load' in (job as object)) return loadCode(load, job as LoadJob, script);
    return hash(job as HashJob);
  };
}

const loadCode = (
  load: typeof loadPart,
  { load: part }: LoadJob,
  script: string,
): Promise<LoadAnswer> =>
  load(part as PartName).then(
    () => true,
    async () => ({
      isKept: true,
      missing: part,
      why:
        (await whyLeftOut(script)) ??
        english`the download failed; check your connection and try again`,
    }),
  );
