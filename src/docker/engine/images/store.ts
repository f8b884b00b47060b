/**
 * A node's image store: images and their names (moby `image/store.go`, `reference/store.go`). It is part of
 * the node's disk, so it survives a power loss.
 */
import {
  DEFAULT_DOMAIN,
  familiarName,
  familiarString,
  fullName,
  isFullId,
  isReferenceError,
  parseReference,
  withDefaultTag,
  type ApiError,
  type ImageReference,
  type ReferenceReader,
} from '../../../api/index.ts';
import { encodeUtf8, oncePer } from '../../../lib/base/index.ts';
import {
  blobOf,
  chainIdOf,
  configTextOf,
  digestOf,
  configIdOf,
  type Image,
  type Layer,
  type ImageIndex,
} from '../../content/index.ts';
import { manifestText } from '../../hub/index.ts';
import { layerPadding } from '../files/blocks.ts';
import {
  OLDEST,
  valueIn,
  CONTAINERD_STORE,
  type ByRelease,
  type Release,
} from '../../../api/versions/index.ts';
import {
  HOST_PLATFORM,
  blobsOf,
  childrenOf,
  entryBlobs,
  imageIn,
  isFor,
  manifestOf,
  preferredOf,
  totalSize,
  withOciManifest,
  type ContentBlob,
} from '../containerd/content.ts'; // deferred
import { SnapshotNumbers, type Unpacked } from '../containerd/snapshots.ts';

/**
 * The error for a name that could be mistaken for the start of a digest (moby `reference/store.go:
 * addReference`).
 */
export function ambiguousName(reference: ImageReference): string | undefined {
  if (familiarName(reference) !== 'sha256') return undefined;
  return 'refusing to create an ambiguous tag using digest algorithm as name';
}

/** Total size of an image's blobs. */
export function packedBytes(image: Image): number {
  const layers = image.layers.reduce((sum, layer) => sum + blobOf(layer).size, 0);
  return layers + describingBytes(image);
}

const describingBytes = oncePer((image: Image): number => {
  const config = encodeUtf8(image.configText ?? configTextOf(image)).length;
  return config + encodeUtf8(manifestText(image)).length;
});

export class ImageStore implements ReferenceReader {
  /** True for the containerd image store, which identifies an image by its manifest and keeps its blobs. */
  readonly keepsManifests: boolean;

  constructor(keepsManifests = false) {
    this.keepsManifests = keepsManifests;
  }

  /** Release of the engine that runs on this disk. */
  release: Release = OLDEST;
  readonly images = new Map<string, Image>();
  /** Incremented when an image is added or removed. */
  revision = 0;
  /** Maps `docker.io/library/nginx:1.12` or `...@sha256:...` to the image ID. */
  private readonly names = new Map<string, string>();
  private readonly tagTimes = new Map<string, number>();
  /** The indexes of images that have one (containerd image store only). */
  readonly indexes = new Map<string, ImageIndex>();
  /** The builds that made local images. */
  readonly builds = new Map<string, { readonly Ref: string; readonly CreatedAt: string }>();
  /** The annotations that loaded images had in their archives. */
  readonly annotations = new Map<string, Readonly<Record<string, string>>>();
  /** The config digests of images whose layers haven't been unpacked. */
  private readonly packed = new Set<string>();
  readonly snapshots = new SnapshotNumbers();
  /** Containers and the build cache, which keep layers after their image is deleted. */
  holder: { heldLayers(): Unpacked; usedImages(): Image[] } | undefined;
  /** Set while the page reads, so that it can still explain a container whose image a rebuild has deleted. */
  showsReplaced = false;
  private readonly blobSources = new Map<string, readonly string[]>();

  /**
   * True for the containerd image store since Docker 29, which is simulated down to its blobs and snapshots.
   * Docker 28's optional one has one platform per image, and no files.
   */
  get keepsContent(): boolean {
    return this.keepsManifests && this.inRelease(CONTAINERD_STORE) === 'default';
  }

