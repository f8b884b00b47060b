/**
 * Layer blobs as registries store them: the gzipped tar, named by its SHA-256. Layers of the simulated Docker
 * Hub images contain only a few files, so they declare a larger size than they really have. A gzip header
 * field carries the declared size so that it survives a round trip through any registry. The manifest holds
 * the declared compressed size, which also counts the size stubs of a built layer.
 */
import { gzipSync } from 'fflate'; // deferred
import { concatBytes, decodeUtf8, encodeUtf8, omittedIn } from '../../lib/base/index.ts';
import { digestOf } from './digest.ts';
import { plainArchive } from './gunzip.ts';
import type { Layer } from './image.ts';
import { layerTar, treeBytes } from './seal.ts';
import { ArchiveError } from '../../lib/go-compat/index.ts';
import { readTar } from './archive.ts'; // deferred
import { unpackLayer } from './unpack.ts'; // deferred

/** Above this size, compress for speed rather than size. */
const THOROUGH_BYTES_MAX = 4 << 20;
const FEXTRA = 4;

export interface Blob {
  readonly digest: string;
  /** The size declared in the manifest. */
  readonly size: number;
  readonly bytes: Uint8Array;
}

/** A cache of each layer's compressed blob. The blobs are frozen and identical on all nodes. */
const BLOBS = new WeakMap<Layer, Blob>();

export function blobOf(layer: Layer): Blob {
  let blob = BLOBS.get(layer);
  if (!blob) {
    const bytes = layer.blob ?? compress(layerTar(layer), layer.statement);
    const stated =
      layer.blobSize > 0
        ? layer.blobSize
        : bytes.length + treeBytes(layer.tree, ({ data }) => omittedIn(data).compressed);
    blob = Object.freeze({ digest: digestOf(bytes), size: stated, bytes });
    BLOBS.set(layer, blob);
  }
  return blob;
}

/**
 * Returns the gzip header text that declares a layer's size. A hash of `by`, an identifier for the layer, is
 * included so that two layers with identical files still get different blobs.
 */
export function statementOf(size: number, by: string): string {
  return `size=${size} by=${digestOf(by).slice(7, 15)}`;
}

export function compress(tar: Uint8Array, statement: string | undefined): Uint8Array {
  const level = tar.length > THOROUGH_BYTES_MAX ? 1 : 6;
  const plain = gzipSync(tar, { level, mtime: 0 });
  if (statement === undefined) return plain;
  const text = encodeUtf8(statement);
  const head = plain.slice(0, 10);
  head[3] = head[3]! | FEXTRA;
  const extra = Uint8Array.of(text.length + 4, 0, 0x44, 0x44, text.length, 0);
  return concatBytes([head, extra, text, plain.subarray(10)]);
}

function statementIn(bytes: Uint8Array): string | undefined {
  if ((bytes[3] ?? 0) !== FEXTRA || bytes[12] !== 0x44 || bytes[13] !== 0x44) return undefined;
  return decodeUtf8(bytes.subarray(16, 16 + (bytes[14] ?? 0)));
}

/** Gives a layer the size that its archive declares in its header. */
export function withStatement(layer: Layer, statement: string | undefined): Layer {
  const stated = statedSize(statement);
  if (statement === undefined || stated === undefined) return layer;
  return Object.freeze({ ...layer, size: stated, statement });
}

function statedSize(statement: string | undefined): number | undefined {
  const stated = /^size=(\d{1,15})\b/.exec(statement ?? '')?.[1];
  return stated === undefined ? undefined : Number(stated);
}

/** Reads a layer from its blob; throws ArchiveError. `size` is the size from the manifest. */
export function layerFromBlob(bytes: Uint8Array, size: number, diffId: string): Layer {
  const tar = plainArchive(bytes);
  if (digestOf(tar) !== diffId)
    throw new ArchiveError("layers from manifest don't match image configuration");
  const tree = unpackLayer(readTar(tar));
  const statement = statementIn(bytes);
  const blobDigest = digestOf(bytes);
  const layer = {
    diffId,
    size: treeBytes(tree),
    blobDigest,
    blobSize: size,
    tree,
    tar,
    blob: bytes,
  };
  return Object.freeze(withStatement(layer, statement));
}
