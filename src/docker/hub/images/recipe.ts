/**
 * How the Hub's images are written down where many releases are alike: a recipe, which is the text of a
 * Dockerfile, and a table with one line a release. All tags of a family come of a few lines, and only
 * when somebody asks for the family.
 *
 * An indented line of a recipe tells of the layer that the line above it made: its size and compressed
 * size (or `rest`: what the release's table leaves for it), then its files:
 *   /usr/bin/x          a program that the simulator knows by that name
 *   /usr/bin/x=name     the same by another name
 *   /data/:999          a folder, and whose it is
 *   /etc/x->y           a symbolic link
 *   user:name:999:/home[:/bin/sh]
 *   &name               files that are written in code
 * `since 1.19: ` and `until 1.18: ` before a line keep it for those releases. %NAME% is a value of the
 * release, %V% its version, %MINOR% the first two numbers of it; a line whose value a release does not
 * have is left out.
 *
 *
 * Knowingly different: how an image's size is spread over its layers; long commands are shortened.
 */
import type { CatalogueImage } from '../catalogue';
import { linesOf, releasesOf, type Build, type Release } from './releases';
import { distributionOf, filesOf, type Fills, type Values } from './layer-files';
import { dockerfileImage, makesLayer, type LayerFacts } from './dockerfile-image';

/** `%` stands for what a release's line says of the base. */
export interface Flavour {
  /** `debian:%-slim` */
  readonly base: string;
  /** What it adds to the tags of a release. */
  readonly endings: readonly string[];
  readonly recipe: string | readonly string[];
}

export interface Family {
  /** As on the command line: `nginx`, `traefik/whoami`. */
  readonly name: string;
  readonly flavours: Readonly<Record<string, Flavour>>;
  readonly releases: string;
  readonly fills?: Fills;
  /** Version of the classic builder, where the date of a release does not tell. */
  readonly builder?: string;
}

/** The usual ones of official images. */
export const onDebian = (recipe: Flavour['recipe']): Flavour => ({
  base: 'debian:%-slim',
  endings: ['', '-%'],
  recipe,
});
export const onAlpine = (recipe: Flavour['recipe']): Flavour => ({
  base: 'alpine:%',
  endings: ['-alpine', '-alpine%'],
  recipe,
});

/** Finds an image of the Hub by its name: `debian:bookworm-slim`. */
export type BaseFinder = (name: string) => CatalogueImage;

interface Step {
  readonly instruction: string;
  /** Of its layer: sizes and files. */
  readonly layer: readonly string[];
}

/** Tags of the Hub and the image behind them. */
export interface Offered {
  readonly tags: readonly string[];
  image(): CatalogueImage;
}

/** An image of the table, made when it is first asked for. */
class Offer implements Offered {
  readonly tags: readonly string[];
  private made: CatalogueImage | undefined;

  constructor(
    private readonly family: Family,
    private readonly release: Release,
    private readonly build: Build,
    private readonly baseOf: BaseFinder,
  ) {
    // An image names the minor version of its base.
    const on = build.on.replace(/^(\d+\.\d+)\..*/, '$1');
    const { endings } = family.flavours[build.flavour]!;
    this.tags = tagsWith(
      release.tags,
      endings.map((ending) => ending.replace('%', on)),
    );
  }

  image(): CatalogueImage {
    this.made ??= imageOf(this.family, this.release, this.build, this.tags, this.baseOf);
    return this.made;
  }
}

export function offersOf(family: Family, baseOf: BaseFinder): Offered[] {
  return linesOf(family.releases)
    .flatMap(releasesOf)
    .flatMap((release) => release.builds.map((build) => new Offer(family, release, build, baseOf)));
}

