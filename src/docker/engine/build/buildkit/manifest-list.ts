/**
 * The manifest list that BuildKit exports to the containerd store: the image's manifest and a provenance
 * attestation. The simulator does not store the attestation, but only makes up a digest for it that is unique to
 * the build. The image ID is the digest of the list, so no two builds give the same image ID.
 */
import { configIdOf, digestOf, type Image } from '../../../content';
import { encodeUtf8 } from '../../../../lib/base';
import { manifestText } from '../../../hub';
import type { ImageList } from '../../images/store';

const OCI = 'application/vnd.oci.image';

export interface ListedImage {
  readonly manifest: string;
  readonly config: string;
  readonly attestation: string;
  readonly list: string;
  readonly sizes: ImageList;
}

export function listImage(image: Image, build: string): ListedImage {
  const text = manifestText(image);
  const manifest = digestOf(text);
  const config = configIdOf(image);
  const annotations = {
    'vnd.docker.reference.digest': manifest,
    'vnd.docker.reference.type': 'attestation-manifest',
  };
  const statement = JSON.stringify({ mediaType: `${OCI}.manifest.v1+json`, annotations, build });
  const entry = (of: string) => ({
    mediaType: `${OCI}.manifest.v1+json`,
    digest: digestOf(of),
    size: encodeUtf8(of).length,
  });
  const { architecture, os } = image;
  const none = { architecture: 'unknown', os: 'unknown' };
  const list = JSON.stringify({
    schemaVersion: 2,
    mediaType: `${OCI}.index.v1+json`,
    manifests: [
      { ...entry(text), platform: { architecture, os } },
      { ...entry(statement), annotations, platform: none },
    ],
  });
  const attestation = digestOf(statement);
  const sizes = {
    bytes: encodeUtf8(list).length,
    attestation: { digest: attestation, bytes: encodeUtf8(statement).length },
  };
  return { manifest, config, attestation, list: digestOf(list), sizes };
}
