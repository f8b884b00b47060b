/**
 * The contents of a `docker save` archive, for display. Only archives from an engine are read, so entries after a
 * corrupt one are skipped.
 */
import { countedBytes, decodeUtf8 } from '../../lib/base/index.ts';
import { ArchiveError, TarReader, type ReadEntry } from '../../lib/go-compat/index.ts';

/** The most of a file that is shown. */
export const MAX_TEXT_BYTES = 60_000;

export interface TarFile {
  readonly name: string;
  readonly type: 'file' | 'dir' | 'symlink' | 'link' | 'other';
  readonly size: number;
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  /** Unix seconds. */
  readonly mtime: number;
  readonly target: string;
  /** Real mode's listings have a `digest` instead. */
  readonly data?: Uint8Array | undefined;
  readonly digest?: string | undefined;
}

type ReadFile = TarFile & { readonly data: Uint8Array };

export interface ImageConfig {
  readonly history?:
    | readonly { readonly empty_layer?: boolean; readonly created_by?: string }[]
    | undefined;
  readonly rootfs: { readonly diff_ids: readonly string[] };
}

/** The first image of an archive. Its layers come lowest first, and may be compressed. */
export function readImageArchive(archive: Uint8Array) {
  const files = new Map(readTar(archive).map((file) => [file.name, file]));
  const manifest = decodeUtf8(files.get('manifest.json')!.data);
  const { Config, Layers } = (JSON.parse(manifest) as { Config: string; Layers: string[] }[])[0]!;
  const configFile = files.get(Config)!.data;
  const layers = Layers.map((path) => {
    const file = files.get(path);
    // A layer that occurs twice in an archive is a link to its first occurrence.
    const first = file?.type === 'symlink' && files.get(file.target.replace(/^(\.\.\/)+/, ''));
    return (first || file)?.data ?? new Uint8Array(0);
  });
  return { configFile, config: JSON.parse(decodeUtf8(configFile)) as ImageConfig, layers };
}

/** The containerd image store saves layers as it downloaded them. */

/** An entry's path without a leading `./` or `/`, and without a trailing `/`. */
export function barePath(name: string): string {
  const plain = !/^[./]|\/$/.test(name);
  return plain ? name : name.replace(/^(?:\.?\/)+|\/+$/g, '');
}

export function readTar(bytes: Uint8Array): ReadFile[] {
  const reader = new TarReader(bytes);
  try {
    reader.readAll();
  } catch (error) {
    if (!(error instanceof ArchiveError)) throw error;
  }
  return reader.entries.map(shown);
}

function shown({ type, linkname, mtimeSeconds, ...entry }: ReadEntry): ReadFile {
  const isDevice = type === 'char' || type === 'block' || type === 'fifo';
  return {
    name: entry.name,
    type: isDevice ? 'other' : type,
    size: countedBytes(entry.data),
    mode: entry.mode & 0o7777,
    uid: entry.uid,
    gid: entry.gid,
    mtime: mtimeSeconds,
    target: type === 'symlink' || type === 'link' ? linkname : '',
    data: entry.data,
  };
}
