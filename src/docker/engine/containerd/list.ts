/**
 * The image list of the containerd image store (moby `daemon/containerd/image_list.go`).
 * Filters apply to each name.
 */
import {
  familiarName,
  familiarString,
  filterFlag,
  filterValues,
  fullName,
  isApiError,
  type ApiError,
  type Filters,
  type ImageReference,
  type ImageSummary,
} from '../../../api/index.ts';
import { compareText, parseRfc3339 } from '../../../lib/go-compat/index.ts';
import type { Image } from '../../content/index.ts';
import type { EngineDisk } from '../core.ts';
import { descriptorOf, usersOf } from '../images/descriptors.ts'; // deferred
import type { ImageStore } from '../images/store.ts';
import { imageSummary, isPattern, matchesPattern } from '../images/view.ts';

export const longName = (name: ImageReference): string =>
  fullName(name) + familiarString(name).slice(familiarName(name).length);

function hasLabels({ config }: Image, filters: Filters): boolean {
  const labels = new Map(Object.entries(config.Labels ?? {}));
  return ['label', 'label!'].every((filter) =>
    filterValues(filters, filter).every((text) => {
      const [, key = '', not, value] = /^([^=]*?)(!)?(?:=(.*))?$/s.exec(text) ?? [];
      const isNegated = filter.endsWith('!') !== (not !== undefined);
      return (value === undefined ? labels.has(key) : labels.get(key) === value) !== isNegated;
    }),
  );
}

const createdUs = ({ created }: Image) => parseRfc3339(created) ?? 0;

/** Applies the filters that prune shares. `until` refers to when the image arrived here, not when it was built. */
export function isSelected(
  store: ImageStore,
  image: Image,
  filters: Filters,
  untilUs = Infinity,
): boolean {
  return (store.lastTagged(image.id) ?? createdUs(image)) < untilUs && hasLabels(image, filters);
}

function matchesName(patterns: readonly string[], name: ImageReference): boolean {
  const spellings = [familiarString(name), familiarName(name), longName(name), fullName(name)];
  return patterns.some(
    (pattern) => isPattern(pattern) && spellings.some((text) => matchesPattern(pattern, text)),
  );
}

/** The sizes of an image's snapshots and blobs. */
function partsOf(store: ImageStore, image: Image): (readonly [string, number])[] {
  return [
    ...[...store.snapshotsOf([image])].map(
      ([chain, layer]) => [`snapshot ${chain}`, store.layerSize(layer)] as const,
    ),
    ...store.blobsOf(image).map(({ digest, size }) => [digest, size] as const),
  ];
}

export function listContent(
  disk: EngineDisk,
  filters: Filters,
  all: boolean,
  untilUs?: number,
): ImageSummary[] | ApiError {
  const { images: store, containers } = disk;
  const dangling = filterFlag(filters, 'dangling', store);
  if (typeof dangling === 'object') return dangling;
  const parents = new Set([...store.images.values()].map(({ parent }) => parent));
  let images = [...store.images.values()].filter((image) =>
    isSelected(store, image, filters, untilUs),
  );
  for (const [filter, sign] of Object.entries({ before: -1, since: 1 }))
    for (const text of filterValues(filters, filter)) {
      const bound = store.find(text);
      if (isApiError(bound)) return bound;
      images = images.filter((image) => Math.sign(createdUs(image) - createdUs(bound)) === sign);
    }
  const patterns = filterValues(filters, 'reference');
  const listed = images
    .sort((a, b) => compareText(b.created, a.created))
    .flatMap((image) => {
      const names = store
        .namesOf(image.id)
        .filter((name) => patterns.length === 0 || matchesName(patterns, name));
      const isNamed = names.length > 0;
      const isHidden = !isNamed && (patterns.length > 0 || (!all && parents.has(image.id)));
      return isHidden || dangling === isNamed
        ? []
        : [{ image, names, parts: partsOf(store, image) }];
    });
  const uses = new Map<string, number>();
  for (const [key] of listed.flatMap(({ parts }) => parts)) uses.set(key, (uses.get(key) ?? 0) + 1);
  return listed.map(({ image, names, parts }) => ({
    // Docker derives the digest from only the last name.
    ...imageSummary(store, image, names.slice(-1)),
    Containers: store
      .variantsOf(image)
      .flatMap((one) => usersOf({ ...one, id: image.id }, containers.values())).length,
    Labels: image.config.Labels ?? {},
    Descriptor: descriptorOf(store, image),
    RepoTags: names.length > 0 ? names.map(familiarString) : null,
    SharedSize: parts.reduce((sum, [key, size]) => sum + (uses.get(key)! > 1 ? size : 0), 0),
  }));
}
