/**
 * Generated images for official releases (listed in hub/official) that have no hand-written definition. Each
 * one uses the nearest hand-written release of the same variant as a template, and the base image that its
 * own tag names.
 *
 * Known differences: a generated image has the size and tools of its template, and also the template's base
 * image if the tag names none. A release dated after the start of simulated time is backdated to `lastDay`.
 */
import type { CatalogImage } from '../catalog.ts';
import type { OfficialImage } from '../official/index.ts';
import { imageOf, type BaseFinder, type Family, type Offered } from './recipe.ts';
import { linesOf, releasesOf, valuesFor, type Build, type Release } from './releases.ts';

/** One variant of one image version, used as the template for generating other versions. */
interface Model {
  readonly family: Family;
  readonly release: Release;
  readonly build: Build;
  /**
   * For each tag suffix, the words that name the image variant rather than its version or base, such as `fpm`
   * or `slim`.
   */
  readonly kinds: readonly (readonly string[])[];
}

/** The Hub on one date: its base images by name, and how it builds on them. */
export interface Edition {
  readonly has: (name: string) => boolean;
  readonly named: BaseFinder;
  /** The latest date that an image can have, so that no node sees an image dated in the future. */
  readonly lastDay: string;
  readonly amend?: (family: Family, version: string, base: string) => Family;
}

/**
 * Debian and Ubuntu release names. In a tag they name the base image, so they are ignored when matching the
 * image's variant.
 */
const CODENAMES = new Set(
  (
    'wheezy jessie stretch buster bullseye bookworm trixie forky precise trusty vivid wily xenial ' +
    'yakkety zesty artful bionic cosmic disco eoan focal groovy hirsute impish jammy kinetic lunar ' +
    'mantic noble oracular plucky questing resolute'
  ).split(' '),
);

/** An image from the release tables of official images (hub/official), generated when it is first requested. */
class OfficialOffer implements Offered {
  private readonly official: OfficialImage;
  readonly tags: readonly string[];
  private readonly models: () => readonly Model[];
  private readonly edition: Edition;
  private made: CatalogImage | undefined;

  constructor(
    official: OfficialImage,
    tags: readonly string[],
    models: () => readonly Model[],
    edition: Edition,
  ) {
    this.official = official;
    this.tags = tags;
    this.models = models;
    this.edition = edition;
  }

  image(): CatalogImage {
    this.made ??= this.make();
    return this.made;
  }

  private make(): CatalogImage {
    const { version, date, endings } = this.official;
    const { family, release, build } = nearest(this.models(), this.official);
    const on = this.baseIn(endings, family.flavours[build.flavour]!.base) ?? build.on;
    // A version that is a codename and a date (`bookworm-20230612`) has no number of its own, so use the
    // version of the hand-written release that serves as the template.
    const number = /^[a-z]/.test(version) ? release.version : version;
    const { lastDay, amend, named } = this.edition;
    const day = date < lastDay ? date : lastDay;
    const own = { version: number, date: day, tags: this.tags, values: valuesFor(release, number) };
    const amended = amend?.(family, number, on) ?? family;
    return imageOf(amended, { ...own, builds: [] }, { ...build, on }, this.tags, named);
  }

  /** Finds the tag suffix that fills in `%` in the base image's name, such as `bookworm` or `3.19`. */
  private baseIn(endings: readonly string[], base: string): string | undefined {
    return endings
      .flatMap((ending) => ending.split('-'))
      .map((word) => word.replace(/^[a-z]+(?=\d)/, ''))
      .find(
        (word) => word !== '' && base.includes('%') && this.edition.has(base.replace('%', word)),
      );
  }
}

/**
 * Creates the Hub's entries for the releases of an official image. Skips the tags in `written`, which already
 * have hand-written definitions.
 */
export function officialOffers(
  images: readonly OfficialImage[],
  families: readonly Family[],
  written: ReadonlySet<string>,
  edition: Edition,
): OfficialOffer[] {
  let models: readonly Model[] | undefined;
  const modelsOnce = () => (models ??= families.flatMap(modelsOf));
  // A version that is a codename and a date (`bookworm-20230612`) is offered only if a hand-written release has
  // that codename (`bookworm`) as a tag.
  const isKnown = ({ version }: OfficialImage) =>
    !/^[a-z]/.test(version) || written.has(version.replace(/-\d+$/, ''));
  return images.filter(isKnown).flatMap((image) => {
    const tags = image.tags.filter((tag) => !written.has(tag));
    return tags.length === 0 ? [] : [new OfficialOffer(image, tags, modelsOnce, edition)];
  });
}

function modelsOf(family: Family): Model[] {
  return linesOf(family.releases)
    .flatMap(releasesOf)
    .flatMap((release) =>
      release.builds.map((build) => {
        const { endings } = family.flavours[build.flavour]!;
        const own = release.tags[0]!.split('-').slice(1);
        const kinds = endings.map((ending) => kindOf([...own, ...ending.split('-')]));
        return { family, release, build, kinds };
      }),
    );
}

const kindOf = (words: readonly string[]) =>
  words
    .map((word) => word.replace(/[\d.%]+$/, ''))
    .filter((word) => word !== '' && !CODENAMES.has(word));

/**
 * Picks the known release to model an image on: the one with the most similar variant, and among those the
 * nearest version.
 */
function nearest(models: readonly Model[], { version, endings }: OfficialImage): Model {
  const kinds = endings.map((ending) => kindOf(ending.split('-')));
  let best = models[0]!;
  let least: readonly number[] = [Infinity];
  for (const model of models) {
    const unlike = Math.min(
      ...kinds.flatMap((kind) => model.kinds.map((other) => difference(kind, other))),
    );
    const distance = [unlike, ...distanceOf(model.release, version)];
    if (!isLess(distance, least)) continue;
    best = model;
    least = distance;
  }
  return best;
}

function difference(one: readonly string[], other: readonly string[]): number {
  const missing = (from: readonly string[], of: readonly string[]) =>
    of.filter((word) => !from.includes(word)).length;
  return missing(one, other) + missing(other, one);
}

/**
 * The distance between two versions, component by component. A version made of a name and a date
 * (`bookworm-20230612`) is closest to a release that has that name as a tag.
 */
function distanceOf({ version, tags }: Release, wanted: string): number[] {
  if (/^[a-z]/.test(wanted)) return [tags.includes(wanted.replace(/-\d+$/, '')) ? 0 : 1];
  const own = version.split(/\D+/).map(Number);
  return wanted.split(/\D+/).map((part, i) => Math.abs(Number(part) - (own[i] ?? 0)));
}

function isLess(one: readonly number[], other: readonly number[]): boolean {
  for (const [i, part] of one.entries()) {
    const rest = part - (other[i] ?? 0);
    if (rest !== 0) return rest < 0;
  }
  return false;
}
