/** Host jobs for simulated nodes on this thread, under Node.js. */
import { readFileSync } from 'node:fs';
import type { PacksJob } from '../../api';
import { hashHere } from '../../sim/node';
import { provideAll } from '../../sim/node/whole';
import { packsAnswer } from '../packs';
import { NOT_ALLOWED } from '../questions';
import { PAGE } from './page-folder';

provideAll();

/** Runs a node's host job synchronously on this thread. */
export function computeHere(job: unknown): unknown {
  if ('load' in (job as object)) return true;
  if ('fetch' in (job as object)) return NOT_ALLOWED;
  if (!('packs' in (job as object))) return hashHere(job);
  const asked = job as PacksJob;
  return packsAnswer(asked, asked.packs.map(readPack), hashHere);
}

function readPack(name: string): Uint8Array | undefined {
  try {
    return new Uint8Array(readFileSync(new URL(`packs/${name}.pack`, PAGE)));
  } catch {
    return undefined;
  }
}
