/**
 * The simulated Hub and other public registries: their responses for a repository and a tag or digest. This
 * is static data, selected by the node's catalog. A manifest is built on first request and cached, since it
 * never changes.
 *
 * Known difference: our digests don't match those of the real images, so a tag with an unknown digest
 * resolves to that tag's image.
 */
import { HUB_DOMAINS, publicRepository, type ImageReference } from '../../api/index.ts';
import { buildManifest, type CatalogImage } from './catalog.ts';
import type { Manifest } from '../content/index.ts';
import { offersByRule, offersIn } from './images/index.ts'; // deferred
import { currentOffersByRule, currentOffersIn, isDeleted } from './images/current.ts'; // deferred
import { mayExist, substituteImage } from './images/missing.ts'; // deferred
import type { Offered } from './images/recipe.ts';
import { RECORDED_HUB } from './recorded-hub.ts'; // deferred
import { isPublicRegistry } from './registries.ts';

export type HubName = 'real' | 'current' | 'stand-in';

/** The reason a registry can't serve an image. */
export type HubRefusal = 'denied' | 'manifest-unknown';

/**
 * One variant of the simulated Docker Hub: the registries and images that it serves. Frozen, so that nodes
 * can share it with their clones.
 */
export interface Hub {
  /** Whether this Hub also simulates the registry with that name. */
  readonly isRegistry: (domain: string) => boolean;
  /** The images in a repository such as `library/nginx` or `quay.io/keycloak/keycloak`. */
  readonly offersOf: (path: string) => readonly Offered[];
  /**
   * Returns the versions of an official image that have no hand-written definition, and are generated from
   * the tables in hub/official. They are slow to build, so a lookup by digest alone doesn't search them.
   */
  readonly offersByRule: (path: string) => readonly Offered[];
  /** Time for the round trips to the Hub and its token server before the first line of a pull. */
  readonly resolveUs: number;
  /** The error message that every search returns; if unset, searching works. */
  readonly searchRefusal?: string;
  /** Whether logging in with any valid name and password creates an account. */
  readonly takesNewAccounts: boolean;
  /** Whether the Hub serves plugins. */
  readonly hasPlugins: boolean;
  /** Whether this Hub is a subset of the real public registries, so an image that it lacks may still exist. */
  readonly isPartial?: boolean;
  /** Whether the publisher has deleted a tag. */
  readonly isDeleted?: (path: string, tag: string) => boolean;
}

const PUBLIC_HUB: Hub = Object.freeze({
  isRegistry: (domain: string) => HUB_DOMAINS.includes(domain) || isPublicRegistry(domain),
  offersOf: (path: string) => offersIn(path),
  offersByRule: (path: string) => offersByRule(path),
  resolveUs: 220_000,
  takesNewAccounts: true,
  hasPlugins: true,
  isPartial: true,
});

const CURRENT_HUB: Hub = Object.freeze({
  ...PUBLIC_HUB,
  offersOf: (path: string) => currentOffersIn(path),
  offersByRule: (path: string) => currentOffersByRule(path),
  isDeleted: (path: string, tag: string) => isDeleted(path, tag),
});

/** Selects a Hub by name. A node does this once, when it is created. */
export const hubNamed = (name: HubName): Hub =>
  name === 'real' ? PUBLIC_HUB : name === 'current' ? CURRENT_HUB : RECORDED_HUB;

/** Cache of frozen manifests by catalog entry, shared by all nodes. */
const MANIFESTS = new WeakMap<CatalogImage, Manifest>();

function manifestOf(offer: Offered): Manifest {
  const entry = offer.image();
  let manifest = MANIFESTS.get(entry);
  if (!manifest) {
    manifest = buildManifest(entry);
    MANIFESTS.set(entry, manifest);
  }
  return manifest;
}

/** Finds the manifest for a reference (with a tag or a digest). */
export function findManifest(hub: Hub, reference: ImageReference): Manifest | HubRefusal {
  if (!hub.isRegistry(reference.domain)) return 'denied';
  if (isGone(hub, reference)) return 'manifest-unknown';
  const repository = publicRepository(reference);
  const offers = hub.offersOf(repository);
  if (offers.length === 0) return 'denied';
  const { tag, digest } = reference;
  const isTagged = ({ tags }: Offered) => tags.includes(tag ?? 'latest');
  const tagged = offers.find(isTagged) ?? hub.offersByRule(repository).find(isTagged);
  if (digest === undefined) return tagged ? manifestOf(tagged) : 'manifest-unknown';
  // Check the image with the reference's tag first. It is the likeliest match, and computing each candidate's
  // digest requires building that image.
  for (const offer of tagged ? [tagged, ...offers] : offers)
    if (manifestOf(offer).digest === digest) return manifestOf(offer);
  if (tag === undefined || !tagged) return 'manifest-unknown';
  return Object.freeze({ ...manifestOf(tagged), digest });
}

/** Whether a reference depends on a deleted tag. The image can still be pulled by its digest. */
export const isGone = (hub: Hub, reference: ImageReference): boolean =>
  reference.digest === undefined &&
  hub.isDeleted?.(publicRepository(reference), reference.tag ?? 'latest') === true;

/** Whether an image that this Hub doesn't have may exist in the real registry. */
export const mayLack = (hub: Hub, reference: ImageReference): boolean =>
  hub.isPartial === true &&
  hub.isRegistry(reference.domain) &&
  !isGone(hub, reference) &&
  mayExist(publicRepository(reference));

const SUBSTITUTES = new Map<string, Manifest>();

/** The manifest of a labeled substitute for an image that the Hub lacks. */
export function substituteManifest(reference: ImageReference): Manifest {
  const { tag = 'latest', digest } = reference;
  const key = `${publicRepository(reference)}:${tag}`;
  const manifest =
    SUBSTITUTES.get(key) ?? buildManifest(substituteImage(publicRepository(reference), tag));
  SUBSTITUTES.set(key, manifest);
  return digest === undefined ? manifest : Object.freeze({ ...manifest, digest });
}

/** True for a repository in the Hub's built-in catalog. */
export function isHubRepository(hub: Hub, path: string): boolean {
  return hub.offersOf(path).length > 0;
}

/** The tags of a Hub repository, sorted. */
export function hubTags(hub: Hub, reference: ImageReference): readonly string[] {
  const repository = publicRepository(reference);
  const offers = [...hub.offersOf(repository), ...hub.offersByRule(repository)];
  return [...new Set(offers.flatMap(({ tags }) => tags))]
    .filter((tag) => !hub.isDeleted?.(repository, tag))
    .sort();
}
