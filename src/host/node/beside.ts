/**
 * Node.js implementation of the jobs that simulated nodes hand to the host, such as hashing and reading
 * package archives. The jobs run on the current thread.
 */
import { fileURLToPath } from 'node:url';
import type { PacksJob, SourceJob } from '../../api/index.ts';
import { hashHere } from '../../sim/node/index.ts';
import { provideAll } from '../../sim/node/whole.ts';
import { packsAnswer } from '../packs/packs.ts';
import { NOT_ALLOWED } from '../sources/questions.ts';
import { answerFrom, type SourceSnapshot } from '../sources/snapshots.ts';
import { readPackSync } from './compact-files.ts';
import { PAGE, WHY_NO_PACK } from './page-folder.ts';

provideAll();

let provided: readonly SourceSnapshot[] = [];

/** Sets the snapshots of every inline cluster in this process that has none of its own. */
export function provideSnapshots(snapshots: readonly SourceSnapshot[]): void {
  provided = snapshots;
}

/**
 * Runs a computation that a simulated node has delegated to the host, such as hashing, synchronously on this
 * thread.
 */
export function computeHere(job: unknown, snapshots = provided): unknown {
  if ('source' in (job as object)) return answerFrom(snapshots, job as SourceJob);
  if ('load' in (job as object)) return true;
  if ('fetch' in (job as object)) return NOT_ALLOWED;
  if (!('packs' in (job as object))) return hashHere(job);
  const asked = job as PacksJob;
  const answer = packsAnswer(asked, asked.packs.map(readPack), hashHere);
  return 'missing' in answer ? { ...answer, why: WHY_NO_PACK } : answer;
}

function readPack(name: string): Uint8Array | undefined {
  try {
    return readPackSync(fileURLToPath(PAGE), name);
  } catch (error) {
    console.error((error as Error).message);
    return undefined;
  }
}
