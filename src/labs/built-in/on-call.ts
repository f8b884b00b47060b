/** On-call mode, which uses a random seed to select an incident and one of its variations. */
import { RandomStream } from '../../lib/base/index.ts';
import { LAB_CATALOG } from './catalog.ts';
import { isIncident } from '../lab/lab.ts';

/** Seeds with this prefix draw from everything. Others keep giving the incident that they always gave. */
export const SEED_PREFIX = 'v3.';
/** The incidents that only seeds with the prefix know. */
const LATER_INCIDENTS = new Set(['one-word-changed', 'works-on-my-laptop']);
/** The number of variations that seeds before "v2." know, for incidents that have gained some. */
const FIRST_COUNTS: Readonly<Record<string, number>> = { '40-cannot-join': 6 };

export function drawIncident(seed: string): { readonly id: string; readonly variation: number } {
  // untranslated: the name of a random stream
  const random = new RandomStream(0, `on call ${seed}`);
  const isCurrent = seed.startsWith(SEED_PREFIX);
  const incidents = LAB_CATALOG.filter(
    (lab) => isIncident(lab) && (isCurrent || !LATER_INCIDENTS.has(lab.id)),
  );
  const { id, variations = 1 } = incidents[random.below(incidents.length)]!;
  const count = isCurrent || seed.startsWith('v2.') ? variations : (FIRST_COUNTS[id] ?? variations);
  return { id, variation: 1 + random.below(count) };
}
