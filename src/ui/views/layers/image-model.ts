/** An image's layers and files, with the instructions that made them. */
import { BUILT_IN_LABEL } from '../../../api/index.ts';
import { isGzip } from '../../../lib/base/index.ts';
import { instructionOf } from '../../../model/index.ts';
import {
  readImageArchive,
  readTar,
  type ImageConfig,
  type TarFile,
} from '../../../model/host/image-archive.ts';
import { addLayer, emptyTree, type FileNode } from './file-tree.ts';

export interface LayerInfo {
  readonly diffId: string;
  readonly chain: string;
  /** The instruction that created the layer. */
  readonly createdBy: string;
  /** Bytes as `docker history` shows them. */
  readonly size: number;
}

export interface ImageModel {
  readonly id: string;
  /** Lowest first. */
  readonly layers: readonly LayerInfo[];
  /** Instructions that made no layer, with the number of layers below. */
  readonly settings: readonly { readonly text: string; readonly after: number }[];
  readonly root: FileNode;
  readonly files: number;
  /** The wall time from the request to the finished model. */
  readonly openedInMs: number;
}

export interface HistoryLine {
  readonly CreatedBy: string;
  /** The source of an imported image. */
  readonly Comment: string;
  readonly Size: number;
}

export interface ImageContents {
  readonly config: ImageConfig;
  /** Each layer's entries, lowest layer first. */
  readonly listings: readonly (readonly TarFile[])[];
}

/** The browser unpacks a large layer in a fraction of the time that a script would keep input waiting. */
export async function gunzip(data: Uint8Array): Promise<Uint8Array> {
  const unpacked = new Response(data.slice()).body!.pipeThrough(new DecompressionStream('gzip'));
  return new Uint8Array(await new Response(unpacked).arrayBuffer());
}

export async function contentsOfArchive(archive: Uint8Array): Promise<ImageContents> {
  const { config, layers } = readImageArchive(archive);
  const listings = layers.map(async (data) => readTar(isGzip(data) ? await gunzip(data) : data));
  return { config, listings: await Promise.all(listings) };
}

export function modelOf(
  id: string,
  history: readonly HistoryLine[],
  { config, listings }: ImageContents,
): Omit<ImageModel, 'openedInMs'> {
  const root = emptyTree();
  listings.forEach((entries, at) => addLayer(root, at, entries));
  const files = listings.reduce((sum, { length }) => sum + length, 0);
  return { id, ...layersOf(config, history.toReversed()), root, files };
}

/** Matches instructions to layers. `lines` is the engine's history, oldest first. */
function layersOf(config: ImageConfig, lines: readonly HistoryLine[]) {
  const diffIds = config.rootfs.diff_ids;
  const layers: LayerInfo[] = [];
  const settings: { text: string; after: number }[] = [];
  let chain = '';
  const push = (createdBy: string, size: number) => {
    const diffId = diffIds[layers.length]!;
    chain = `${chain}>${diffId}`;
    layers.push({ diffId, chain, createdBy, size });
  };
  (config.history ?? []).forEach((entry, i) => {
    const text = instructionOf(entry.created_by || lines[i]?.CreatedBy || lines[i]?.Comment || '');
    if (entry.empty_layer || layers.length >= diffIds.length) {
      settings.push({ text, after: layers.length });
    } else push(text, lines[i]?.Size ?? 0);
  });
  while (layers.length < diffIds.length) push('', 0);
  // Real nodes report no builds, but a built-in image's last instruction shows where it ends as a base.
  const mark = `LABEL ${BUILT_IN_LABEL}=`;
  const base = settings.findLast(
    ({ text, after }, i) => text.startsWith(mark) && (after < layers.length || settings[i + 1]),
  );
  const createdBy = `FROM ${base?.text.slice(mark.length)}`;
  return {
    layers: layers.map((layer, i) => (base && i < base.after ? { ...layer, createdBy } : layer)),
    settings,
  };
}
