/**
 * The Hub as of August 22, 2026 (api/versions/calendar.ts). Floating tags of official images point to where the
 * tables in hub/official have them, instead of to the older, hand-written releases.
 *
 * Known difference: an image without a table keeps its older tags.
 */
import { memoized, wordTable } from '../../../lib/base/index.ts';
import { isAfterClusterDate, originalOf, removalOf } from '../../../api/index.ts';
import { officialImagesOf, type OfficialImage } from '../official/index.ts';
import { officialOffers, type Edition } from './by-rule.ts';
import { baseNamed, familiesOf, offerNamed, offersByRule, offersIn } from './index.ts';
import { withLaterChanges, withUbuntuUser } from './later-changes.ts';
import { offersOf, type Offered } from './recipe.ts';

/** Releases of the images whose tables don't say which version a name such as `stable` refers to. */
const DISTRIBUTIONS: Readonly<Record<string, string>> = wordTable({
  debian: `
13.6 13 trixie trixie-20260803 stable latest; 2026-08-03; root: 120/49.3; slim: 78.6/29.78; NAME=trixie
12.15 12 bookworm bookworm-20260803 oldstable; 2026-08-03; root: 116.5/48.5; slim: 74.8/28.2; NAME=bookworm
11.11 11 bullseye bullseye-20260803 oldoldstable; 2026-08-03; root: 124.1/53.8; slim: 80.5/30.3; NAME=bullseye`,
  ubuntu: `
26.10 stonking devel; 2026-07-05; root: 83/30.8; NAME=Stonking,Stingray DEBIAN=forky/sid
26.04 resolute rolling latest; 2026-08-11; root: 83/30.8; LTS= NAME=Resolute,Raccoon DEBIAN=forky/sid
24.04 noble noble-20260810; 2026-08-10; root: 78.1/29.75; LTS=.4 NAME=Noble,Numbat DEBIAN=trixie/sid
22.04 jammy jammy-20260810; 2026-08-10; root: 77.9/29.5; LTS=.5 NAME=Jammy,Jellyfish DEBIAN=bookworm/sid`,
  'buildpack-deps': `
trixie stable latest; 2026-08-04; curl:trixie 176.5/74.6; scm:trixie 350.4/142.3; full:trixie 985/381
bookworm oldstable; 2026-08-04; curl:bookworm 164.9/73.6; scm:bookworm 341.9/137.7; full:bookworm 929.3/348.8
bullseye oldoldstable; 2026-08-04; curl:bullseye 143.9/70.8; scm:bullseye 297.3/125.4; full:bullseye 836.2/322.2`,
});

/** Versions that come last in their table, although floating tags point to others. */
const PINNED: Readonly<Record<string, RegExp>> = wordTable({
  // The first release, 21_35, sorts after 21.0.12_8.
  'eclipse-temurin': /^\d+_/,
  // Odd minor versions are development releases.
  perl: /^5\.\d*[13579]\./,
  // The table lacks the later versions of `latest` and `lts`.
  sonarqube: /^[4-7]\./,
});

export function isDeleted(repository: string, tag: string): boolean {
  const removal = removalOf(repository, tag);
  return removal !== undefined && !isAfterClusterDate(removal);
}

const CURRENT: Edition = {
  has: (name) => currentNamed(name) !== undefined,
  named: (name) => currentNamed(name)?.image() ?? baseNamed(name),
  lastDay: '2026-08-21',
  amend: withLaterChanges,
};

const currentNamed = (name: string) => offerNamed(name, currentOffersIn, currentOffersByRule);

/** The offers that take precedence over the older Hub's: those that take a hand-written tag, and the others. */
const newerOffers = memoized(256, (repository: string) => {
  const families = familiesOf(repository);
  const [family] = families;
  if (!family) return { moved: [], others: [] };
  const releases = DISTRIBUTIONS[family.name];
  if (releases)
    return { moved: offersOf({ ...withUbuntuUser(family), releases }, CURRENT.named), others: [] };

  const written = new Map(
    offersIn(repository)
      .toReversed()
      .flatMap((offer) => offer.tags.map((tag) => [tag, offer] as const)),
  );
  const isWritten = (tag: string) => written.has(tag);
  const aliases: Offered[] = [];
  const missing: OfficialImage[] = [];
  for (const image of officialImagesOf(family.name, PINNED[family.name])) {
    const exact = image.tags.filter((tag) => `${tag}-`.startsWith(`${image.version}-`));
    const same = written.get(exact.find(isWritten) ?? '');
    const tags = image.tags.filter((tag) => isWritten(tag) && written.get(tag) !== same);
    if (!same) missing.push(image);
    else if (tags.length > 0) aliases.push({ tags, image: () => same.image() });
  }
  const others = officialOffers(missing, families, new Set(), CURRENT);
  // Newest first, because a lookup by digest builds each image until one matches.
  const moved = others.filter(({ tags }) => tags.some(isWritten)).reverse();
  return { moved: [...moved, ...aliases], others };
});

const sourceOf = (repository: string) =>
  originalOf(repository.replace(/^bitnamilegacy\//, 'bitnami/'));

/** Like `offersIn`. If several offers have a tag, the first one counts. */
export function currentOffersIn(repository: string): readonly Offered[] {
  const name = sourceOf(repository);
  return [...newerOffers(name).moved, ...offersIn(name)];
}

export function currentOffersByRule(repository: string): readonly Offered[] {
  const name = sourceOf(repository);
  return [...newerOffers(name).others, ...offersByRule(name)];
}