export function imageOf(
  family: Family,
  release: Release,
  build: Build,
  tags: readonly string[],
  baseOf: BaseFinder,
): CatalogueImage {
  const flavour = family.flavours[build.flavour]!;
  const baseName = flavour.base.replace('%', build.on);
  const base = baseOf(baseName);
  const classic = family.builder ?? builderOf(release.date);
  const own = `${family.name}-${release.version}-${build.flavour}`;
  const values = { ROOT: own, ...release.values, BASE: build.on };
  const lines = typeof flavour.recipe === 'string' ? linesOf(flavour.recipe) : flavour.recipe;
  const steps = stepsOf(lines, release.version, values);
  const layered = steps.filter(({ instruction }) => makesLayer(instruction, classic));
  const rest = restOf(build, base, layered);
  const source = { distribution: distributionOf(baseName), values, fills: family.fills };
  const factsOf = ({ layer }: Step): LayerFacts => {
    const isRest = layer[0] === 'rest';
    const files = layer.slice(isRest ? 1 : 2);
    const [size, blobSize] = isRest ? rest : sizesOf(layer);
    return [size, blobSize, (tree) => filesOf(tree, files, source)];
  };
  return dockerfileImage({
    repository: family.name.includes('/') ? family.name : `library/${family.name}`,
    tags,
    created: release.date.includes('T') ? release.date : `${release.date}T12:00:00Z`,
    base,
    steps: steps.map((step) => ({
      instruction: step.instruction,
      ...(layered.includes(step) ? { layer: factsOf(step) } : {}),
    })),
    classic,
  });
}

/** The recipe's lines that are for this release, with its values. */
function stepsOf(lines: readonly string[], version: string, values: Values): Step[] {
  const steps: { instruction: string; layer: string[] }[] = [];
  let isKept = true;
  for (const line of lines) {
    const isLayer = line.startsWith(' ');
    if (isLayer && !isKept) continue;
    const [, bound, limit = '', own = line] = /^(since|until) ([\d.]+): (.*)$/.exec(line) ?? [];
    const text = own.replace(/%([A-Z0-9_]+)%/g, (gap, name: string) => values[name] ?? gap);
    const order = compareVersions(version, limit);
    const isFor = bound === undefined || (bound === 'since' ? order >= 0 : order <= 0);
    if (isLayer) {
      steps.at(-1)?.layer.push(...text.trim().split(/\s+/));
      continue;
    }
    isKept = isFor && !/%[A-Z0-9_]+%/.test(text);
    if (isKept) steps.push({ instruction: text, layer: [] });
  }
  return steps;
}

/** By as many numbers as the limit has. */
function compareVersions(version: string, limit: string): number {
  const own = version.split(/[^\d]+/).map(Number);
  for (const [i, part] of limit.split('.').entries()) {
    const order = (own[i] ?? 0) - Number(part);
    if (order !== 0) return order;
  }
  return 0;
}

function sizesOf(layer: readonly string[]): readonly [number, number] {
  const [size = '0', blobSize = '32'] = layer;
  return [Number(size), Number(blobSize)];
}

/** What base and other layers leave of an image's size. */
function restOf(
  build: Build,
  base: CatalogueImage,
  layered: readonly Step[],
): readonly [number, number] {
  let { size, blobSize } = build;
  for (const { layer } of base.steps) {
    size -= layer?.size ?? 0;
    blobSize -= layer?.blobSize ?? 0;
  }
  for (const { layer } of layered) {
    if (layer[0] === 'rest') continue;
    const [own, ownBlob] = sizesOf(layer);
    size -= own;
    blobSize -= ownBlob;
  }
  return [Math.max(0, size), Math.max(32, blobSize)];
}

/** Who built an official image at that time; the builder since is BuildKit. */
function builderOf(date: string): string | undefined {
  if (date >= '2023-06') return undefined;
  const builders = [
    ['2022', '20.10.12'],
    ['2021', '19.03.12'],
    ['2020', '18.09.7'],
    ['2018-07', '18.06.1-ce'],
    ['2017', '17.06.2-ce'],
  ] as const;
  return builders.find(([since]) => date >= since)?.[1] ?? '1.9.1';
}

/** `latest` with `-alpine` is `alpine`. */
export function tagsWith(tags: readonly string[], endings: readonly string[]): string[] {
  return endings.flatMap((ending) =>
    tags.map((tag) => (tag === 'latest' && ending !== '' ? ending.slice(1) : `${tag}${ending}`)),
  );
}
