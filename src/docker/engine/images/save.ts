/**
 * `docker save` (moby image/tarexport/save.go). The archive holds each layer in a directory named after its
 * v1 ID, plus the configs, manifest.json and repositories. Entries are sorted as in a directory walk.
 */
import { encodeUtf8 } from '../../../lib/base/index.ts';
import { familiarName, type ImageReference } from '../../../api/index.ts';
import { compareText, goJson, parseRfc3339 } from '../../../lib/go-compat/index.ts';
import {
  digestOf,
  withNames,
  emptyConfig,
  type ContainerConfig,
  type Image,
  type Layer,
  configInOrder,
  configTextOf,
  layerTar,
  writeTar,
  type TarEntry,
} from '../../content/index.ts';
import { chainsOf } from './store.ts';

/** An image with the names that it is saved under. */
export interface SavedImage {
  readonly image: Image;
  readonly names: readonly ImageReference[];
}

interface ManifestItem {
  Config: string;
  RepoTags: string[] | null;
  Layers: string[];
}

export function saveArchive(images: readonly SavedImage[]): Uint8Array {
  const files: SavedFiles = new Map();
  const manifest: ManifestItem[] = [];
  const repositories = new Map<string, Map<string, string>>();
  for (const { image, names } of images) {
    const top = saveLayers(image, files);
    const text = image.configText ?? configTextOf(image);
    const config = `${digestOf(text).slice(7)}.json`;
    const layers = top.map((id) => `${id}/layer.tar`);
    addFile(files, config, encodeUtf8(text), seconds(image.created));
    const tags = names.map((name) => `${familiarName(name)}:${name.tag ?? 'latest'}`);
    manifest.push({ Config: config, RepoTags: tags.length > 0 ? tags : null, Layers: layers });
    for (const name of names) {
      const known = repositories.get(familiarName(name)) ?? new Map<string, string>();
      known.set(name.tag ?? 'latest', top.at(-1) ?? '');
      repositories.set(familiarName(name), known);
    }
  }
  const list = manifest.length > 0 ? manifest : null;
  addFile(files, 'manifest.json', encodeUtf8(`${goJson(list)}\n`), 0);
  if (repositories.size > 0) {
    const text = `${goJson(sortedMaps(repositories))}\n`;
    addFile(files, 'repositories', encodeUtf8(text), 0);
  }
  return sortedTar(files);
}

export function sortedTar(files: SavedFiles): Uint8Array {
  return writeTar([...files.keys()].sort().map((name) => files.get(name)!));
}

/** Sorts map keys as Go does when encoding. */
export function sortedMaps(maps: ReadonlyMap<string, ReadonlyMap<string, string>>): object {
  const out: Record<string, Record<string, string>> = {};
  for (const name of [...maps.keys()].sort())
    out[name] = Object.fromEntries([...maps.get(name)!].sort(([a], [b]) => compareText(a, b)));
  return out;
}

export function seconds(time: string): number {
  return Math.floor((parseRfc3339(time) ?? 0) / 1_000_000);
}

/** Archive entries by path. */
export type SavedFiles = Map<string, TarEntry>;

export function addFolder(files: SavedFiles, name: string, mtimeSeconds: number): void {
  const base = { uid: 0, gid: 0, mtimeSeconds };
  files.set(name, withNames({ ...base, name, type: 'dir', mode: 0o40755 }));
}

export function addFile(
  files: SavedFiles,
  name: string,
  data: Uint8Array,
  mtimeSeconds: number,
  comment?: string,
): void {
  const base = { type: 'file', mode: 0o100644, uid: 0, gid: 0 } as const;
  files.set(
    name,
    withNames({ ...base, name, mtimeSeconds, data, ...(comment === undefined ? {} : { comment }) }),
  );
}

/** A layer as engines before 1.10 saw it: an image with its own ID and config. */
export interface OldImage {
  readonly id: string;
  readonly json: string;
  readonly layer: Layer;
}

/** Returns the image's layers as pre-1.10 images, bottom layer first. */
export function oldImagesOf(image: Image): OldImage[] {
  const images: OldImage[] = [];
  chainsOf(image).forEach((chain, i) => {
    const isTop = i === image.layers.length - 1;
    const parent = images.at(-1)?.id;
    const fields = isTop ? topFields(image) : LOWER_FIELDS;
    const id = versionOneId(fields, chain, parent);
    const all = { id, ...(parent === undefined ? {} : { parent }), ...fields, os: image.os };
    images.push({ id, json: goJson(all), layer: image.layers[i]! });
  });
  return images;
}

/** Returns the layers' v1 IDs, bottom layer first. */
function saveLayers(image: Image, files: SavedFiles): string[] {
  const mtimeSeconds = seconds(image.created);
  return oldImagesOf(image).map(({ id, json, layer }) => {
    // If this layer was already saved for another image, keep it, along with that image's timestamp.
    if (files.has(`${id}/`)) return id;
    addFolder(files, `${id}/`, mtimeSeconds);
    addFile(files, `${id}/VERSION`, encodeUtf8('1.0'), mtimeSeconds);
    addFile(files, `${id}/json`, encodeUtf8(json), mtimeSeconds);
    addFile(files, `${id}/layer.tar`, layerTar(layer), mtimeSeconds, layer.statement);
    return id;
  });
}

type VersionOne = Readonly<Record<string, string | ContainerConfig>>;

/** The fields of `image.V1Image` in struct order; empty ones are omitted. */
function topFields(image: Image): VersionOne {
  const fields: [string, string | ContainerConfig][] = [
    ['comment', image.comment],
    ['created', image.created],
    ['container', image.container],
    ['container_config', configInOrder(image.containerConfig)],
    ['docker_version', image.dockerVersion],
    ['author', image.author],
    ['config', configInOrder(image.config)],
    ['architecture', image.architecture],
    ['os', image.os],
  ];
  return Object.fromEntries(fields.filter(([, value]) => value !== ''));
}

/** The legacy (v1) config of every layer except the top one. Engines older than Docker 1.10 read it. */
const LOWER_FIELDS: VersionOne = Object.freeze({
  created: '1970-01-01T00:00:00Z',
  container_config: configInOrder(emptyConfig()),
});

/**
 * Computes a legacy image ID as `v1.CreateID` does: hashes the V1 image fields, sorted by key, together with
 * the layer's chain ID.
 */
function versionOneId(fields: VersionOne, chain: string, parent: string | undefined): string {
  const all = {
    ...fields,
    layer_id: chain,
    ...(parent === undefined ? {} : { parent: `sha256:${parent}` }),
  };
  const sorted = Object.entries(all).sort(([a], [b]) => compareText(a, b));
  return digestOf(goJson(Object.fromEntries(sorted))).slice(7);
}
