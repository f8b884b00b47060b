/**
 * What the store of containerd tells of an image beyond its configuration: the blobs by which it is known (moby
 * `daemon/containerd/image_list.go`, `image_manifest.go`). An image that BuildKit made is a list, of its manifest and
 * of a statement about how it was made; any other is a manifest, since machines pull for their own platform.
 */
import { encodeUtf8 } from '../../../lib/base';
import { digestOf, type Image } from '../../content';
import { manifestText } from '../../hub';
import { packedBytes, type ImageStore } from './store';

const ATTESTATION = 'application/vnd.oci.image.manifest.v1+json';
const LIST = 'application/vnd.oci.image.index.v1+json';

interface Descriptor {
  readonly mediaType: string;
  readonly digest: string;
  readonly size: number;
  readonly platform?: { readonly architecture: string; readonly os: string };
}

function manifestOf(image: Image): Descriptor {
  const text = manifestText(image);
  const { mediaType } = JSON.parse(text) as { readonly mediaType: string };
  return { mediaType, digest: digestOf(text), size: encodeUtf8(text).length };
}

/** Of what the image's id is the digest. */
export function descriptorOf(store: ImageStore, image: Image): Descriptor {
  const list = store.lists.get(image.id);
  return list ? { mediaType: LIST, digest: image.id, size: list.bytes } : manifestOf(image);
}

/** `ImageManifestDescriptor` of a container: what of the image it runs. */
export function platformManifest(store: ImageStore, id: string): object {
  const image = store.keepsManifests ? store.images.get(id) : undefined;
  if (!image) return {};
  const { architecture, os } = image;
  return { ImageManifestDescriptor: { ...manifestOf(image), platform: { architecture, os } } };
}

/** `Manifests` of an image, each with what it takes. */
export function manifestsOf(store: ImageStore, image: Image, containers: readonly string[]) {
  const { architecture, os } = image;
  const own = manifestOf(image);
  const [packed, unpacked] = [packedBytes(image), store.unpackedBytes(image)];
  const about = { Available: true, Kind: 'image' };
  const platform = { architecture, os };
  const manifests: object[] = [
    {
      ID: own.digest,
      Descriptor: { ...own, platform },
      ...about,
      Size: { Content: packed, Total: packed + unpacked },
      ImageData: { Platform: platform, Containers: containers, Size: { Unpacked: unpacked } },
    },
  ];
  const list = store.lists.get(image.id);
  if (!list) return manifests;
  const { digest, bytes: size } = list.attestation;
  const none = { architecture: 'unknown', os: 'unknown' };
  manifests.push({
    ID: digest,
    Descriptor: { mediaType: ATTESTATION, digest, size, platform: none },
    ...{ Available: true, Kind: 'attestation', Size: { Content: size, Total: size } },
    AttestationData: { For: own.digest },
  });
  return manifests;
}

/** Blobs that go with an image, but for those that others have: `isHeld` by what was built of it. */
export function blobsGone(store: ImageStore, image: Image, isHeld: boolean): Descriptor[] {
  const list = store.lists.get(image.id);
  const own = manifestOf(image);
  const shared = [...store.images.values()].some(
    (other) => other.id !== image.id && manifestOf(other).digest === own.digest,
  );
  const manifest = shared ? [] : [own];
  // A step of the older builder is nobody's base.
  if (!list) return isHeld && image.parent === '' ? [] : manifest;
  const { attestation } = list;
  return [
    descriptorOf(store, image),
    ...manifest,
    { mediaType: ATTESTATION, digest: attestation.digest, size: attestation.bytes },
  ];
}
