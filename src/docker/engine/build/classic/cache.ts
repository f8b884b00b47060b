/**
 * The classic builder's cache (moby `image/cache`, `runconfig.Compare`). A hit is an image with the same
 * parent and the same container config. The cache consists solely of the local images.
 */
import { isApiError } from '../../../../api/index.ts';
import { emptyConfig, type ContainerConfig, type Image } from '../../../content/index.ts';
import type { ImageStore } from '../../images/store.ts';
import { childImage } from './child-image.ts';

export class CacheProbe {
  private readonly disabled: boolean;
  /** The `--cache-from` images. If there are any, the builder searches them instead of the local cache. */
  private readonly sources: readonly string[];
  /** Set after a cache miss; all later steps miss too. */
  private busted = false;

  constructor(disabled: boolean, sources: readonly string[]) {
    this.disabled = disabled;
    this.sources = sources;
  }

  /** Re-enables cache lookups after a miss. Called at each FROM instruction. */
  reset(): void {
    this.busted = false;
  }

  probe(store: ImageStore, parentId: string, config: ContainerConfig): Image | undefined {
    if (this.disabled || this.busted) return undefined;
    const found =
      this.sources.length > 0
        ? probeSources(store, this.sources, parentId, config)
        : probeLocal(store, parentId, config);
    if (!found) this.busted = true;
    return found;
  }
}

/**
 * Finds a local image that is a cache hit for a step, picking the newest if several match
 * (`getLocalCachedImage`).
 */
function probeLocal(
  store: ImageStore,
  parentId: string,
  config: ContainerConfig,
): Image | undefined {
  let best: Image | undefined;
  for (const image of store.images.values()) {
    if (image.parent !== parentId || !sameConfig(image.containerConfig, config)) continue;
    if (!best || image.created > best.created) best = image;
  }
  return best;
}

/**
 * Finds a cached build step in a `--cache-from` image, like moby's `ImageCache.GetCache`. It follows an image's
 * parent chain if the parents exist locally, and otherwise uses the image's history.
 */
function probeSources(
  store: ImageStore,
  sources: readonly string[],
  parentId: string,
  config: ContainerConfig,
): Image | undefined {
  const images = sources.flatMap((source) => {
    const image = store.find(source);
    return isApiError(image) ? [] : [image];
  });
  const local = probeLocal(store, parentId, config);
  if (local && images.some((image) => isBelow(store, image, local.id))) return local;
  const parent = store.images.get(parentId);
  const depth = parent?.history.length ?? 0;
  for (const image of images) {
    if (!continues(image, parent)) continue;
    if ((config.Cmd ?? []).join(' ') !== image.history[depth]!.createdBy) continue;
    if (image.history.length - 1 > depth) return restore(store, image, parent, config);
    const adopted = parent ? Object.freeze({ ...image, parent: parent.id }) : image;
    store.images.set(image.id, adopted);
    return adopted;
  }
  return undefined;
}

function isBelow(store: ImageStore, image: Image, id: string): boolean {
  for (let at: Image | undefined = image; at; at = store.images.get(at.parent))
    if (at.parent === id) return true;
  return false;
}

/** Whether `image` was built on top of `parent`, like moby's `isValidParent`. */
function continues(image: Image, parent: Image | undefined): boolean {
  if (image.history.length === 0) return false;
  if (!parent) return true;
  if (parent.history.length >= image.history.length) return false;
  const same = parent.history.every((line, i) => {
    const other = image.history[i]!;
    return line.created === other.created && line.createdBy === other.createdBy;
  });
  return same && parent.layers.every((layer, i) => layer.diffId === image.layers[i]?.diffId);
}

/**
 * Recreates the intermediate image for one build step of a `--cache-from` image, like moby's `restoreCachedImage`.
 */
function restore(
  store: ImageStore,
  image: Image,
  parent: Image | undefined,
  config: ContainerConfig,
): Image {
  const line = image.history[parent?.history.length ?? 0]!;
  const layer = line.emptyLayer ? undefined : image.layers[parent?.layers.length ?? 0];
  const restored = childImage(parent, {
    created: line.created,
    author: image.author,
    containerId: '',
    config,
    containerConfig: emptyConfig(),
    createdBy: line.createdBy,
    layer,
    dockerVersion: image.dockerVersion,
  });
  return store.add(restored);
}

/** Whether two container configs are equal for caching purposes (`runconfig.Compare`). */
export function sameConfig(a: ContainerConfig, b: ContainerConfig): boolean {
  return (
    a.AttachStdout === b.AttachStdout &&
    a.AttachStderr === b.AttachStderr &&
    a.AttachStdin === b.AttachStdin &&
    a.User === b.User &&
    a.OpenStdin === b.OpenStdin &&
    a.Tty === b.Tty &&
    sameList(a.Cmd, b.Cmd) &&
    sameList(a.Env, b.Env) &&
    sameList(a.Entrypoint, b.Entrypoint) &&
    sameRecord(a.Labels, b.Labels) &&
    sameRecord(a.ExposedPorts, b.ExposedPorts) &&
    sameRecord(a.Volumes, b.Volumes)
  );
}

function sameList(a: readonly string[] | null, b: readonly string[] | null): boolean {
  const left = a ?? [];
  const right = b ?? [];
  return left.length === right.length && left.every((item, i) => item === right[i]);
}

function sameRecord(
  a: Readonly<Record<string, unknown>> | null | undefined,
  b: Readonly<Record<string, unknown>> | null | undefined,
): boolean {
  const left = Object.entries(a ?? {});
  const right = b ?? {};
  return (
    left.length === Object.keys(right).length &&
    left.every(([key, value]) => {
      const other = right[key];
      return typeof value === 'string' ? other === value : other !== undefined;
    })
  );
}