  inRelease<T>(difference: ByRelease<T>): T {
    return valueIn(this.release, difference);
  }

  /** Finds an image by name, digest, ID or unique ID prefix, like moby's `GetImage`. */
  find(text: string): Image | ApiError {
    if (isFullId(text)) {
      const id = text.startsWith('sha256:') ? text : `sha256:${text}`;
      const kept = this.showsReplaced ? this.holder?.usedImages() : undefined;
      return (
        this.images.get(id) ??
        kept?.find((image) => image.id === id) ?? { status: 404, message: `No such image: ${id}` }
      );
    }
    const reference = parseReference(text, this);
    if (isReferenceError(reference)) return { status: 400, message: reference.referenceError };
    const named = this.names.get(keyOf(withDefaultTag(reference)));
    if (named !== undefined) return this.images.get(named)!;
    const digested = this.keepsManifests ? this.images.get(reference.digest ?? '') : undefined;
    const isSameRepository = (name: ImageReference) => fullName(name) === fullName(reference);
    if (digested && (!this.keepsContent || this.namesOf(digested.id).some(isSameRepository)))
      return digested;
    const found = this.search(text);
    if (found) return found;
    const message = `No such image: ${familiarString(withDefaultTag(reference))}`;
    return { status: 404, message };
  }

  /** Finds an image by unique ID prefix. */
  private search(text: string): Image | undefined {
    const prefix = text.replace(/^sha256:/, '');
    if (!/^[a-f0-9]{1,64}$/.test(prefix)) return undefined;
    const found = [...this.images.values()].filter((image) => image.id.startsWith(prefix, 7));
    return found.length === 1 ? found[0] : undefined;
  }

  /** Resolves a name to a local image ID. */
  resolveName(reference: ImageReference): string | undefined {
    return this.names.get(keyOf(withDefaultTag(reference)));
  }

  /**
   * Adds an image and returns it as stored. The containerd image store uses `manifest` as the image's ID: it is
   * the digest of the image's manifest in the source registry, or of its index.
   */
  add(image: Image, manifest?: string, index?: ImageIndex): Image {
    this.revision++;
    if (this.keepsContent) return this.addContent(image, manifest, index);
    const { manifestText: original, ...plain } = image;
    const given = original === undefined ? image : plain;
    const own = this.keepsManifests
      ? { ...given, id: manifest ?? digestOf(manifestText(given)), configId: image.id }
      : given;
    if (index) this.indexes.set(own.id, index);
    const known = this.images.get(own.id);
    if (known) return known;
    this.images.set(own.id, own);
    return own;
  }

  /** Adds an image, or more platforms of one. Only the host's platform is unpacked. */
  private addContent(
    image: Image,
    digest: string | undefined,
    index: ImageIndex | undefined,
  ): Image {
    this.snapshots.update(this.unpackedLayers());
    const single = (digest ?? image.manifestText) ? image : withOciManifest(image, 2);
    const id = digest ?? manifestOf(single).digest;
    const known = this.indexes.get(id);
    const added = index?.images.filter((one) => !known || !imageIn(known, manifestOf(one).digest));
    if (index && added) {
      const blobs = [...new Set([...(known?.blobs ?? []), ...index.blobs])];
      this.setIndex(id, { text: index.text, images: [...(known?.images ?? []), ...added], blobs });
    } else if (!this.images.has(id)) this.images.set(id, storedAs(id, single));
    for (const one of added ?? [single])
      if (!isFor(one, HOST_PLATFORM)) this.packed.add(configIdOf(one));
    this.snapshots.update(this.unpackedLayers());
    return this.images.get(id)!;
  }

  /** Replaces the present content of an index, which must include an image. */
  setIndex(id: string, index: ImageIndex): void {
    this.revision++;
    this.indexes.set(id, index);
    this.images.set(id, storedAs(id, preferredOf(index.images)!));
  }

