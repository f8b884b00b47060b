/** What machines on this thread ask of their host, in Node. */
import { readFileSync } from 'node:fs';
import type { PacksJob } from '../../api';
import { hashHere } from '../../sim/node';
import { provideAll } from '../../sim/node/whole';
import { packsAnswer } from '../packs';
import { PAGE } from './page-folder';

provideAll();

/** Does what a machine asks of its host, on this thread and at once. */
export function computeHere(job: unknown): unknown {
  if ('load' in (job as object)) return true;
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
