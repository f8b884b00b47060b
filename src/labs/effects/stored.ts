/** The rehearsals of the built-in labs, which `npm run gen -- rehearsals` writes. */
import type { Lab } from '../lab/lab.ts';
import { playDigest, type Rehearsal } from './rehearsal.ts';

const FILES = import.meta.glob<{ digest: string; steps: Rehearsal }>('./rehearsals/*.json', {
  import: 'default',
});

/** Undefined for any other lab, and for a built-in one that has been edited since. */
export async function storedRehearsal(lab: Lab): Promise<Rehearsal | undefined> {
  const stored = await FILES[`./rehearsals/${lab.id}.json`]?.();
  return stored?.digest === playDigest(lab) ? stored.steps : undefined;
}
