/**
 * The blobs that make up an image in containerd's content store (OCI image-spec: index, manifest, config, layers).
 */
import { decodeGoJson, encodeUtf8, memoized, recordOf } from '../../../lib/base/index.ts';
import {
  blobOf,
  configIdOf,
  configTextOf,
  digestOf,
  type Image,
  type ImageIndex,
  type Layer,
} from '../../content/index.ts';
import { manifestText } from '../../hub/index.ts';

export const OCI_MANIFEST = 'application/vnd.oci.image.manifest.v1+json';
export const OCI_INDEX = 'application/vnd.oci.image.index.v1+json';
/** The annotation with which an attestation names the manifest that it describes. */
export const ATTESTS = 'vnd.docker.reference.digest';
/** The config of an attestation. */
export const EMPTY_CONFIG = '{}';

export interface Platform {
  readonly architecture: string;
  readonly os: string;
}

export interface Descriptor {
  readonly mediaType: string;
  readonly digest: string;
  readonly size: number;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly platform?: Platform;
}

export interface ContentBlob {
  readonly kind: 'manifest' | 'config' | 'layer' | 'attestation';
  readonly digest: string;
  /** The declared size, which for a layer of the simulated Hub exceeds the number of bytes. */
  readonly size: number;
  readonly bytes: Uint8Array;
  readonly layer?: Layer;
}

const isDescriptor = (value: unknown): value is Descriptor => {
  const { digest, size } = recordOf(value);
  return (
    typeof digest === 'string' &&
    /^sha256:[0-9a-f]{64}$/.test(digest) &&
    Number.isSafeInteger(size) &&
    (size as number) >= 0
  );
};

/** Parses a JSON blob. The result is cached, because every image list needs it. */
const parsed = memoized(1024, (text: string) => {
  const { mediaType, manifests, config, layers } = recordOf(decodeGoJson(text));
  const bytes = encodeUtf8(text);
  const isIndex = Array.isArray(manifests);
  return {
    blob: { digest: digestOf(bytes), size: bytes.length, bytes },
    mediaType: typeof mediaType === 'string' ? mediaType : isIndex ? OCI_INDEX : OCI_MANIFEST,
    children: (isIndex ? manifests : [config, layers].flat()).filter(isDescriptor),
    isIndex,
  };
});

export const isIndexText = (text: string): boolean => parsed(text).isIndex;

/** The manifests of an index, or the config and layers of a manifest. */
export const childrenOf = (text: string): readonly Descriptor[] => parsed(text).children;

export function describe(text: string, mediaType = parsed(text).mediaType): Descriptor {
  const { digest, size } = parsed(text).blob;
  return { mediaType, digest, size };
}

export const manifestOf = (image: Image): Descriptor => describe(manifestText(image));
export const platformOf = ({ architecture, os }: Platform): Platform => ({ architecture, os });

/** Whether an image is for a platform such as `linux/arm64/v8`. Variants aren't compared. */
export const isFor = ({ os, architecture }: Platform, platform: string): boolean =>
  `${platform}/`.startsWith(`${os}/${architecture}/`);

export const HOST_PLATFORM = 'linux/amd64';

/** The image that commands use if no platform is given. */
export const preferredOf = (images: readonly Image[]): Image | undefined =>
  images.find((image) => isFor(image, HOST_PLATFORM)) ?? images[0];

export const textBlob = (kind: ContentBlob['kind'], text: string): ContentBlob => ({
  kind,
  ...parsed(text).blob,
});

/** The manifest, config and layers of one platform's image. */
export function imageBlobs(image: Image): ContentBlob[] {
  return [
    textBlob('manifest', manifestText(image)),
    textBlob('config', image.configText ?? configTextOf(image)),
    ...image.layers.map((layer) => ({ kind: 'layer' as const, ...blobOf(layer), layer })),
  ];
}

export const imageIn = (index: ImageIndex, digest: string): Image | undefined =>
  index.images.find((image) => manifestOf(image).digest === digest);

export const textIn = (index: ImageIndex, digest: string): string | undefined =>
  index.blobs.find((text) => describe(text).digest === digest);

/** The blobs of an index's entry, starting with its manifest; empty if the entry isn't present. */
export function entryBlobs(index: ImageIndex, { digest }: Descriptor): ContentBlob[] {
  const image = imageIn(index, digest);
  if (image) return imageBlobs(image);
  const manifest = textIn(index, digest);
  if (manifest === undefined) return [];
  const parts = childrenOf(manifest).flatMap((child) => textIn(index, child.digest) ?? []);
  return [textBlob('manifest', manifest), ...parts.map((text) => textBlob('attestation', text))];
}

/** All present blobs of an image, each once, and parents before their children. */
export function blobsOf(image: Image, index: ImageIndex | undefined): ContentBlob[] {
  const blobs = index
    ? [
        textBlob('manifest', index.text),
        ...childrenOf(index.text).flatMap((entry) => entryBlobs(index, entry)),
      ]
    : imageBlobs(image);
  return [...new Map(blobs.map((blob) => [blob.digest, blob])).values()];
}

export const totalSize = (items: Iterable<{ readonly size: number }>): number =>
  [...items].reduce((sum, { size }) => sum + size, 0);

/** Reduces an index's content to some of its images and their attestations. */
export function withOnly(index: ImageIndex, images: readonly Image[]): ImageIndex {
  const kept = images.map((image) => manifestOf(image).digest);
  const blobs = childrenOf(index.text)
    .filter(({ annotations }) => kept.includes(annotations?.[ATTESTS] ?? ''))
    .flatMap((entry) => entryBlobs(index, entry))
    .flatMap(({ digest }) => textIn(index, digest) ?? []);
  return { text: index.text, images, blobs };
}

export const isGzipped = (layer: Layer): boolean => blobOf(layer).digest !== layer.diffId;

/** Gives a new image its OCI manifest. The components that write one indent it differently. */
export function withOciManifest(image: Image, indent: number): Image {
  const config = describe(
    image.configText ?? configTextOf(image),
    'application/vnd.oci.image.config.v1+json',
  );
  const layers = image.layers.map((layer) => {
    const { digest, size } = blobOf(layer);
    return {
      mediaType: `application/vnd.oci.image.layer.v1.tar${isGzipped(layer) ? '+gzip' : ''}`,
      digest,
      size,
    };
  });
  const manifest = { schemaVersion: 2, mediaType: OCI_MANIFEST, config, layers };
  return {
    ...image,
    id: configIdOf(image),
    manifestText: JSON.stringify(manifest, undefined, indent),
  };
}
