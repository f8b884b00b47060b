/**
 * The Docker Hub mock that the conformance recordings were made with. It served placeholder images from a server
 * close to the recorded swarms, so pulls were faster than from the real Hub. It supported neither login nor
 * search.
 */
import { DEFAULT_DOMAIN } from '../../api/index.ts';
import type { Hub } from './hub.ts';
import { STAND_IN_CATALOG } from './stand-in-images.ts';

const OFFERS = STAND_IN_CATALOG.map((entry) => ({
  repository: entry.repository,
  tags: entry.tags,
  image: () => entry,
}));

export const RECORDED_HUB: Hub = Object.freeze({
  isRegistry: (domain: string) => domain === DEFAULT_DOMAIN,
  offersOf: (path: string) => OFFERS.filter((offer) => offer.repository === path),
  offersByRule: () => [],
  resolveUs: 120_000,
  searchRefusal: 'Unexpected status code 401',
  takesNewAccounts: false,
  hasPlugins: false,
});
