/**
 * Image metadata that the containerd image store reports beyond the config: the blobs that identify the image
 * (moby `daemon/containerd/image_list.go`, `image_manifest.go`). Difference from Docker: an image in the simulated
 * Hub's catalog is a single manifest for linux/amd64, not an index of many platforms.
 */
import type { Image } from '../../content/index.ts';
import {
  ATTESTS,
  childrenOf,
  describe,
  entryBlobs,
  imageIn,
  manifestOf,
  platformOf,
  totalSize,
  type Descriptor,
} from '../containerd/content.ts'; // deferred
import type { Container } from '../containers/container.ts';
import type { ImageStore } from './store.ts';

/** Descriptor of the blob whose digest is the image ID. */
export function descriptorOf(store: ImageStore, image: Image): Descriptor {
  const index = store.indexes.get(image.id);
  const annotations = store.annotations.get(image.id);
  return {
    ...(index ? describe(index.text) : manifestOf(image)),
    ...(annotations && { annotations }),
  };
}

export const platformDescriptor = (image: Image): Descriptor => ({
  ...manifestOf(image),
  platform: platformOf(image),
});

/** A container's `ImageManifestDescriptor`: the platform manifest that it runs. */
export function platformManifest(store: ImageStore, image: Image | undefined): object {
  return store.keepsManifests && image
    ? { ImageManifestDescriptor: platformDescriptor(image) }
    : {};
}

/** The containers that run one platform of an image. Images with the same manifest share them. */
export function usersOf(image: Image, containers: Iterable<Container>): string[] {
  return [...containers]
    .filter(({ snapshot, imageId }) =>
      snapshot?.image && image.manifestText
        ? snapshot.image.manifestText === image.manifestText
        : imageId === image.id,
    )
    .map(({ id }) => id);
}

/** Builds the `Manifests` field of an image's API response, which lists each manifest with its size. */
export function manifestsOf(store: ImageStore, image: Image, containers: readonly Container[]) {
  const index = store.indexes.get(image.id) ?? { text: '', images: [image], blobs: [] };
  const entries = index.text === '' ? [platformDescriptor(image)] : childrenOf(index.text);
  return entries.map((entry) => {
    const variant = imageIn(index, entry.digest);
    const content = totalSize(entryBlobs(index, entry));
    const unpacked = variant ? store.unpackedBytes(variant) : 0;
    const about = {
      ID: entry.digest,
      Descriptor: entry,
      Available: content > 0,
      Size: { Content: content, Total: content + unpacked },
    };
    const subject = entry.annotations?.[ATTESTS];
    if (subject) return { ...about, Kind: 'attestation', AttestationData: { For: subject } };
    const users = variant ? usersOf({ ...variant, id: image.id }, containers) : [];
    const data = {
      Platform: entry.platform ?? platformOf(image),
      Containers: users,
      Size: { Unpacked: unpacked },
    };
    return { ...about, Kind: 'image', ImageData: data };
  });
}

/**
 * Returns the manifests that are deleted along with an image, which excludes those shared with other images.
 * `isHeld` is true if the build cache still holds one of the image's layers.
 */
export function blobsGone(store: ImageStore, image: Image, isHeld: boolean): Descriptor[] {
  const index = store.indexes.get(image.id);
  const others = [...store.images.values()].filter(({ id }) => id !== image.id);
  const shared = others.map((other) => manifestOf(other).digest);
  // Keep the manifest if the build cache may need this image as a base. That never applies to the legacy
  // builder's images, which have a parent.
  if (!index && isHeld && image.parent === '') return [];
  const own = index ? [describe(index.text), ...childrenOf(index.text)] : [manifestOf(image)];
  return own.filter(({ digest }) => !shared.includes(digest));
}
