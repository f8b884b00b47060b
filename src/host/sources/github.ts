/**
 * Downloads of public repositories from GitHub. Browsers can't read its archives or its Git endpoint, so the REST
 * API lists the files, and each comes from the host for raw files.
 *
 * Without a login, the API allows 60 requests an hour per IP address. A class shares one address, so a clone
 * makes one API request unless its listing is truncated. A retry downloads only what is still missing.
 */
import { sha1 } from '@noble/hashes/legacy.js';
import { isBranchName, listedFile, listingProblem, writeSnapshot } from '../../api/index.ts';
import type { ListedFile, SourceAnswer, SourceJob } from '../../api/index.ts';
import {
  concatBytes,
  decodeGoJson,
  decodeUtf8,
  encodeUtf8,
  recordOf,
  toHex,
} from '../../lib/base/index.ts';
import { follow } from './outside.ts';
import {
  FOLDER_MODE,
  filesBelow,
  noSource,
  omissionOf,
  prefixOf,
  selectFiles,
} from './snapshots.ts';

export const GITHUB = { api: 'https://api.github.com', raw: 'https://raw.githubusercontent.com' };

const LISTINGS_MAX = 20;
/** GitHub truncates a listing at 7 MB. This leaves room for indentation. */
const LISTING_BYTES_MAX = 40e6;
const PARALLEL = 6;
const INVALID = 'GitHub returned an invalid file list';

interface Entry extends ListedFile {
  readonly sha: string;
}

export interface Watcher {
  readonly signal: AbortSignal;
  progress(done: number, total: number): void;
}

/** The OWNER/NAME that GitHub may be asked for, if any. */
export function gitHubName({ source, name, ref = 'HEAD' }: SourceJob): string | undefined {
  if (source !== 'repository' || !isBranchName(ref)) return undefined;
  return /^github\.com\/([\w-]+\/(?!\.+$)[\w.-]+)$/i.exec(name)?.[1];
}

/** A failure with a message for the user. */
class DownloadRefusal extends Error {}

const escapePath = (path: string) => path.split('/').map(encodeURIComponent).join('/');
const blobId = (data: Uint8Array) =>
  toHex(sha1(concatBytes([encodeUtf8(`blob ${data.length}\0`), data])));

export class GitHub {
  private readonly origins: typeof GITHUB;
  /** By URL. Undefined means "not found". */
  private readonly listings = new Map<string, Uint8Array | undefined>();
  private readonly blobs = new Map<string, Uint8Array>();
  /** GitHub may ban a client that keeps sending requests while it is rate limited. */
  private quietUntil = 0;
  private isWaitKnown = false;

  constructor(origins: typeof GITHUB) {
    this.origins = origins;
  }

  /** The caller must have the user's permission, and the job must have a `gitHubName`. */
  async download(job: SourceJob, watcher: Watcher): Promise<SourceAnswer> {
    try {
      return { isKept: true, snapshot: await this.snapshot(job, watcher) };
    } catch (error) {
      if (!(error instanceof DownloadRefusal)) throw error;
      return noSource(job, error.message);
    }
  }

  private async snapshot(job: SourceJob, watcher: Watcher): Promise<Uint8Array> {
    const { signal } = watcher;
    const prefix = prefixOf(job);
    const { files, omitted } = selectFiles(filesBelow(await this.list(job, signal), prefix));
    const problem = files.length === 0 ? 'it has no files' : listingProblem(files);
    if (problem !== undefined) throw new DownloadRefusal(problem);
    const read = (ref: string, { path, size }: Entry) => {
      const place = escapePath(`${gitHubName(job)}/${ref}/${prefix}${path}`);
      return this.get(`${this.origins.raw}/${place}`, size, signal);
    };
    const waiting = files.filter(({ sha }) => !this.blobs.has(sha));
    let done = files.length - waiting.length;
    const work = async () => {
      for (let file = waiting.pop(); file; file = waiting.pop()) {
        const data = await read(job.ref ?? 'HEAD', file);
        if (data?.length !== file.size || blobId(data) !== file.sha) {
          this.listings.clear();
          throw new DownloadRefusal('it changed during the download. Try again in a few minutes');
        }
        this.blobs.set(file.sha, data);
        watcher.progress(++done, files.length);
      }
    };
    watcher.progress(done, files.length);
    await Promise.all(Array.from({ length: PARALLEL }, work)).finally(() => waiting.splice(0));
    // Asking the API for the default branch's name would double the cost of a clone.
    const branch = job.ref ?? ((await read('main', files[0]!)) ? 'main' : 'master');
    const filled = files.map((file) => ({ ...file, data: this.blobs.get(file.sha)! }));
    return writeSnapshot({ branch, omitted, files: filled });
  }

