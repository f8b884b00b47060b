/**
 * The catalog format of the simulated Hub, and the code that builds an image from an entry. Each step is one
 * line of `docker history`, with a layer if the instruction created one. IDs and digests are real SHA-256
 * hashes of the layers, config and manifest that we generate.
 */
import { deepFreeze, encodeUtf8 } from '../../lib/base/index.ts';
import {
  configIdOf,
  blobOf,
  statementOf,
  digestOf,
  MANIFEST_TYPE,
  emptyConfig,
  type ContainerConfig,
  type HistoryEntry,
  type Image,
  type Layer,
  type Manifest,
  type LayerNode,
  sealImage,
  sealLayer,
} from '../content/index.ts';

export interface CatalogStep {
  readonly createdBy: string;
  readonly comment?: string;
  /** The build step's creation time in RFC 3339 format, if it differs from the image's creation time. */
  readonly created?: string;
  readonly layer?: {
    /** Unpacked size, as `docker history` shows it. */
    readonly size: number;
    /** The layer's compressed size in bytes. */
    readonly blobSize: number;
    readonly tree: () => LayerNode;
  };
}

export interface CatalogImage {
  /** The repository, such as `library/nginx`. */
  readonly repository: string;
  readonly tags: readonly string[];
  readonly created: string;
  readonly config: Partial<ContainerConfig>;
  /** The build steps, oldest first. */
  readonly steps: readonly CatalogStep[];
  readonly dockerVersion?: string;
  /** ID of the container that ran the last build step, for images from the legacy builder. */
  readonly container?: string;
}

export type Catalog = readonly CatalogImage[];

/** Builds the image and its manifest, frozen. Hashing is expensive, so callers cache the result. */
export function buildManifest(entry: CatalogImage): Manifest {
  const layers = buildLayers(entry);
  const history: HistoryEntry[] = entry.steps.map((step) => ({
    created: step.created ?? entry.created,
    createdBy: step.createdBy,
    comment: step.comment ?? '',
    emptyLayer: step.layer === undefined,
  }));
  const config: ContainerConfig = { ...emptyConfig(), ...entry.config };
  const image = sealImage({
    created: entry.created,
    author: '',
    architecture: 'amd64',
    os: 'linux',
    dockerVersion: entry.dockerVersion ?? '20.10.23',
    comment: history.at(-1)?.comment ?? '',
    container: entry.container ?? '',
    config,
    containerConfig: containerConfigOf(entry, config, history),
    history,
    layers,
    parent: '',
  });
  const manifest = manifestText(image);
  return deepFreeze({
    digest: digestOf(manifest),
    size: manifest.length,
    mediaType: MANIFEST_TYPE,
    image,
  });
}

function buildLayers(entry: CatalogImage): Layer[] {
  return entry.steps.flatMap(({ layer, createdBy }) =>
    layer ? [builtLayer(layer, createdBy)] : [],
  );
}

/** Layer cache: images with the same base share its layers, which are hashed only once. */
const BUILT = new WeakMap<object, Layer>();

function builtLayer(facts: NonNullable<CatalogStep['layer']>, createdBy: string): Layer {
  let layer = BUILT.get(facts);
  if (!layer) {
    const { size, blobSize } = facts;
    const sealed = sealLayer(facts.tree());
    // Include the step's size and command in the blob, so that build steps whose files are not modeled still
    // get distinct blobs in the registry.
    const statement = statementOf(size, createdBy);
    const made = { ...sealed, size, blobSize, statement };
    // Add the digest to the layer object instead of to a copy. `blobOf` caches its result for each object, so a
    // copy would have to be compressed again.
    layer = Object.assign(made, { blobDigest: blobOf(made).digest });
    BUILT.set(facts, layer);
  }
  return layer;
}

/**
 * Returns an image's container config. An image from the legacy builder keeps the container config of its last
 * step; a BuildKit image has none.
 */
function containerConfigOf(
  entry: CatalogImage,
  config: ContainerConfig,
  history: readonly HistoryEntry[],
): ContainerConfig {
  const last = history.at(-1);
  if (!last || last.comment !== '') return emptyConfig();
  const nop = /^\/bin\/sh -c #\(nop\) +(.*)$/.exec(last.createdBy);
  return {
    ...config,
    Hostname: entry.container?.slice(0, 12) ?? '',
    Cmd: nop ? ['/bin/sh', '-c', '#(nop) ', nop[1]!] : config.Cmd,
    Labels: config.Labels ?? {},
  };
}

/** Serializes a manifest (schema 2) as the daemon does. */
export function manifestText(image: Image): string {
  if (image.manifestText !== undefined) return image.manifestText;
  const layers = image.layers.map(blobOf).map((layer) => ({
    mediaType: 'application/vnd.docker.image.rootfs.diff.tar.gzip',
    size: layer.size,
    digest: layer.digest,
  }));
  const value = {
    schemaVersion: 2,
    mediaType: MANIFEST_TYPE,
    config: {
      mediaType: 'application/vnd.docker.container.image.v1+json',
      size: encodeUtf8(image.configText ?? '').length,
      digest: configIdOf(image),
    },
    layers,
  };
  return JSON.stringify(value, undefined, 3);
}
