/**
 * A chain of archives in a folder of `releases/`. `NAME.zst` is an archive's files, one after another, compressed
 * with the archive before it as the dictionary. `NAME.json` is its manifest.
 */
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { constants, zstdDecompressSync } from 'node:zlib';

export interface Manifest {
  /** The archive that this one is a difference from. The first has none. */
  readonly base?: string;
  /** The digest of the expanded archive. */
  readonly sha256: string;
  /** The size of each file, in the archive's order. */
  readonly files: Readonly<Record<string, number>>;
}

export class Archives {
  private readonly folder: string;
  private readonly manifests = new Map<string, Manifest>();
  /** Only the last expanded archive stays in memory. */
  private last: { readonly name: string; readonly bytes: Buffer } | undefined;

  constructor(releases: string, chain: 'builds' | 'packing' | 'labs') {
    this.folder = join(releases, chain);
  }

  pathOf(name: string, extension: 'json' | 'zst'): string {
    return join(this.folder, `${name}.${extension}`);
  }

  paths(name: string): string[] {
    return Object.keys(this.manifest(name).files);
  }

  /** A copy of a file, which doesn't keep the whole archive in memory. */
  file(name: string, path: string): Buffer | undefined {
    let start = 0;
    for (const [each, size] of Object.entries(this.manifest(name).files)) {
      if (each === path) return Buffer.copyBytesFrom(this.expand(name), start, size);
      start += size;
    }
    return undefined;
  }

  /** Looks in the archive that is in memory, and then from the oldest, which no later damage affects. */
  find(names: readonly string[], path: string): Buffer | undefined {
    const candidates = this.last ? [this.last.name, ...names] : names;
    const name = candidates.find((each) => Object.hasOwn(this.manifest(each).files, path));
    return name === undefined ? undefined : this.file(name, path);
  }

  /** Expands and verifies an archive, and those before it. */
  expand(name: string): Buffer {
    if (this.last?.name === name) return this.last.bytes;
    const { base, sha256, files } = this.manifest(name);
    const dictionary = base === undefined ? {} : { dictionary: this.expand(base) };
    const size = Object.values(files).reduce((sum, each) => sum + each, 0);
    const bytes = readArchive(this.pathOf(name, 'zst'), (packed) => {
      // With room for the whole result, zlib doesn't have to join chunks.
      const chunkSize = size + constants.Z_MIN_CHUNK;
      const expanded = zstdDecompressSync(packed, { ...dictionary, chunkSize });
      if (expanded.length !== size || hash('sha256', expanded) !== sha256)
        throw new Error(`it doesn't match the size and SHA-256 in ${name}.json`);
      return expanded;
    });
    this.last = { name, bytes };
    return bytes;
  }

  private manifest(name: string): Manifest {
    const manifest =
      this.manifests.get(name) ??
      readArchive(this.pathOf(name, 'json'), (bytes) => {
        const parsed = JSON.parse(bytes.toString()) as Manifest;
        if (!(parsed.files instanceof Object)) throw new Error('it lists no files');
        return parsed;
      });
    this.manifests.set(name, manifest);
    return manifest;
  }
}

/** Reads and parses an archive. Any failure becomes an error that names it. */
export function readArchive<T>(path: string, parse: (bytes: Buffer) => T): T {
  try {
    return parse(readFileSync(path));
  } catch (cause) {
    throw new Error(
      `The archive ${path} is damaged: ${(cause as Error).message}. Install Drydock again, or restore the file with Git.`,
      { cause },
    );
  }
}