  /** Lists a tree in one request. If that is truncated, lists its top level, and then each subtree. */
  private async list(job: SourceJob, signal: AbortSignal): Promise<Entry[]> {
    const wanted = prefixOf(job);
    const tooLarge = new DownloadRefusal('it has too many files to list');
    let count = 0;
    const request = async (sha: string, query: string) => {
      if (++count > LISTINGS_MAX) throw tooLarge;
      const url = `${this.origins.api}/repos/${gitHubName(job)}/git/trees/${encodeURIComponent(sha)}${query}`;
      if (!this.listings.has(url))
        this.listings.set(url, await this.get(url, LISTING_BYTES_MAX, signal));
      const body = this.listings.get(url);
      if (!body)
        throw new DownloadRefusal(
          `GitHub has no such public repository${job.ref ? ' or branch' : ''}`,
        );
      const listing = readListing(body);
      if (listing) return listing;
      this.listings.delete(url);
      throw new DownloadRefusal(INVALID);
    };
    const found: Entry[] = [];
    const open = [{ sha: job.ref ?? 'HEAD', prefix: '' }];
    for (const { sha, prefix } of open) {
      const whole = await request(sha, '?recursive=1');
      const { entries, isTruncated } = whole.isTruncated ? await request(sha, '') : whole;
      if (isTruncated) throw tooLarge;
      for (const entry of entries) {
        const path = prefix + entry.path;
        found.push({ ...entry, path });
        const isWanted = path.startsWith(wanted) || wanted.startsWith(`${path}/`);
        if (whole.isTruncated && entry.mode === FOLDER_MODE && isWanted && !omissionOf(entry))
          open.push({ sha: entry.sha, prefix: `${path}/` });
      }
      if (open.length > LISTINGS_MAX) throw tooLarge;
    }
    return found;
  }

  /** Undefined if the URL isn't found. No custom header is sent, so browsers need no preflight request. */
  private async get(url: string, bytesMax: number, signal: AbortSignal) {
    this.respectLimit();
    const accept = url.startsWith(this.origins.api) ? 'application/vnd.github+json' : '*/*';
    const isGitHub = (origin: string) => Object.values(this.origins).includes(origin);
    const answer = await follow(url, { accept, as: 'bytes', bytesMax, signal }, isGitHub);
    if (signal.aborted) throw new DownloadRefusal('the download was canceled');
    if ('missing' in answer) throw new DownloadRefusal(`GitHub redirects to ${answer.missing}`);
    const { status, data, retryAtMs = 0 } = answer;
    if (status === 200) return data as Uint8Array;
    if (status === 404) return undefined;
    if (status === 409) throw new DownloadRefusal('it has no files');
    // Without a time from GitHub, its documentation asks for a wait of at least a minute.
    if (status === 403 || status === 429) {
      this.isWaitKnown = retryAtMs > Date.now();
      this.quietUntil = Math.max(retryAtMs, Date.now() + 60_000);
    }
    this.respectLimit();
    throw new DownloadRefusal(
      status === 0 ? "GitHub can't be reached" : `GitHub returned HTTP ${status}`,
    );
  }

  private respectLimit(): void {
    const minutes = Math.ceil((this.quietUntil - Date.now()) / 60_000);
    if (minutes <= 0) return;
    const wait = this.isWaitKnown
      ? `Try again in ${minutes} min`
      : 'The wait is unknown, so try again later';
    throw new DownloadRefusal(`GitHub is limiting requests from your network. ${wait}`);
  }
}

function readListing(body: Uint8Array) {
  const { tree, truncated } = recordOf(decodeGoJson(decodeUtf8(body)));
  if (!Array.isArray(tree)) return undefined;
  const entries: Entry[] = [];
  for (const entry of tree) {
    const { sha } = recordOf(entry);
    if (typeof sha !== 'string' || !/^[0-9a-f]{40}$/.test(sha)) return undefined;
    entries.push({ ...listedFile(entry), sha });
  }
  return { entries, isTruncated: truncated === true };
}
