/**
 * Docker Hub's public images, downloaded once for all clusters. Simultaneous requests share one download, which
 * the first cluster's budget pays for. Tags are checked with HEAD, which Docker Hub doesn't count as a pull.
 * A cached image stays usable whatever upstream does, until upstream answers 404 for its tag.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { PRIVATE, replaceFileSync } from '../../host/node/write-file.ts';
import { logFault, messageOf } from '../faults.ts';
import { RegistryRefusal, unknownManifest } from '../hub/refusal.ts';
import type { Manifest, RemoteBlob } from '../hub/remote.ts';
import { DIGEST } from '../hub/store.ts';
import { OverBudget, type Budget } from './budget.ts';
import { Cache } from './cache.ts';
import { Download, cachedBlob, refusalFor } from './download.ts';
import { ARCHITECTURE, digestOf, readManifest } from './manifests.ts';
import { Recent } from './recent.ts';
import { resumed } from './resume.ts';
import {
  TEST_IMAGE,
  TEXT_MAX_BYTES,
  badGateway,
  bodyOf,
  parseJson,
  type Upstream,
} from './upstream.ts';
import { within } from './within.ts';

/** The time for which a tag isn't checked again. */
const FRESH_MS = 5 * 60_000;
/** The time for which a failure is repeated without asking. It covers an engine's first retries. */
const FAILURE_MS = 30_000;
/** The step of the pauses before a download is resumed, as a part of the wait for an answer: one second. */
const PAUSE_PART = 1 / 15;
const SAVED_TAGS = z.array(z.tuple([z.string(), z.string().regex(DIGEST)]));
const TAG_LIST = z.object({ tags: z.array(z.string()) });

type Kind = 'blobs' | 'manifests';
type CachedManifest = Manifest & NonNullable<ReturnType<typeof readManifest>>;

/** A repository, and the budget that pays for what is downloaded from it. */
interface Source {
  readonly repository: string;
  readonly budget: Budget;
  /** An index has said that the manifest is an attestation, so it needs no room among the budget's images. */
  readonly isAttestation?: boolean;
}

const hasStatus = (error: unknown, status: number) =>
  error instanceof RegistryRefusal && error.status === status;

export class PullThrough {
  private readonly upstream: Upstream;
  readonly cache: Cache;
  /** Why the latest request to upstream failed; '' if it didn't. */
  problem = '';
  readonly counts = { hits: 0, downloads: 0, staleTags: 0 };
  private readonly tagsPath: string;
  /** The digest of each `repository:tag` when it was last checked. */
  private readonly tags: Map<string, string>;
  private readonly fresh = new Recent<true>(FRESH_MS);
  private readonly failures = new Recent<RegistryRefusal>(FAILURE_MS);
  private readonly checks = new Map<string, Promise<string>>();
  private readonly downloads = new Map<string, Promise<Download>>();

  constructor(folder: string, limitBytes: number, upstream: Upstream) {
    this.upstream = upstream;
    this.cache = new Cache(folder, limitBytes);
    this.tagsPath = join(folder, 'tags.json');
    const isSaved = existsSync(this.tagsPath);
    this.tags = new Map(isSaved ? parseJson(SAVED_TAGS, readFileSync(this.tagsPath)) : []);
  }

  async manifest(repository: string, what: string, budget: Budget): Promise<Manifest> {
    const source = { repository, budget };
    const digest = DIGEST.test(what) ? what : await this.resolve(source, what);
    const found = await this.manifestOf(source, digest);
    // A build or an older engine doesn't ask for these, but a later pull by Docker 29 fails without them.
    this.fillAttestations(source, found).catch(() => undefined);
    return found;
  }

  async blob(repository: string, digest: string, budget: Budget): Promise<RemoteBlob> {
    const cached = cachedBlob(this.cache, digest);
    if (cached || this.downloads.has(digest)) this.counts.hits++;
    return cached ?? this.download({ repository, budget }, 'blobs', digest);
  }

  tagsOf(repository: string, budget: Budget): Promise<readonly string[]> {
    return this.attempt({ repository, budget }, 'tags/list', async () => {
      const response = await this.upstream.ask('GET', repository, 'tags/list');
      return parseJson(TAG_LIST, await bodyOf(response))?.tags ?? [];
    });
  }

  /** Downloads everything that an engine on this host's platform asks for when it pulls the image. */
  async pull(repository: string, what: string, budget: Budget): Promise<void> {
    const source = { repository, budget };
    const digest = DIGEST.test(what) ? what : await this.check(source, what);
    const top = await this.manifestOf(source, digest);
    if (top.isIndex && top.native.length === 0)
      throw new Error(`it has no image for linux/${ARCHITECTURE}`);
    await this.fill(source, top);
  }

