/** File lookup by name in an image archive of any layout (moby `image/tarexport/load.go`). */
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { decodeWholeJson, isJsonFailure } from '../../../lib/go-compat/index.ts';
import { plainArchive, ArchiveError, readTar, safePath } from '../../content/index.ts';

export interface ManifestItem {
  readonly config: string;
  readonly repoTags: readonly string[];
  readonly layers: readonly string[];
  readonly parent: string;
}

export function readJson(file: Uint8Array): unknown {
  const parsed = decodeWholeJson(decodeUtf8(file));
  if (isJsonFailure(parsed)) throw new ArchiveError(parsed.message);
  return parsed.value;
}

const PLACE = '/var/lib/docker/tmp/docker-import-';

/** Files of the outer archive, keyed by normalized path. */
export class ArchiveFiles {
  /** The nine-digit suffix of the temporary directory that the engine names in its error messages. */
  private readonly place: string;
  private readonly files = new Map<string, Uint8Array>();
  private readonly links = new Map<string, string>();
  private readonly comments = new Map<Uint8Array, string>();

  constructor(bytes: Uint8Array, place: string) {
    this.place = place;
    for (const entry of processing(() => readTar(plainArchive(bytes)))) {
      const parts = processing(() => safePath(entry.name));
      const path = parts.join('/');
      if (entry.comment !== undefined) this.comments.set(entry.data, entry.comment);
      if (entry.type === 'file') this.files.set(path, entry.data);
      else if (entry.type === 'symlink' || entry.type === 'link') {
        const folder = entry.type === 'link' ? [] : parts.slice(0, -1);
        this.links.set(
          path,
          processing(() => resolveLink(entry.linkname, folder, entry.name)),
        );
      } else if (entry.type !== 'dir')
        throw processingError(`"${entry.name}" is a device or a pipe: not allowed here`);
    }
  }

  find(path: string): Uint8Array | undefined {
    let at = path;
    // In the archive, a layer shared by several images is a link to the first image's copy, so follow links.
    for (let hops = 0; hops < 8; hops++) {
      const file = this.files.get(at);
      if (file) return file;
      const next = this.links.get(at);
      if (next === undefined) return undefined;
      at = next;
    }
    return undefined;
  }

  get contents(): readonly Uint8Array[] {
    return [...this.files.values()];
  }

  commentOn(file: Uint8Array): string | undefined {
    return this.comments.get(file);
  }

  get(path: string): Uint8Array {
    const clean = safePath(path).join('/');
    const file = this.find(clean);
    if (file) return file;
    throw new ArchiveError(`open ${PLACE}${this.place}/${clean}: no such file or directory`);
  }
}

function resolveLink(target: string, folder: readonly string[], name: string): string {
  if (target.startsWith('/')) throw new ArchiveError(`invalid symlink "${name}" -> "${target}"`);
  try {
    return safePath([...folder, target].join('/')).join('/');
  } catch {
    throw new ArchiveError(`invalid symlink "${name}" -> "${target}"`);
  }
}

function processingError(message: string): ArchiveError {
  return new ArchiveError(`Error processing tar file(exit status 1): ${message}`);
}

/** Adds the daemon's prefix to errors from the unpacking process. */
export function processing<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw error instanceof ArchiveError ? processingError(error.message) : error;
  }
}
