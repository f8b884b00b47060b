/** The `?oncall=SEED` URL option. */
import { drawIncident, SEED_PREFIX } from '../../../labs/index.ts';

export const newSeed = (): string => `${SEED_PREFIX}${Math.floor(Math.random() * 1_000_000)}`;

/**
 * Adds the drawn lab and variation to the URL, where the rest of the page reads them. A copied URL therefore
 * opens the same incident even after a release has added others.
 */
export function resolveOnCall(): void {
  const address = new URL(location.href);
  const { searchParams: query } = address;
  if (!query.has('oncall') || query.has('lab')) return;
  const seed = query.get('oncall') || newSeed();
  const { id, variation } = drawIncident(seed);
  query.set('oncall', seed);
  query.set('lab', id);
  query.set('variation', String(variation));
  history.replaceState(history.state, '', address);
}
