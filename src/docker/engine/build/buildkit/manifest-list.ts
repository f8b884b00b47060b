/**
 * The manifest list that BuildKit exports to the containerd store: the image's manifest and a provenance
 * attestation, which is unique to the build.
 * The image ID is the digest of the list, so no two builds give the same image ID.
 */
import { configIdOf, digestOf, type Image, type ImageIndex } from '../../../content/index.ts';
import { encodeUtf8 } from '../../../../lib/base/index.ts';
import { manifestText } from '../../../hub/index.ts';
import {
  ATTESTS,
  EMPTY_CONFIG,
  HOST_PLATFORM,
  OCI_INDEX,
  OCI_MANIFEST,
  describe,
  manifestOf,
  withOciManifest,
} from '../../containerd/content.ts';
import { platformDescriptor } from '../../images/descriptors.ts';

const OCI = 'application/vnd.oci.image';

export interface ListedImages {
  readonly index: ImageIndex;
  /** The digests of each platform's blobs. */
  readonly parts: readonly {
    readonly manifest: string;
    readonly config: string;
    readonly attestation: string | undefined;
  }[];
}

/** The index for Docker 28, whose attestation is only a manifest. */
export function listImage(image: Image, build: string): ListedImages {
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
  const index = { text: list, images: [image], blobs: [statement] };
  return { index, parts: [{ manifest, config, attestation }] };
}

const indented = (value: object) => JSON.stringify(value, undefined, 2);
const PROVENANCE = 'https://slsa.dev/provenance/v1';

/** An attestation's manifest, config and statement. The statement names only the build and its result. */
function attestationOf(image: Image, build: string): [string, ...string[]] {
  const subject = manifestOf(image);
  const statement = JSON.stringify({
    _type: 'https://in-toto.io/Statement/v1',
    predicateType: PROVENANCE,
    subject: [{ name: '_', digest: { sha256: subject.digest.slice('sha256:'.length) } }],
    predicate: {
      buildDefinition: {
        buildType:
          'https://github.com/moby/buildkit/blob/master/docs/attestations/slsa-definitions.md',
        externalParameters: { request: { frontend: 'dockerfile.v0' } },
        internalParameters: { builderPlatform: HOST_PLATFORM },
      },
      runDetails: { builder: { id: '' }, metadata: { invocationId: build } },
    },
  });
  const annotations = { 'in-toto.io/predicate-type': PROVENANCE };
  const manifest = indented({
    schemaVersion: 2,
    mediaType: OCI_MANIFEST,
    artifactType: 'application/vnd.docker.attestation.manifest.v1+json',
    config: { ...describe(EMPTY_CONFIG, 'application/vnd.oci.empty.v1+json'), data: 'e30=' },
    layers: [{ ...describe(statement, 'application/vnd.in-toto+json'), annotations }],
    subject,
  });
  return [manifest, EMPTY_CONFIG, statement];
}

/** The index of a build's images, one for each platform. */
export function indexImages(
  built: readonly Image[],
  build: string,
  attests: boolean,
): ListedImages {
  const images = built.map((image) => withOciManifest(image, 2));
  const attestations = attests ? images.map((image) => attestationOf(image, build)) : [];
  const entries = attestations.map(([manifest], i) => ({
    ...describe(manifest),
    annotations: {
      [ATTESTS]: manifestOf(images[i]!).digest,
      'vnd.docker.reference.type': 'attestation-manifest',
    },
    platform: { architecture: 'unknown', os: 'unknown' },
  }));
  const manifests = [...images.map(platformDescriptor), ...entries];
  const text = indented({ schemaVersion: 2, mediaType: OCI_INDEX, manifests });
  return {
    index: { text, images, blobs: attestations.flat() },
    parts: images.map((image, i) => ({
      manifest: manifestOf(image).digest,
      config: image.id,
      attestation: entries[i]?.digest,
    })),
  };
}
