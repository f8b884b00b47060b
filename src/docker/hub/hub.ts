/**
 * The simulated Hub, and the public registries beside it: what they answer for a repository and a tag or
 * digest. Data, chosen by the catalogue of the machine; a manifest is made when it is first asked for and
 * kept, as it never changes.
 *
 * Knowingly different: our digests are not those of the real images. So a tag with a digest that we do not
 * have stands for the image of that tag.
 */
import { DEFAULT_DOMAIN, type ImageReference } from '../../api';
import { buildManifest, type CatalogueImage } from './catalogue';
import type { Manifest } from '../content';
import { offersByRule, offersIn } from './images';
import type { Offered } from './images/recipe';
import { RECORDED_HUB } from './recorded-hub';
import { isPublicRegistry } from './registries';

export type HubName = 'real' | 'stand-in';

/** Why a registry has nothing to give. */
export type HubRefusal = 'denied' | 'manifest-unknown';

/** All in which one Hub differs from another. Frozen: machines share it with their copies. */
export interface Hub {
  /** Whether it also stands for the registry of that name. */
  readonly isRegistry: (domain: string) => boolean;
  /** What it has in a repository: `library/nginx`, `quay.io/keycloak/keycloak`. */
  readonly offersOf: (path: string) => readonly Offered[];
  /** What else it has there. They take long to list, and are not made to see whether a digest is theirs. */
  readonly offersByRule: (path: string) => readonly Offered[];
  /** Round trips to it and to its token server before the first line of a pull. */
  readonly resolveUs: number;
  /** What a search is refused with; everybody may search without it. */
  readonly searchRefusal?: string;
  /** Whether any good name and password make a new account. */
  readonly takesNewAccounts: boolean;
  /** Whether plugins can be had from it. */
  readonly hasPlugins: boolean;
}

const PUBLIC_HUB: Hub = Object.freeze({
  isRegistry: (domain: string) => domain === DEFAULT_DOMAIN || isPublicRegistry(domain),
  offersOf: offersIn,
  offersByRule,
  resolveUs: 220_000,
  takesNewAccounts: true,
  hasPlugins: true,
});

/** Chosen once, when a machine is made. */
export const hubNamed = (name: HubName): Hub => (name === 'real' ? PUBLIC_HUB : RECORDED_HUB);

/** Frozen values by their catalogue entry: the same on all machines. */
const MANIFESTS = new WeakMap<CatalogueImage, Manifest>();

function manifestOf(offer: Offered): Manifest {
  const entry = offer.image();
  let manifest = MANIFESTS.get(entry);
  if (!manifest) {
    manifest = buildManifest(entry);
    MANIFESTS.set(entry, manifest);
  }
  return manifest;
}

/** What there is under a reference (with a tag or a digest). */
export function findManifest(hub: Hub, reference: ImageReference): Manifest | HubRefusal {
  if (!hub.isRegistry(reference.domain)) return 'denied';
  const repository = repositoryOf(reference);
  const offers = hub.offersOf(repository);
  if (offers.length === 0) return 'denied';
  const { tag, digest } = reference;
  const isTagged = ({ tags }: Offered) => tags.includes(tag ?? 'latest');
  const tagged = offers.find(isTagged) ?? hub.offersByRule(repository).find(isTagged);
  if (digest === undefined) return tagged ? manifestOf(tagged) : 'manifest-unknown';
  // The tag that a digest came of, first: to know a digest costs making the image.
  for (const offer of tagged ? [tagged, ...offers] : offers)
    if (manifestOf(offer).digest === digest) return manifestOf(offer);
  if (tag === undefined || !tagged) return 'manifest-unknown';
  return Object.freeze({ ...manifestOf(tagged), digest });
}

const repositoryOf = ({ domain, path }: ImageReference) =>
  domain === DEFAULT_DOMAIN ? path : `${domain}/${path}`;

/** True for a repository of the Hub's own. */
export function isHubRepository(hub: Hub, path: string): boolean {
  return hub.offersOf(path).length > 0;
}

/** Tags of a repository of the Hub, sorted. */
export function hubTags(hub: Hub, reference: ImageReference): readonly string[] {
  const repository = repositoryOf(reference);
  return [...hub.offersOf(repository), ...hub.offersByRule(repository)]
    .flatMap(({ tags }) => tags)
    .sort();
}
