/**
 * `docker save` and `docker load` with the containerd image store (containerd `core/images/archive`). An archive
 * holds the blobs as they are stored, so an image keeps its ID.
 */
import {
  familiarString,
  isReferenceError,
  parseReference,
  withDefaultTag,
  type ImageReference,
} from '../../../api/index.ts';
import { decodeUtf8, encodeUtf8 } from '../../../lib/base/index.ts';
import {
  ArchiveError,
  MANIFEST_TYPE,
  blobOf,
  configIdOf,
  digestOf,
  type Image,
  type ImageIndex,
  type Layer,
} from '../../content/index.ts';
import type { EngineCore } from '../core.ts';
import { readJson, type ArchiveFiles, type ManifestItem } from '../images/archive-files.ts';
import { noSpaceError } from '../images/disk-space.ts';
import { archiveItems, readImage } from '../images/load.ts';
import { pathOf, verifiedBlob } from '../images/load-oci.ts';
import { addFile, addFolder, sortedTar, type SavedFiles, type SavedImage } from '../images/save.ts';
import type { ImageStore } from '../images/store.ts';
import {
  ATTESTS,
  OCI_INDEX,
  blobsOf,
  childrenOf,
  describe,
  isFor,
  isGzipped,
  isIndexText,
  manifestOf,
  preferredOf,
  withOnly,
  type Descriptor,
} from './content.ts';
import { longName } from './list.ts';

const NAME = 'io.containerd.image.name';
const TAG = 'org.opencontainers.image.ref.name';
/** An archive's indexes can refer to the same blobs again and again. */
const MANIFESTS_MAX = 1000;

const annotationsOf = (name: ImageReference) => ({ [NAME]: longName(name), [TAG]: name.tag ?? '' });
export const isWanted = (image: Image, platforms: readonly string[]) =>
  platforms.length === 0 || platforms.some((platform) => isFor(image, platform));

/** Writes an archive. For a single platform, `saved` holds that platform's images, and indexes are left out. */
export function saveContent(
  store: ImageStore,
  saved: readonly SavedImage[],
  platforms: readonly string[],
): Uint8Array {
  const files: SavedFiles = new Map();
  const addReadOnly = (path: string, bytes: Uint8Array, comment?: string) => {
    addFile(files, path, bytes, 0, comment);
    files.set(path, { ...files.get(path)!, mode: 0o444 });
  };
  const entries: Descriptor[] = [];
  const legacy = saved.map(({ image: preferred, names }) => {
    const whole = platforms.length === 1 ? undefined : store.indexes.get(preferred.id);
    const index =
      whole &&
      withOnly(
        whole,
        whole.images.filter((one) => isWanted(one, platforms)),
      );
    const image = preferredOf(index?.images ?? []) ?? preferred;
    for (const folder of ['blobs/', 'blobs/sha256/']) addFolder(files, folder, 0);
    for (const { digest, bytes, layer } of blobsOf(image, index))
      addReadOnly(pathOf(digest), bytes, layer?.statement);
    const top = index ? describe(index.text) : manifestOf(image);
    entries.push(
      ...(names.length > 0
        ? names.map((name) => ({ ...top, annotations: annotationsOf(name) }))
        : [top]),
    );
    return {
      Config: pathOf(configIdOf(image)),
      RepoTags: names.length > 0 ? names.map(familiarString) : null,
      Layers: image.layers.map((layer) => pathOf(blobOf(layer).digest)),
    };
  });
  const json = (value: object) => encodeUtf8(JSON.stringify(value));
  addFile(
    files,
    'index.json',
    json({
      schemaVersion: 2,
      mediaType: OCI_INDEX,
      manifests: entries.length > 0 ? entries : null,
    }),
    0,
  );
  if (legacy.length > 0) addFile(files, 'manifest.json', json(legacy), 0);
  addReadOnly('oci-layout', json({ imageLayoutVersion: '1.0.0' }));
  return sortedTar(files);
}

interface Loaded {
  readonly images: readonly Image[];
  readonly index?: ImageIndex;
  readonly name: ImageReference | undefined;
}

class ArchiveReader {
  private readonly files: ArchiveFiles;
  private readonly known: Map<string, Layer>;
  private manifests = 0;

  constructor(files: ArchiveFiles, known: Map<string, Layer>) {
    this.files = files;
    this.known = known;
  }

