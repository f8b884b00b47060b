/** On-call mode, which uses a random seed to select an incident and one of its variations. */
import { RandomStream } from '../../lib/base/index.ts';
import { LAB_CATALOG } from './catalog.ts';
import { isIncident } from '../lab/lab.ts';

/** Seeds with this prefix draw from all variations. Others keep giving the incident that they always gave. */
export const SEED_PREFIX = 'v2.';
/** The number of variations that seeds without the prefix know, for incidents that have gained some. */
const FIRST_COUNTS: Readonly<Record<string, number>> = { '40-cannot-join': 6 };

export function drawIncident(seed: string): { readonly id: string; readonly variation: number } {
  // untranslated: the name of a random stream
  const random = new RandomStream(0, `on call ${seed}`);
  const incidents = LAB_CATALOG.filter(isIncident);
  const { id, variations = 1 } = incidents[random.below(incidents.length)]!;
  const count = seed.startsWith(SEED_PREFIX) ? variations : (FIRST_COUNTS[id] ?? variations);
  return { id, variation: 1 + random.below(count) };
}
