/**
 * Docker Hub's public images, downloaded once for all clusters. Simultaneous requests share one download, which
 * the first cluster's budget pays for. Tags are checked with HEAD, which Docker Hub doesn't count as a pull.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { PRIVATE, replaceFileSync } from '../../host/node/write-file';
import { logFault } from '../faults';
import { RegistryRefusal, isAbsence, unknownManifest } from '../hub/refusal';
import type { Manifest, RemoteBlob } from '../hub/remote';
import { DIGEST } from '../hub/store';
import { OverBudget, type Budget } from './budget';
import { Cache } from './cache';
import { Download, cachedBlob, refusalFor } from './download';
import { readManifest } from './manifests';
import { Recent } from './recent';
import { TEXT_MAX_BYTES, badGateway, bodyOf, parseJson, type Upstream } from './upstream';

/** The time for which a tag isn't checked again. */
const FRESH_MS = 5 * 60_000;
/** The time for which a failure is repeated without asking. It covers an engine's first retries. */
const FAILURE_MS = 30_000;
const SAVED_TAGS = z.array(z.tuple([z.string(), z.string().regex(DIGEST)]));
const TAG_LIST = z.object({ tags: z.array(z.string()) });

export class PullThrough {
  readonly cache: Cache;
  /** Why the latest request to upstream failed; '' if it didn't. */
  problem = '';
  readonly counts = { hits: 0, downloads: 0, staleTags: 0 };
  private readonly tagsPath: string;
  /** The digest of each `repository:tag` when it was last checked. */
  private readonly tags: Map<string, string>;
  private readonly fresh = new Recent<true>(FRESH_MS);
  private readonly failures = new Recent<RegistryRefusal>(FAILURE_MS);
  private readonly checks = new Map<string, Promise<void>>();
  private readonly downloads = new Map<string, Promise<Download>>();

  constructor(
    folder: string,
    limitBytes: number,
    private readonly upstream: Upstream,
  ) {
    this.cache = new Cache(folder, limitBytes);
    this.tagsPath = join(folder, 'tags.json');
    const isSaved = existsSync(this.tagsPath);
    this.tags = new Map(isSaved ? parseJson(SAVED_TAGS, readFileSync(this.tagsPath)) : []);
  }

  async manifest(repository: string, what: string, budget: Budget): Promise<Manifest> {
    if (DIGEST.test(what)) return this.manifestOf(repository, what, budget);
    const name = `${repository}:${what}`;
    const known = () => this.cachedManifest(this.tags.get(name) ?? '');
    const current = this.fresh.get(name) && known();
    if (current) return current;
    try {
      await share(this.checks, name, () => this.check(repository, what, budget));
    } catch (error) {
      if (isAbsence(error) || !known()) throw error;
      this.counts.staleTags++;
    }
    return this.manifestOf(repository, this.tags.get(name) ?? '', budget);
  }

  async blob(repository: string, digest: string, budget: Budget): Promise<RemoteBlob> {
    const cached = cachedBlob(this.cache, digest);
    if (cached || this.downloads.has(digest)) this.counts.hits++;
    return cached ?? this.download(repository, 'blobs', digest, budget);
  }

  tagsOf(repository: string, budget: Budget): Promise<readonly string[]> {
    return this.attempt(`${repository}/tags`, budget, async () => {
      const response = await this.upstream.ask('GET', repository, 'tags/list');
      return parseJson(TAG_LIST, await bodyOf(response))?.tags ?? [];
    });
  }

  /** Brings a tag up to date. It moves only once its manifests are cached, so a failure leaves it usable. */
  private async check(repository: string, tag: string, budget: Budget): Promise<void> {
    const name = `${repository}:${tag}`;
    const digest = await this.attempt(name, budget, () =>
      digestOfTag(this.upstream, repository, tag),
    ).catch((error: unknown) => {
      if (isAbsence(error) && this.tags.delete(name)) this.saveTags();
      throw error;
    });
    const { bytes } = await this.manifestOf(repository, digest, budget);
    const native = readManifest(bytes)?.native;
    if (native) await this.manifestOf(repository, native, budget);
    this.fresh.set(name, true);
    if (this.tags.get(name) === digest) return;
    this.tags.set(name, digest);
    this.saveTags();
  }

  private saveTags(): void {
    for (const [name, digest] of this.tags) if (!this.cache.has(digest)) this.tags.delete(name);
    try {
      replaceFileSync(this.tagsPath, JSON.stringify([...this.tags]), PRIVATE);
    } catch (error) {
      logFault('image cache', error);
    }
  }

  private async manifestOf(repository: string, digest: string, budget: Budget): Promise<Manifest> {
    if (this.cache.use(digest) === undefined)
      await (
        await this.download(repository, 'manifests', digest, budget)
      ).done;
    const found = this.cachedManifest(digest);
    if (!found) throw unknownManifest(digest);
    return found;
  }

  private cachedManifest(digest: string): (Manifest & { isImage: boolean }) | undefined {
    if ((this.cache.use(digest) ?? Infinity) > TEXT_MAX_BYTES) return undefined;
    const bytes = readFileSync(this.cache.pathOf(digest));
    const read = readManifest(bytes);
    return read && { ...read, digest, bytes };
  }

  /** Resolves once a blob's data flows, or a manifest is paid for. Others can join until it ends. */
  private download(
    repository: string,
    kind: 'blobs' | 'manifests',
    digest: string,
    budget: Budget,
  ) {
    const path = `${kind}/${digest}`;
    const start = (flowing?: (download: Download) => void) =>
      this.attempt(`${repository}/${path}`, budget, async () => {
        const response = await this.upstream.ask('GET', repository, path);
        try {
          const download = new Download(digest, response, this.cache, budget);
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
        ? this.asPull(digest, budget, start)
        : new Promise<Download>((resolve, reject) => void start(resolve).catch(reject));
    return share(this.downloads, digest, begin, ({ done }) => done);
  }

  /** Pays for a manifest. Its kind is known only afterward, so both kinds are taken first. */
  private async asPull(digest: string, { images, indexes }: Budget, work: () => Promise<Download>) {
    const taken = [];
    try {
      for (const allowance of [images, indexes]) {
        allowance.take();
        taken.push(allowance);
      }
      return await work();
    } finally {
      const got = this.cachedManifest(digest);
      const spent = got && (got.isImage ? images : indexes);
      for (const allowance of taken) if (allowance !== spent) allowance.giveBack();
    }
  }

  /** Runs a request to upstream, unless the same one has just failed. */
  private async attempt<T>(key: string, budget: Budget, work: () => Promise<T>): Promise<T> {
    const failure = this.failures.get(key);
    if (failure) throw failure;
    budget.lookups.take();
    try {
      const result = await budget.during(work);
      this.problem = '';
      return result;
    } catch (error) {
      if (error instanceof OverBudget) throw error;
      const refusal = refusalFor(error);
      this.failures.set(key, refusal);
      this.problem = isAbsence(refusal) ? '' : refusal.message;
      throw refusal;
    }
  }
}

export async function digestOfTag(upstream: Upstream, repository: string, tag: string) {
  const response = await upstream.ask('HEAD', repository, `manifests/${tag}`);
  const digest = String(response.destroy().headers['docker-content-digest']);
  if (!DIGEST.test(digest)) throw badGateway(`Docker Hub sent no digest for ${repository}:${tag}`);
  return digest;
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