  /** Whether the cache has the image's manifests, configuration and layers. */
  holds(repository: string, what: string): boolean {
    const variants = this.variantsHeld(repository, what);
    return variants.length > 0 && !variants.includes(false);
  }

  /** The same for each variant of this host's platform, such as amd64 and amd64/v2. An engine pulls only one. */
  private variantsHeld(repository: string, what: string): boolean[] {
    const top = this.cachedManifest(this.tags.get(`${repository}:${what}`) ?? what);
    const isWhole = (image: CachedManifest | undefined) =>
      image?.blobs.every((digest) => this.cache.has(digest)) ?? false;
    if (!top?.isIndex) return [isWhole(top)];
    return top.native.map((each) => isWhole(this.cachedManifest(each)));
  }

  /** A tag's digest. A known tag keeps its old one if the check fails, or if the engine would give up first. */
  private async resolve(source: Source, tag: string): Promise<string> {
    const name = `${source.repository}:${tag}`;
    const known = () => this.cachedManifest(this.tags.get(name) ?? '')?.digest;
    const before = known();
    if (before && this.fresh.get(name)) return before;
    if (!before) return this.check(source, tag);
    try {
      const digest = await within(this.upstream.patienceMs / 2, this.check(source, tag));
      if (digest) return digest;
      // The check goes on. Later pulls needn't wait for it too.
      this.fresh.set(name, true);
    } catch (error) {
      if (!known()) throw error;
      if (!(error instanceof OverBudget)) this.problem = messageOf(error);
    }
    this.counts.staleTags++;
    return this.tags.get(name) ?? before;
  }

  /** Brings a tag up to date. It moves only once the new image is cached as far as the old one is. */
  private check(source: Source, tag: string): Promise<string> {
    const { repository } = source;
    const name = `${repository}:${tag}`;
    return share(this.checks, name, async () => {
      const digest = await this.attempt(source, `manifests/${tag}`, () =>
        digestOfTag(this.upstream, repository, tag),
      ).catch((error: unknown) => {
        if (hasStatus(error, 404) && this.tags.delete(name)) this.saveTags();
        throw error;
      });
      const top = await this.manifestOf(source, digest);
      for (const native of top.native) await this.manifestOf(source, native);
      if (this.tags.get(name) !== digest) {
        if (this.variantsHeld(repository, tag).includes(true)) await this.fill(source, top);
        this.tags.set(name, digest);
        this.saveTags();
      }
      this.fresh.set(name, true);
      return digest;
    });
  }

  private async fill(source: Source, top: CachedManifest): Promise<void> {
    for (const digest of top.isIndex ? top.native : [top.digest])
      await this.fillImage(source, digest);
    await this.fillAttestations(source, top);
  }

  private async fillAttestations(source: Source, { attestations }: CachedManifest): Promise<void> {
    for (const digest of attestations)
      await this.fillImage({ ...source, isAttestation: true }, digest);
  }

  private async fillImage(source: Source, digest: string): Promise<void> {
    const { blobs } = await this.manifestOf(source, digest);
    // Note the use of the cached layers first, so that the others don't evict them.
    const missing = blobs.filter((blob) => this.cache.use(blob) === undefined);
    for (const blob of missing) await this.store(source, 'blobs', blob);
  }

  private saveTags(): void {
    for (const [name, digest] of this.tags) if (!this.cache.has(digest)) this.tags.delete(name);
    try {
      replaceFileSync(this.tagsPath, JSON.stringify([...this.tags]), PRIVATE);
    } catch (error) {
      logFault('image cache', error);
    }
  }

  private async store(source: Source, kind: Kind, digest: string): Promise<void> {
    if (this.cache.use(digest) !== undefined) return;
    const download = await this.download(source, kind, digest);
    await download.done;
  }

  private async manifestOf(source: Source, digest: string): Promise<CachedManifest> {
    await this.store(source, 'manifests', digest);
    const found = this.cachedManifest(digest);
    if (!found) throw unknownManifest(digest);
    return found;
  }

  private cachedManifest(digest: string): CachedManifest | undefined {
    if ((this.cache.use(digest) ?? Infinity) > TEXT_MAX_BYTES) return undefined;
    const bytes = readFileSync(this.cache.pathOf(digest));
    const read = readManifest(bytes);
    return read && { ...read, digest, bytes };
  }

