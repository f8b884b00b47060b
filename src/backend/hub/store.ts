/**
 * A registry's on-disk storage: blobs by digest and, for each repository, its blobs and its tags. A cluster
 * writes to its own store. Lookups fall back to the read-only store that all clusters share, which holds the
 * labs' images.
 */
import { createHash, randomUUID, type Hash } from 'node:crypto';
import {
  appendFileSync,
  copyFileSync,
  createReadStream,
  existsSync,
  linkSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Readable } from 'node:stream';
import { replaceFileSync } from '../../host/node/write-file.ts';

/** Repository name syntax as in docker/distribution (reference/regexp.go). */
const PART = '[a-z0-9]+(?:(?:\\.|_|__|-+)[a-z0-9]+)*';
export const NAME = new RegExp(`^(?=.{1,255}$)${PART}(?:/${PART})*$`);
export const TAG = /^\w[\w.-]{0,127}$/;
export const DIGEST = /^sha256:[0-9a-f]{64}$/;

/** A blob upload in progress. */
interface Upload {
  readonly path: string;
  readonly hash: Hash;
  size: number;
}

/** The maximum number of concurrent uploads. An engine uses five per push. */
const UPLOADS_MAX = 200;
/** The folder of the shared stores' blobs that pushed images use. They don't count toward the quota. */
const BORROWED = 'borrowed';

export class StoreFull extends Error {}

export class Store {
  private readonly folder: string;
  private readonly below: readonly string[];
  private readonly maxBytes: number;
  private readonly uploads = new Map<string, Upload>();
  private used: number;

  /** `below` lists the read-only fallback stores, in lookup order. */
  constructor(folder: string, below: readonly string[], maxBytes: number) {
    this.folder = folder;
    this.below = below;
    this.maxBytes = maxBytes;
    rmSync(join(folder, 'uploads'), { recursive: true, force: true });
    for (const part of ['blobs', 'uploads', 'repositories']) {
      mkdirSync(join(folder, part), { recursive: true });
    }
    const blobs = join(folder, 'blobs');
    this.used = readdirSync(blobs).reduce((sum, name) => sum + statSync(join(blobs, name)).size, 0);
    // Earlier releases didn't keep what they borrowed.
    const paths = readdirSync(join(folder, 'repositories'), { recursive: true, encoding: 'utf8' });
    for (const path of paths) {
      if (basename(dirname(path)) === '_blobs') this.borrow(`sha256:${basename(path)}`);
    }
  }

  /** The size of a repository's blob; undefined if it has no blob with that digest. */
  sizeOf(repository: string, digest: string): number | undefined {
    if (this.find(this.markOf(repository, digest)) === undefined) return undefined;
    const path = this.find(blobPath(digest));
    return path === undefined ? undefined : statSync(path).size;
  }

  read(digest: string): Readable {
    return createReadStream(this.find(blobPath(digest))!);
  }

  text(digest: string): string {
    return readFileSync(this.find(blobPath(digest))!, 'utf8');
  }

  /** The digest that a tag points to. */
  resolve(repository: string, tag: string): string | undefined {
    const path = this.find(join('repositories', repository, '_tags', tag));
    return path === undefined ? undefined : readFileSync(path, 'utf8');
  }

  /** Whether the cluster itself has pushed this tag. */
  isPushed(repository: string, tag: string): boolean {
    return existsSync(join(this.folder, 'repositories', repository, '_tags', tag));
  }

  tagsOf(repository: string): string[] {
    return this.list(join('repositories', repository, '_tags')).filter((name) => TAG.test(name));
  }

  /** Every repository that has been pushed to. */
  repositories(at = ''): string[] {
    return this.list(join('repositories', at)).flatMap((name) => {
      if (name === '_tags') return [at];
      return name.startsWith('_') ? [] : this.repositories(at === '' ? name : `${at}/${name}`);
    });
  }

  begin(): string {
    if (this.uploads.size >= UPLOADS_MAX) throw new StoreFull();
    const id = randomUUID();
    const path = join(this.folder, 'uploads', id);
    writeFileSync(path, '');
    this.uploads.set(id, { path, hash: createHash('sha256'), size: 0 });
    return id;
  }

  /** The bytes received so far for an upload; undefined if there is no such upload. */
  cameOf(id: string): number | undefined {
    return this.uploads.get(id)?.size;
  }

  append(id: string, bytes: Uint8Array): void {
    const upload = this.uploads.get(id)!;
    if (this.used + bytes.length > this.maxBytes) throw new StoreFull();
    appendFileSync(upload.path, bytes);
    upload.hash.update(bytes);
    upload.size += bytes.length;
    this.used += bytes.length;
  }

  /** Completes an upload. Returns false if its contents don't match the digest. */
  finish(id: string, repository: string, digest: string): boolean {
    const { path, hash, size } = this.uploads.get(id)!;
    this.uploads.delete(id);
    const isRight = `sha256:${hash.digest('hex')}` === digest;
    if (!isRight || this.find(blobPath(digest)) !== undefined) {
      rmSync(path);
      this.used -= size;
    } else renameSync(path, join(this.folder, blobPath(digest)));
    if (isRight) this.mark(repository, digest);
    return isRight;
  }

  drop(id: string): void {
    const { path, size } = this.uploads.get(id)!;
    this.uploads.delete(id);
    this.used -= size;
    rmSync(path, { force: true });
  }

  /** Links an existing blob to a repository. */
  mark(repository: string, digest: string): void {
    this.write(this.markOf(repository, digest), '');
    this.borrow(digest);
  }

  /** Keeps a blob that only a shared store has, because an upgrade deletes that store. */
  private borrow(digest: string): void {
    const source = this.find(blobPath(digest));
    const kept = join(this.folder, BORROWED, blobPath(digest));
    if (!source || source === kept || source === join(this.folder, blobPath(digest))) return;
    if (this.link(source, digest)) return;
    copyFileSync(source, `${kept}.new`);
    renameSync(`${kept}.new`, kept);
  }

  /** Keeps a file as a blob, outside the quota. Returns false if the file is on another filesystem. */
  link(source: string, digest: string): boolean {
    const kept = join(this.folder, BORROWED, blobPath(digest));
    mkdirSync(dirname(kept), { recursive: true });
    try {
      linkSync(source, kept);
      return true;
    } catch {
      return existsSync(kept);
    }
  }

  /** Stores a manifest and returns its digest. */
  putManifest(repository: string, tag: string | undefined, bytes: Uint8Array): string {
    const id = this.begin();
    this.append(id, bytes);
    const digest = `sha256:${createHash('sha256').update(bytes).digest('hex')}`;
    this.finish(id, repository, digest);
    if (tag !== undefined) this.write(join('repositories', repository, '_tags', tag), digest);
    return digest;
  }

  private markOf(repository: string, digest: string): string {
    return join('repositories', repository, '_blobs', digest.slice('sha256:'.length));
  }

  private write(path: string, text: string): void {
    replaceFileSync(join(this.folder, path), text);
  }

  private get folders(): string[] {
    return [this.folder, join(this.folder, BORROWED), ...this.below];
  }

  private find(path: string): string | undefined {
    return this.folders.map((folder) => join(folder, path)).find((each) => existsSync(each));
  }

  private list(path: string): string[] {
    const found = this.folders
      .map((folder) => join(folder, path))
      .filter((each) => existsSync(each));
    return [...new Set(found.flatMap((folder) => readdirSync(folder)))].sort();
  }
}

function blobPath(digest: string): string {
  return join('blobs', digest.slice('sha256:'.length));
}
