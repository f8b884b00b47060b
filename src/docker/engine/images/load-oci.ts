/**
 * Loader for OCI image layouts. Docker 20.10 can't load these, but we read them as later versions do, so that
 * archives from any tool can be inspected. Manifest, config and blob digests are verified.
 */
import { recordOf } from '../../../lib/base/index.ts';
import { digestOf, ArchiveError } from '../../content/index.ts';
import { readJson, type ArchiveFiles, type ManifestItem } from './archive-files.ts';

/** A blob descriptor from the layout, limited to fields of the expected type. */
interface Descriptor {
  readonly digest: string;
  readonly annotations: Readonly<Record<string, unknown>>;
}

function descriptorOf(value: unknown): Descriptor {
  const { digest, annotations } = record(value);
  return { digest: typeof digest === 'string' ? digest : '', annotations: recordOf(annotations) };
}

function descriptorsOf(value: unknown): Descriptor[] {
  return Array.isArray(value) ? (value as unknown[]).map(descriptorOf) : [];
}

/** The images listed in `index.json`; undefined if the archive has no such file. */
export function ociIndex(files: ArchiveFiles): readonly ManifestItem[] | undefined {
  const file = files.find('index.json');
  if (!file) return undefined;
  const { manifests } = record(readJson(file));
  if (!Array.isArray(manifests)) throw new ArchiveError('invalid index.json: no manifests');
  return descriptorsOf(manifests).flatMap((descriptor) => imagesOf(files, descriptor, 0));
}

function record(value: unknown): Readonly<Record<string, unknown>> {
  if (typeof value === 'object' && value !== null) return value as Record<string, unknown>;
  throw new ArchiveError('invalid OCI layout: not an object');
}

function imagesOf(files: ArchiveFiles, descriptor: Descriptor, depth: number): ManifestItem[] {
  const manifest = record(readJson(verifiedBlob(files, descriptor.digest)));
  if (Array.isArray(manifest['manifests']) && depth < 2)
    return descriptorsOf(manifest['manifests'])
      .filter((item) => item.annotations['vnd.docker.reference.type'] === undefined)
      .slice(0, 1)
      .flatMap(({ digest }) =>
        imagesOf(files, { digest, annotations: descriptor.annotations }, depth + 1),
      );
  const config = descriptorOf(manifest['config']);
  const layers = descriptorsOf(manifest['layers']);
  verifiedBlob(files, config.digest);
  for (const layer of layers) verifiedBlob(files, layer.digest);
  const name =
    descriptor.annotations['io.containerd.image.name'] ??
    descriptor.annotations['org.opencontainers.image.ref.name'];
  return [
    {
      config: pathOf(config.digest),
      repoTags: typeof name === 'string' && name.includes(':') ? [name] : [],
      layers: layers.map((layer) => pathOf(layer.digest)),
      parent: '',
    },
  ];
}

export function pathOf(digest: string): string {
  const hex = /^sha256:([0-9a-f]{64})$/.exec(digest)?.[1];
  if (hex === undefined) throw new ArchiveError(`invalid digest ${JSON.stringify(digest)}`);
  return `blobs/sha256/${hex}`;
}

export function verifiedBlob(files: ArchiveFiles, digest: string): Uint8Array {
  const bytes = files.get(pathOf(digest));
  const actual = digestOf(bytes);
  if (actual === digest) return bytes;
  throw new ArchiveError(`invalid digest of a blob: expected "${digest}", got "${actual}"`);
}