  /** The present platforms of an image. */
  variantsOf(image: Image): readonly Image[] {
    return this.indexes.get(image.id)?.images ?? [image];
  }

  /** One platform of an image, under the image's ID. `name` is for the error message. */
  variantFor(image: Image, platform: string, name: string): Image | ApiError {
    if (platform === '') return image;
    const found = this.variantsOf(image).find((one) => isFor(one, platform));
    if (found) return storedAs(image.id, found);
    const message = `image with reference ${name} was found but does not provide the specified platform (${platform})`;
    return { status: 404, message };
  }

  blobsOf(image: Image): ContentBlob[] {
    return blobsOf(image, this.indexes.get(image.id));
  }

  /** The blobs of all images, by digest. */
  allBlobs(): Map<string, ContentBlob> {
    const blobs = [...this.images.values()].flatMap((image) => this.blobsOf(image));
    return new Map(blobs.map((blob) => [blob.digest, blob]));
  }

  /** Unpacks an image for another platform, and returns the snapshot numbers of its layers, top first. */
  unpack(image: Image): number[] {
    const { byChain } = this.snapshots;
    const chains = chainsOf(image).reverse();
    if (this.packed.delete(configIdOf(image)) || !chains.every((chain) => byChain.has(chain)))
      this.snapshots.update(this.unpackedLayers());
    return chains.flatMap((chain) => byChain.get(chain) ?? []);
  }

  /** The unpacked layers of the given images. */
  snapshotsOf(images: Iterable<Image>): Unpacked {
    const variants = [...images].flatMap((image) => this.variantsOf(image));
    return new Map(
      variants.filter((one) => !this.packed.has(configIdOf(one))).flatMap(chainedLayers),
    );
  }

  /** Every layer that has a snapshot. */
  unpackedLayers(): Unpacked {
    return new Map([
      ...this.snapshotsOf(this.images.values()),
      ...(this.holder?.heldLayers() ?? []),
    ]);
  }

  layerSize({ size, tree }: Pick<Layer, 'size' | 'tree'>): number {
    return this.keepsManifests ? size + layerPadding(tree) : size;
  }

  /** A layer's disk space, including the download if the store keeps it. */
  storedSize(layer: Layer): number {
    if (this.keepsContent) return this.layerSize(layer) + blobOf(layer).size;
    return this.layerSize(layer) + (this.keepsManifests ? layer.blobSize : 0);
  }

  snapshotBytes(layers: Unpacked): number {
    return [...layers.values()].reduce((sum, layer) => sum + this.layerSize(layer), 0);
  }

  unpackedBytes(image: Image): number {
    if (this.packed.has(configIdOf(image))) return 0;
    return image.layers.reduce((sum, layer) => sum + this.layerSize(layer), 0);
  }

  /** Disk usage in bytes: the unpacked size, plus the compressed size if blobs are kept. */
  sizeOf(image: Image): number {
    const index = this.keepsContent ? this.indexes.get(image.id) : undefined;
    if (index) {
      const content = totalSize(
        childrenOf(index.text).flatMap((entry) => entryBlobs(index, entry)),
      );
      return index.images.reduce((sum, one) => sum + this.unpackedBytes(one), content);
    }
    const unpacked = this.unpackedBytes(image);
    return this.keepsManifests ? unpacked + packedBytes(image) : unpacked;
  }

  /** Assigns a name (with tag or digest) to a local image. */
  setName(reference: ImageReference, id: string): void {
    this.names.set(keyOf(reference), id);
  }

  /**
   * Records the digest that an image was pulled or pushed with. The containerd image store already identifies
   * images by it.
   */
  setDigest(reference: ImageReference, digest: string, id: string): void {
    if (!this.keepsManifests) this.setName({ ...reference, tag: undefined, digest }, id);
  }

