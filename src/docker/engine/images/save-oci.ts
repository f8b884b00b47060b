/**
 * `docker save` since Docker 25 (moby `image/tarexport/save.go`): an OCI layout whose blobs are also
 * referenced from manifest.json and repositories, which older engines read. Entries are sorted as in a
 * directory walk.
 */
import { encodeUtf8 } from '../../../lib/base/index.ts';
import { familiarName, familiarString, fullName, withDefaultTag } from '../../../api/index.ts';
import { compareText, goJson } from '../../../lib/go-compat/index.ts';
import { configIdOf, configTextOf, digestOf, layerTar } from '../../content/index.ts';
import {
  addFile,
  addFolder,
  oldImagesOf,
  seconds,
  sortedMaps,
  sortedTar,
  type SavedFiles,
  type SavedImage,
} from './save.ts';

const MEDIA = 'application/vnd.oci.image';
const blobPath = (digest: string) => `blobs/${digest.replace(':', '/')}`;

interface Descriptor {
  readonly mediaType: string;
  readonly digest: string;
  readonly size: number;
}

export function saveLayout(images: readonly SavedImage[]): Uint8Array {
  const files: SavedFiles = new Map();
  const manifest: Record<string, unknown>[] = [];
  const entries: (Descriptor & { readonly annotations?: Record<string, string> })[] = [];
  const repositories = new Map<string, Map<string, string>>();
  const saved = new Set(images.map(({ image }) => image.id));
  for (const { image, names } of images) {
    const config = image.configText ?? configTextOf(image);
    const layers = saveLayers(files, image);
    const { parent } = image;
    const id = configIdOf(image);
    const descriptor = { mediaType: `${MEDIA}.config.v1+json`, digest: id, size: config.length };
    const text = goJson({
      schemaVersion: 2,
      mediaType: `${MEDIA}.manifest.v1+json`,
      config: { ...descriptor, size: encodeUtf8(config).length },
      layers,
    });
    addFile(files, blobPath(id), encodeUtf8(config), seconds(image.created));
    const own = {
      mediaType: `${MEDIA}.manifest.v1+json`,
      digest: digestOf(text),
      size: encodeUtf8(text).length,
    };
    addFile(files, blobPath(own.digest), encodeUtf8(text), 0);
    const tagged = names.map(withDefaultTag);
    for (const name of tagged) {
      const { tag = 'latest' } = name;
      const known = repositories.get(familiarName(name)) ?? new Map<string, string>();
      known.set(tag, layers.at(-1)?.digest.slice(7) ?? '');
      repositories.set(familiarName(name), known);
      const annotations = {
        'io.containerd.image.name': `${fullName(name)}:${tag}`,
        'org.opencontainers.image.ref.name': tag,
      };
      entries.push({ ...own, annotations });
    }
    if (tagged.length === 0) entries.push(own);
    manifest.push({
      Config: blobPath(id),
      RepoTags: tagged.length > 0 ? tagged.map(familiarString) : null,
      Layers: layers.map(({ digest }) => blobPath(digest)),
      ...(saved.has(parent) ? { Parent: parent } : {}),
      LayerSources: sourcesOf(layers),
    });
  }
  const add = (name: string, text: string) => addFile(files, name, encodeUtf8(text), 0);
  const list = { schemaVersion: 2, mediaType: `${MEDIA}.index.v1+json` };
  add('index.json', goJson({ ...list, manifests: entries.length > 0 ? entries : null }));
  add('manifest.json', `${goJson(manifest.length > 0 ? manifest : null)}\n`);
  add('oci-layout', '{"imageLayoutVersion": "1.0.0"}');
  if (repositories.size > 0) add('repositories', `${goJson(sortedMaps(repositories))}\n`);
  return sortedTar(files);
}

/** Saves the layers along with their legacy (pre-manifest) configs. */
function saveLayers(files: SavedFiles, image: SavedImage['image']): Descriptor[] {
  const mtimeSeconds = seconds(image.created);
  addFolder(files, 'blobs/', mtimeSeconds);
  addFolder(files, 'blobs/sha256/', 0);
  return oldImagesOf(image).map(({ json, layer }) => {
    const { diffId: digest } = layer;
    addFile(files, blobPath(digestOf(json)), encodeUtf8(json), mtimeSeconds);
    const tar = layerTar(layer);
    addFile(files, blobPath(digest), tar, mtimeSeconds, layer.statement);
    return { mediaType: `${MEDIA}.layer.v1.tar`, digest, size: tar.length };
  });
}

function sourcesOf(layers: readonly Descriptor[]): Record<string, unknown> {
  const sorted = [...layers].sort((a, b) => compareText(a.digest, b.digest));
  return Object.fromEntries(
    sorted.map(({ mediaType, digest, size }) => [digest, { mediaType, size, digest }]),
  );
}
