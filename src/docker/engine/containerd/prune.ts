/** Image pruning and the removal of platforms (moby `daemon/containerd/image_prune.go`, `image_delete.go`). */
import {
  familiarString,
  filterFlag,
  isApiError,
  isReferenceError,
  parseReference,
  withDefaultTag,
  type ApiError,
  type Filters,
  type ImageReference,
} from '../../../api/index.ts';
import { compareText } from '../../../lib/go-compat/index.ts';
import type { Image } from '../../content/index.ts';
import type { EngineCore, EngineDisk } from '../core.ts';
import type { RemovedImage } from '../images/remove-manifest.ts';
import { chainsOf, type ImageStore } from '../images/store.ts';
import { isFor, manifestOf, totalSize } from './content.ts';
import { isSelected, longName } from './list.ts';

/** The names that containers were created with. A container protects only that name of its image. */
function usedNames({ containers }: EngineDisk): Set<string> {
  const names = [...containers.values()].flatMap(({ config }): ImageReference[] => {
    const name = parseReference(config.Image);
    if (isReferenceError(name)) return [];
    return [withDefaultTag(name), { ...name, digest: undefined }];
  });
  return new Set(names.map(familiarString));
}

/** The names of an image that can be pruned; `undefined` means a dangling image. */
function unusedNames(
  disk: EngineDisk,
  { id }: Image,
  used: ReadonlySet<string>,
): (ImageReference | undefined)[] {
  const names = disk.images.namesOf(id);
  const users = [...disk.containers.values()].filter(({ imageId }) => imageId === id);
  if (names.length === 0) return users.length > 0 ? [] : [undefined];
  const unused = names.filter((name) => !used.has(familiarString(name)));
  const isUsedByDigest = users.some(
    ({ config }) =>
      config.Image.endsWith(id) || id.startsWith(config.Image.replace(/^(sha256:)?/, 'sha256:')),
  );
  return isUsedByDigest && unused.length === names.length ? unused.slice(0, -1) : unused;
}

/** Deletes an image, and returns the manifests and bytes that nothing else refers to. */
function collect({ images, buildCache }: EngineDisk, image: Image) {
  const cached = buildCache.heldChains();
  // The build cache keeps the blobs of a base image.
  const isBase =
    !images.indexes.has(image.id) &&
    image.parent === '' &&
    cached.has(chainsOf(image).at(-1) ?? '');
  const cachedLayers = image.layers.filter((_, i) => cached.has(chainsOf(image)[i]!));
  const blobs = isBase
    ? []
    : images.blobsOf(image).filter(({ layer }) => !layer || !cachedLayers.includes(layer));
  const snapshots = images.snapshotsOf([image]);
  images.remove(image.id);
  const left = images.allBlobs();
  for (const chain of images.unpackedLayers().keys()) snapshots.delete(chain);
  const gone = blobs.filter(({ digest }) => !left.has(digest));
  return {
    manifests: gone.filter(({ kind }) => kind === 'manifest'),
    bytes: totalSize(gone) + images.snapshotBytes(snapshots),
  };
}

export function pruneContent(
  { disk, events }: EngineCore,
  filters: Filters,
  untilUs: number | undefined,
): { removed: RemovedImage[]; bytes: number } | ApiError {
  const { images } = disk;
  const danglingOnly = filterFlag(filters, 'dangling', images) ?? true;
  if (typeof danglingOnly === 'object') return danglingOnly;
  const used = usedNames(disk);
  const records = [...images.images.values()]
    .filter((image) => isSelected(images, image, filters, untilUs))
    .flatMap((image) =>
      unusedNames(disk, image, used).map((name) => ({
        image,
        name,
        key: name ? longName(name) : image.id,
      })),
    )
    .filter(({ name }) => !danglingOnly || !name)
    .sort((a, b) => compareText(a.key, b.key));
  const report = { removed: [] as RemovedImage[], bytes: 0 };
  for (const { image, name } of records) {
    const shown = name ? familiarString(name) : image.id;
    if (name) images.removeName(name);
    events.publish('image', 'untag', image.id, { name: shown });
    report.removed.push({ Untagged: shown });
    if (images.namesOf(image.id).length > 0) continue;
    const { manifests, bytes } = collect(disk, image);
    report.removed.push(...manifests.map(({ digest }) => ({ Deleted: digest })));
    report.bytes += bytes;
    if (manifests.length > 0) events.publish('image', 'delete', image.id, { name: shown });
  }
  return report;
}

/** Handles `docker rmi --platform`. */
export function removePlatforms(
  store: ImageStore,
  name: string,
  platforms: readonly string[],
  force: boolean,
): RemovedImage[] | ApiError {
  if (!force)
    return {
      status: 400,
      message:
        'Content will be removed from all images referencing this variant. Use —-force to force delete.',
    };
  const image = store.find(name);
  if (isApiError(image)) return image;
  const removed: RemovedImage[] = [];
  for (const platform of platforms) {
    const variant = store.variantFor(image, platform, name);
    if (isApiError(variant))
      return {
        ...variant,
        message: `failed to delete platform ${platform} for image ${image.id}: ${variant.message}`,
      };
    removed.push({ Deleted: manifestOf(variant).digest });
  }
  const index = store.indexes.get(image.id);
  const images =
    index?.images.filter((one) => !platforms.some((platform) => isFor(one, platform))) ?? [];
  if (!index || images.length === 0)
    return { status: 501, message: "not simulated: removing an image's last platform" };
  store.setIndex(image.id, { ...index, images });
  return removed;
}