  /** Records the time of a `docker tag`. With overlay2, pulls don't set it. */
  noteTagged(id: string, atUs: number): void {
    this.tagTimes.set(id, atUs);
  }

  removeName(reference: ImageReference): void {
    this.names.delete(keyOf(withDefaultTag(reference)));
  }

  lastTagged(id: string): number | undefined {
    return this.tagTimes.get(id);
  }

  /** An image's names, sorted as in the API. */
  namesOf(id: string): ImageReference[] {
    const keys = [...this.names].filter(([, image]) => image === id).map(([key]) => key);
    return keys.sort().map((key) => parseReference(key) as ImageReference);
  }

  /** A repository's local tags. */
  tagsOf(reference: ImageReference): string[] {
    const prefix = `${fullName(reference)}:`;
    const keys = [...this.names.keys()].filter((key) => key.startsWith(prefix));
    return keys.map((key) => key.slice(prefix.length)).sort();
  }

  remove(id: string): void {
    this.revision++;
    this.images.delete(id);
    this.indexes.delete(id);
    this.builds.delete(id);
    this.annotations.delete(id);
    if (this.keepsContent) this.blobSources.delete(id);
    this.tagTimes.delete(id);
  }

  /** Chain IDs of all layers of local images. */
  chainIds(): Set<string> {
    return new Set(this.layersByChain().keys());
  }

  /** The layers of local images, by chain ID. */
  layersByChain(): Map<string, Layer> {
    return new Map(
      [...this.images.values()].flatMap((image) => this.variantsOf(image)).flatMap(chainedLayers),
    );
  }

  /** Records that the repository has a blob (moby distribution/metadata). */
  noteSource(digest: string, { domain, path }: ImageReference): void {
    const before = this.blobSources.get(digest) ?? [];
    const entry = `${domain}/${path}`;
    this.blobSources.set(digest, [...before.filter((other) => other !== entry), entry]);
  }

  /** Repositories known to have a blob, most recent last. */
  sourcesOf(digest: string): readonly string[] {
    return this.blobSources.get(digest) ?? [];
  }

  /**
   * Total size of all layers, counting shared ones once. With the containerd image store, this includes the
   * stored blobs too.
   */
  layerBytes(): number {
    if (this.keepsContent)
      return (
        totalSize(this.allBlobs().values()) +
        this.snapshotBytes(this.snapshotsOf(this.images.values()))
      );
    const sizes = new Map<string, number>();
    for (const image of this.images.values()) {
      if (this.keepsManifests) sizes.set(image.id, describingBytes(image));
      chainsOf(image).forEach((chain, i) => {
        const layer = image.layers[i]!;
        sizes.set(chain, this.layerSize(layer) + (this.keepsManifests ? blobOf(layer).size : 0));
      });
    }
    return [...sizes.values()].reduce((sum, size) => sum + size, 0);
  }
}

function storedAs(id: string, image: Image): Image {
  return { ...image, id, configId: configIdOf(image), manifestText: manifestText(image) };
}

export function chainedLayers(image: Image): [string, Layer][] {
  return chainsOf(image).map((chain, i) => [chain, image.layers[i]!]);
}

/** Chain IDs of an image's layers, bottom layer first. */
export function chainsOf(image: Image): string[] {
  return chainsOfDiffIds(image.layers.map(({ diffId }) => diffId));
}

export function chainsOfDiffIds(diffIds: readonly string[]): string[] {
  const chains: string[] = [];
  for (const diffId of diffIds) chains.push(chainIdOf(chains.at(-1), diffId));
  return chains;
}

function keyOf(reference: ImageReference): string {
  if (reference.digest !== undefined) return `${fullName(reference)}@${reference.digest}`;
  return `${fullName(reference)}:${reference.tag ?? 'latest'}`;
}

/** True for Docker Hub names. */
export function isHubName(reference: ImageReference): boolean {
  return reference.domain === DEFAULT_DOMAIN;
}
