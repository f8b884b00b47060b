/**
 * Images of the tables of official releases (hub/official) that no recipe's own table has. Each is made as
 * the nearest release that is written down: of the same kind, on the base that its tag names.
 *
 * Knowingly different: such an image has the size and the tools of that release, and its base if the tag
 * names none. Later releases than the machines' clocks know count as of the last day before them.
 */
import type { CatalogueImage } from '../catalogue';
import type { OfficialImage } from '../official';
import { imageOf, type BaseFinder, type Family, type Offered } from './recipe';
import { linesOf, releasesOf, valuesFor, type Build, type Release } from './releases';

/** A release in a flavour, after which others are made. */
interface Model {
  readonly family: Family;
  readonly release: Release;
  readonly build: Build;
  /** What kind of image it is, besides version and base: `fpm`, `slim`. */
  readonly kinds: readonly (readonly string[])[];
}

/** Where an image finds what it stands on. */
export interface Bases {
  readonly has: (name: string) => boolean;
  readonly named: BaseFinder;
}

/** Two days before the machines' clocks begin: no image is from their future. */
const LAST_DAY = '2026-01-13';

/** As names of bases, they say nothing of the kind. */
const CODENAMES = new Set(
  (
    'wheezy jessie stretch buster bullseye bookworm trixie forky precise trusty vivid wily xenial ' +
    'yakkety zesty artful bionic cosmic disco eoan focal groovy hirsute impish jammy kinetic lunar ' +
    'mantic noble oracular plucky questing resolute'
  ).split(' '),
);

/** An image of the table, made when it is first asked for. */
class OfficialOffer implements Offered {
  private made: CatalogueImage | undefined;

  constructor(
    private readonly official: OfficialImage,
    readonly tags: readonly string[],
    private readonly models: () => readonly Model[],
    private readonly bases: Bases,
  ) {}

  image(): CatalogueImage {
    this.made ??= this.make();
    return this.made;
  }

  private make(): CatalogueImage {
    const { version, date, endings } = this.official;
    const { family, release, build } = nearest(this.models(), this.official);
    const on = this.baseIn(endings, family.flavours[build.flavour]!.base) ?? build.on;
    // Named by its day, it is the same version as the one that is written down.
    const number = /^[a-z]/.test(version) ? release.version : version;
    const day = date < LAST_DAY ? date : LAST_DAY;
    const own = { version: number, date: day, tags: this.tags, values: valuesFor(release, number) };
    return imageOf(family, { ...own, builds: [] }, { ...build, on }, this.tags, this.bases.named);
  }

  /** What stands for `%` in the name of the base: `bookworm`, `3.19`. */
  private baseIn(endings: readonly string[], base: string): string | undefined {
    return endings
      .flatMap((ending) => ending.split('-'))
      .map((word) => word.replace(/^[a-z]+(?=\d)/, ''))
      .find((word) => word !== '' && base.includes('%') && this.bases.has(base.replace('%', word)));
  }
}

/** What the table has beyond `written`, the offers of the recipes' own tables. */
export function officialOffers(
  images: readonly OfficialImage[],
  families: readonly Family[],
  written: ReadonlySet<string>,
  bases: Bases,
): OfficialOffer[] {
  let models: readonly Model[] | undefined;
  const modelsOnce = () => (models ??= families.flatMap(modelsOf));
  // Of what is named by its day, a release with that name has to be written down.
  const isKnown = ({ version }: OfficialImage) =>
    !/^[a-z]/.test(version) || written.has(version.replace(/-\d+$/, ''));
  return images.filter(isKnown).flatMap((image) => {
    const tags = image.tags.filter((tag) => !written.has(tag));
    return tags.length === 0 ? [] : [new OfficialOffer(image, tags, modelsOnce, bases)];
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

/** Of the likest kind; of these, the one with the nearest version. */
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

/** Number by number; what is named by its day is near what has its name among its tags. */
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