  /** Resolves once a blob's data flows, or a manifest is paid for. Others can join until it ends. */
  private download(source: Source, kind: Kind, digest: string) {
    const { repository, budget } = source;
    const { upstream } = this;
    const path = `${kind}/${digest}`;
    const reopen = (position: number) => {
      budget.lookups.take();
      return upstream.ask('GET', repository, path, position);
    };
    const start = (flowing?: (download: Download) => void) =>
      this.attempt(source, path, async () => {
        const response = await upstream.ask('GET', repository, path);
        try {
          const length = response.headers['content-length'];
          const size = length === undefined ? undefined : Number(length);
          const bytes = resumed(response, reopen, upstream.patienceMs * PAUSE_PART);
          const download = new Download(digest, size, bytes, this.cache, budget);
          this.counts.downloads++;
          flowing?.(download);
          await download.done;
          return download;
        } finally {
          response.destroy();
        }
      });
    const begin = () =>
      kind === 'manifests'
        ? this.asPull(source, digest, start)
        : new Promise<Download>((resolve, reject) => void start(resolve).catch(reject));
    return share(this.downloads, digest, begin, ({ done }) => done);
  }

  /** Pays for a manifest. Its kind is known only afterward, so both kinds are taken first. */
  private async asPull(source: Source, digest: string, work: () => Promise<Download>) {
    const { images, indexes } = source.budget;
    const taken = [];
    try {
      for (const allowance of source.isAttestation ? [indexes] : [images, indexes]) {
        allowance.take();
        taken.push(allowance);
      }
      return await work();
    } finally {
      const got = this.cachedManifest(digest);
      const spent = got && (got.isImage && !source.isAttestation ? images : indexes);
      for (const allowance of taken) if (allowance !== spent) allowance.giveBack();
    }
  }

  /** Runs a request to upstream, unless the same one has just failed. */
  private async attempt<T>(source: Source, path: string, work: () => Promise<T>): Promise<T> {
    const { repository, budget } = source;
    const key = `${repository}/${path}`;
    const failure = this.failures.get(key);
    if (failure) throw failure;
    budget.lookups.take();
    try {
      const result = await budget.during(work);
      this.problem = '';
      return result;
    } catch (error) {
      if (error instanceof OverBudget) throw error;
      const refusal = await this.judge(repository, refusalFor(error));
      this.failures.set(key, refusal);
      // A 401 for an unknown repository shows neither that upstream works, nor that it doesn't.
      if (refusal.status !== 401) this.problem = refusal.status === 404 ? '' : refusal.message;
      throw refusal;
    }
  }

  /** Docker Hub answers 401 for a repository that is private or doesn't exist, but also during outages. */
  private async judge(repository: string, refusal: RegistryRefusal): Promise<RegistryRefusal> {
    if (refusal.status !== 401) return refusal;
    if ([...this.tags.keys()].some((name) => name.startsWith(`${repository}:`)))
      return badGateway(`Docker Hub answers 401 for ${repository}, which was public before`);
    const isOutage = await this.refusesPublicImages();
    return isOutage ? badGateway('Docker Hub answers 401 even for public images') : refusal;
  }

  /** Asks for a known tag and for the test image, which a mirror needn't offer. Neither counts as a pull. */
  private async refusesPublicImages(): Promise<boolean> {
    const known = [...this.tags.keys()].slice(-1);
    if (known.length === 0 && this.upstream.mirror !== '') return false;
    for (const name of [...known, `${TEST_IMAGE}:latest`]) {
      const [repository = '', tag] = name.split(':');
      try {
        (await this.upstream.ask('HEAD', repository, `manifests/${tag}`)).destroy();
        return false;
      } catch (error) {
        if (!hasStatus(error, 401)) return false;
      }
    }
    return true;
  }
}

export async function digestOfTag(upstream: Upstream, repository: string, tag: string) {
  const path = `manifests/${tag}`;
  const response = await upstream.ask('HEAD', repository, path);
  const digest = String(response.destroy().headers['docker-content-digest']);
  if (DIGEST.test(digest)) return digest;
  // Older registries send no digest. containerd then hashes the manifest too.
  const bytes = await bodyOf(await upstream.ask('GET', repository, path));
  if (!readManifest(bytes))
    throw badGateway(`Docker Hub sent no manifest for ${repository}:${tag}`);
  return digestOf(bytes);
}

/** Joins the work that is in progress for `key`, or starts it. It can be joined until `lasts` settles. */
async function share<T>(
  running: Map<string, Promise<T>>,
  key: string,
  start: () => Promise<T>,
  lasts?: (result: T) => Promise<void>,
): Promise<T> {
  for (let other = running.get(key); other; other = running.get(key)) {
    try {
      return await other;
    } catch (error) {
      // Another cluster's empty budget is no reason to fail.
      if (!(error instanceof OverBudget)) throw error;
    }
  }
  const own = start();
  const end = () => void running.delete(key);
  running.set(key, own);
  void own.then((result) => (lasts ? lasts(result).then(end, end) : end()), end);
  return own;
}
