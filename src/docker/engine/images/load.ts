/**
 * `docker load` (moby image/tarexport/load.go). Reads and validates the whole archive before adding any image
 * or name, so a bad archive changes nothing.
 */
import { decodeUtf8, deepFreeze } from '../../../lib/base/index.ts';
import { isReferenceError, parseReference, type ImageReference } from '../../../api/index.ts';
import {
  withStatement,
  chainIdOf,
  digestOf,
  plainArchive,
  type Image,
  type Layer,
  readConfig,
  layerFromTar,
  ArchiveError,
  readTar,
  unpackLayer,
  layerCountError,
} from '../../content/index.ts';
import { processing, readJson, type ArchiveFiles, type ManifestItem } from './archive-files.ts';
import { ociIndex } from './load-oci.ts';

/** A validated image from the archive. */
export interface LoadedImage {
  readonly image: Image;
  readonly names: readonly ImageReference[];
  /** Parent image ID, if the archive specifies one. */
  readonly parent: string;
}

/** Layers already present, by chain ID. Their archives don't need to be unpacked. */
export type KnownLayers = ReadonlyMap<string, Layer>;

/** Reads and validates all images in an archive. Throws ArchiveError if the archive is invalid. */
export function readImages(
  files: ArchiveFiles,
  known: KnownLayers,
  usesSnapshots = false,
): LoadedImage[] {
  const items = archiveItems(files);
  const layers = new Map(known);
  return items.map((item) => readImage(files, item, layers, usesSnapshots));
}

export function archiveItems(files: ArchiveFiles): readonly ManifestItem[] {
  const file = files.find('manifest.json');
  if (!file) {
    const index = ociIndex(files);
    if (index) return index;
    // This archive predates manifest.json. Such archives list their images in `repositories`, so throw Docker's
    // error if that file is missing too.
    files.get('repositories');
    throw new ArchiveError('not simulated: image archives without a manifest.json');
  }
  const value = readJson(file);
  if (value === null) return [];
  if (!Array.isArray(value))
    throw new ArchiveError(
      'json: cannot unmarshal object into Go value of type []tarexport.manifestItem',
    );
  return value.map((item: unknown) => itemOf(item));
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : '';
}

function itemOf(value: unknown): ManifestItem {
  if (typeof value !== 'object' || value === null)
    throw new ArchiveError('json: cannot unmarshal into Go value of type tarexport.manifestItem');
  const given = value as Readonly<Record<string, unknown>>;
  const texts = (key: string) =>
    Array.isArray(given[key]) ? (given[key] as unknown[]).map(textOf) : [];
  const text = (key: string) => textOf(given[key]);
  return {
    config: text('Config'),
    repoTags: texts('RepoTags'),
    layers: texts('Layers'),
    parent: text('Parent'),
  };
}

export function readImage(
  files: ArchiveFiles,
  item: ManifestItem,
  layers: Map<string, Layer>,
  usesSnapshots: boolean,
): LoadedImage {
  const configText = decodeUtf8(files.get(item.config));
  const { image, diffIds } = readConfig(configText);
  const id = digestOf(configText);
  const promised = /^(?:blobs\/sha256\/)?([0-9a-f]{64})(?:\.json)?$/.exec(item.config)?.[1];
  if (promised !== undefined && `sha256:${promised}` !== id)
    throw new ArchiveError(`invalid config digest: expected "sha256:${promised}", got "${id}"`);
  if (image.os !== 'linux') throw new ArchiveError(`cannot load ${image.os} image on linux`);
  if (item.layers.length !== diffIds.length) {
    const text = `expected ${item.layers.length}, got ${diffIds.length}`;
    throw new ArchiveError(`invalid manifest, layers length mismatch: ${text}`);
  }
  const tooMany = layerCountError(diffIds, usesSnapshots);
  if (tooMany) throw new ArchiveError(tooMany);
  let chain: string | undefined;
  const read = item.layers.map((path, i) => {
    const layer = readLayer(files, path, diffIds[i]!, chain, layers, i);
    chain = chainIdOf(chain, layer.diffId);
    layers.set(chain, layer);
    return layer;
  });
  const whole: Image = deepFreeze({ ...image, id, layers: read, configText });
  return { image: whole, names: item.repoTags.map(nameOf), parent: item.parent };
}

function readLayer(
  files: ArchiveFiles,
  path: string,
  expected: string,
  parent: string | undefined,
  layers: ReadonlyMap<string, Layer>,
  index: number,
): Layer {
  const raw = files.get(path);
  const tar = processing(() => plainArchive(raw));
  const diffId = digestOf(tar);
  if (diffId !== expected) {
    const text = `expected "${expected}", got "${diffId}"`;
    throw new ArchiveError(`invalid diffID for layer ${index}: ${text}`);
  }
  const known = layers.get(chainIdOf(parent, diffId));
  if (known) return known;
  const tree = processing(() => unpackLayer(readTar(tar)));
  return withStatement(layerFromTar(tar, tree, diffId), files.commentOn(raw));
}

function nameOf(text: string): ImageReference {
  const reference = parseReference(text);
  if (isReferenceError(reference)) throw new ArchiveError(reference.referenceError);
  if (reference.tag === undefined) throw new ArchiveError(`invalid tag "${text}"`);
  return reference;
}