  read(): Loaded[] {
    const index = this.files.find('index.json');
    if (index) {
      // Throws if the file isn't JSON.
      readJson(index);
      return childrenOf(decodeUtf8(index)).map((entry) => this.readEntry(entry));
    }
    if (!this.files.find('manifest.json')) throw new ArchiveError('unrecognized image format');
    return archiveItems(this.files).flatMap((item) => {
      const { image, names } = this.readItem(item, []);
      const images = [{ ...image, manifestText: dockerManifest(image) }];
      return (names.length > 0 ? names : [undefined]).map((name) => ({ images, name }));
    });
  }

  private text({ digest }: Descriptor): string {
    if (++this.manifests > MANIFESTS_MAX)
      throw new ArchiveError(
        `not simulated: image archives with more than ${MANIFESTS_MAX} manifests`,
      );
    if (!this.files.find(pathOf(digest)))
      throw new ArchiveError(`content digest ${digest}: not found`);
    return decodeUtf8(verifiedBlob(this.files, digest));
  }

  private presentIn(text: string): Descriptor[] {
    return childrenOf(text).filter(({ digest }) => this.files.find(pathOf(digest)));
  }

  private readEntry(entry: Descriptor): Loaded {
    const given: unknown = entry.annotations?.[NAME] ?? entry.annotations?.[TAG];
    const reference = parseReference(typeof given === 'string' ? given : '');
    const name = isReferenceError(reference) ? undefined : withDefaultTag(reference);
    const text = this.text(entry);
    if (!isIndexText(text)) return { images: [this.readManifest(text)], name };
    const images: Image[] = [];
    const blobs: string[] = [];
    for (const child of this.presentIn(text)) {
      const manifest = this.text(child);
      if (child.annotations?.[ATTESTS])
        blobs.push(manifest, ...this.presentIn(manifest).map((part) => this.text(part)));
      else images.push(this.readManifest(manifest));
    }
    return { images, index: { text, images, blobs }, name };
  }

  private readManifest(manifestText: string): Image {
    const [config, ...layers] = childrenOf(manifestText);
    if (!config || isIndexText(manifestText)) throw new ArchiveError('unrecognized image format');
    for (const { digest } of layers) verifiedBlob(this.files, digest);
    const item = {
      config: pathOf(config.digest),
      layers: layers.map(({ digest }) => pathOf(digest)),
      repoTags: [],
      parent: '',
    };
    return { ...this.readItem(item, layers).image, manifestText };
  }

  /** Reads an image whose layers keep the archive's files as their blobs. */
  private readItem(item: ManifestItem, declared: readonly Descriptor[]) {
    const { image, names } = readImage(this.files, item, this.known, true);
    const layers = image.layers.map((layer, i) => {
      const blob = this.files.get(item.layers[i]!);
      return Object.freeze({
        ...layer,
        blob,
        blobDigest: digestOf(blob),
        blobSize: declared[i]?.size ?? blob.length,
      });
    });
    return { image: { ...image, layers }, names };
  }
}

/** The manifest that containerd writes for an archive from before Docker 25. */
function dockerManifest(image: Image): string {
  return JSON.stringify({
    schemaVersion: 2,
    mediaType: MANIFEST_TYPE,
    config: describe(image.configText ?? '', 'application/vnd.docker.container.image.v1+json'),
    layers: image.layers.map((layer) => ({
      mediaType: `application/vnd.docker.image.rootfs.diff.tar${isGzipped(layer) ? '.gzip' : ''}`,
      digest: layer.blobDigest,
      size: layer.blobSize,
    })),
  });
}

/**
 * Adds an archive's images, and returns the lines to print. A bad archive throws ArchiveError, and adds nothing.
 */
export function loadContent(
  core: EngineCore,
  files: ArchiveFiles,
  platforms: readonly string[],
): string[] {
  const store = core.disk.images;
  const loaded = new ArchiveReader(files, store.layersByChain()).read().map((entry) => ({
    ...entry,
    images: entry.images.filter((image) => isWanted(image, platforms)),
  }));
  if (loaded.some(({ images }) => images.length === 0))
    throw new ArchiveError(
      `requested platform(s) ([${platforms.join(' ')}]) not found: image might be filtered out`,
    );
  const noSpace = noSpaceError(
    core,
    loaded.flatMap(({ images }) => images),
  );
  if (noSpace) throw new ArchiveError(noSpace);
  return loaded.map(({ images, index, name }) => {
    const { id, config } = store.add(
      images[0]!,
      index && digestOf(index.text),
      index && withOnly(index, images),
    );
    store.noteTagged(id, core.unixUs);
    core.events.publish('image', 'load', id, { ...config.Labels, name: id });
    if (!name) return `Loaded image ID: ${id}\n`;
    store.setName(name, id);
    store.annotations.set(id, annotationsOf(name));
    return `Loaded image: ${familiarString(name)}\n`;
  });
}
