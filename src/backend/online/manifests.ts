/** The little that the cache needs to know about manifests. It stores and serves their bytes unchanged. */
import { createHash } from 'node:crypto';
import { z } from 'zod';
import { DIGEST } from '../hub/store.ts';
import { parseJson } from './upstream.ts';

const PART = z.object({
  digest: z.string().regex(DIGEST),
  mediaType: z.string().optional(),
  platform: z.object({ os: z.string(), architecture: z.string() }).nullish(),
  annotations: z.record(z.string(), z.string()).nullish(),
});
const MANIFEST = z.object({
  schemaVersion: z.literal(2),
  mediaType: z
    .string()
    .regex(/^[\w/.+-]+$/)
    .optional(),
  manifests: z.array(PART).optional(),
  config: PART.optional(),
  layers: z.array(PART).nullish(),
});
export const ARCHITECTURE = process.arch === 'x64' ? 'amd64' : process.arch;
/** The annotations by which an index ties an attestation to its image (moby, containerd/image_pull.go). */
const SUBJECT = ['vnd.docker.reference.digest', 'io.containerd.manifest.subject'];

const digestsOf = (parts: readonly z.infer<typeof PART>[] = []) =>
  new Set(parts.map(({ digest }) => digest));

export const digestOf = (bytes: Buffer | string): string =>
  `sha256:${createHash('sha256').update(bytes).digest('hex')}`;

/** Undefined unless the bytes are a manifest or an index. */
export function readManifest(bytes: Buffer) {
  const parsed = parseJson(MANIFEST, bytes);
  if (!parsed) return undefined;
  const { mediaType, manifests, config, layers } = parsed;
  const native = digestsOf(
    manifests?.filter(
      ({ platform }) => platform?.os === 'linux' && platform.architecture === ARCHITECTURE,
    ),
  );
  const attestations = digestsOf(
    manifests?.filter(({ annotations }) =>
      SUBJECT.some((key) => native.has(annotations?.[key] ?? '')),
    ),
  );
  return {
    mediaType: mediaType ?? `application/vnd.oci.image.${manifests ? 'index' : 'manifest'}.v1+json`,
    isIndex: manifests !== undefined,
    isImage: !manifests && !layers?.some((layer) => layer.mediaType?.includes('in-toto')),
    /** The configuration, and then the layers. */
    blobs: [...digestsOf([...(config ? [config] : []), ...(layers ?? [])])],
    /** In an index, the images for the server's platform, whose programs the nodes run. */
    native: [...native],
    /** The attestations of those images. Docker 29 pulls them too. */
    attestations: [...attestations],
  };
}
