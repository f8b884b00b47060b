/**
 * Requests to package registries and GitHub on behalf of nodes. They go only to origins that the user has
 * allowed, and without credentials. A redirect is followed if its target is allowed too.
 */
import type { FetchJob, FetchedFile, Missing } from '../../api/index.ts';
import { concatBytes } from '../../lib/base/index.ts';
import type { Ask } from './questions.ts';

export { packsOfPage } from '../packs/page-packs.ts';
export type { Ask };

/** A registry that sends nothing for this long is unreachable. A slow download may take any time. */
const SILENCE_MS = 60_000;
const REDIRECTS_MAX = 20;
const REDIRECTS = [301, 302, 303, 307, 308];
const NO_ANSWER: FetchedFile = { status: 0, data: '' };

type MayAsk = (origin: string) => boolean | Promise<boolean>;

interface Wanted extends Omit<FetchJob, 'fetch'> {
  /** A longer response is cut off, somewhere past this size. */
  readonly bytesMax?: number;
  readonly signal?: AbortSignal;
}

/**
 * Creates a function that fetches URLs from external package registries. `mayAsk` returns whether the user
 * has allowed requests to an origin.
 */
export const fetchWhere =
  (mayAsk: MayAsk): Ask =>
  async (job) => {
    if (!('fetch' in job)) return undefined;
    for (const address of job.fetch) {
      const refusal = await refusalOf(address, mayAsk);
      if (refusal) return refusal;
    }
    const all = await Promise.all(job.fetch.map((address) => follow(address, job, mayAsk)));
    const fetched = all.filter((each) => 'status' in each);
    return all.find((each) => 'missing' in each) ?? { isKept: true, fetched };
  };

async function refusalOf(address: string, mayAsk: MayAsk): Promise<Missing | undefined> {
  const url = URL.canParse(address) ? new URL(address) : undefined;
  const origin = url && /^https?:$/.test(url.protocol) ? url.origin : undefined;
  if (origin !== undefined && (await mayAsk(origin))) return undefined;
  return { isKept: true, missing: origin ?? address, why: 'permission was not granted' };
}

/** Fetches a URL that is known to be allowed. */
export async function follow(
  first: string,
  job: Wanted,
  mayAsk: MayAsk,
): Promise<FetchedFile | Missing> {
  let url = first;
  for (let count = 0; count <= REDIRECTS_MAX; count++) {
    const answer = await fetchOnce(url, job).catch(() => NO_ANSWER);
    if (typeof answer !== 'string') return url === first ? answer : { ...answer, url };
    url = answer;
    const refusal = await refusalOf(url, mayAsk);
    if (refusal) return { ...refusal, why: `${first} redirects there, and ${refusal.why}` };
  }
  return NO_ANSWER;
}

/** Fetches a URL and returns the response, or the URL that it redirects to. */
async function fetchOnce(url: string, job: Wanted): Promise<FetchedFile | string> {
  const silence = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const heard = () => {
    clearTimeout(timer);
    timer = setTimeout(() => silence.abort(), SILENCE_MS);
  };
  const cancel = () => silence.abort();
  job.signal?.throwIfAborted();
  job.signal?.addEventListener('abort', cancel);
  heard();
  try {
    return await download(url, job, silence.signal, heard);
  } finally {
    job.signal?.removeEventListener('abort', cancel);
    clearTimeout(timer);
  }
}

async function download(
  url: string,
  { accept, as, bytesMax = Infinity }: Wanted,
  signal: AbortSignal,
  heard: () => void,
): Promise<FetchedFile | string> {
  const options = {
    headers: { accept },
    credentials: 'omit',
    referrerPolicy: 'no-referrer',
    signal,
  } as const;
  let response = await fetch(url, { ...options, redirect: 'manual' });
  // A browser reveals a redirect's target only by following it. The body is not read until the target is
  // known to be allowed.
  if (response.type === 'opaqueredirect') response = await fetch(url, options);
  const { status, headers, redirected } = response;
  const location = REDIRECTS.includes(status) ? headers.get('location') : null;
  if (redirected || location !== null) {
    await response.body?.cancel();
    return new URL(location ?? response.url, url).href;
  }
  const contentType = headers.get('content-type') ?? '';
  const isText = as === undefined ? /json|text/.test(contentType) : as === 'text';
  const chunks: Uint8Array[] = [];
  const reader = response.body?.getReader();
  let size = 0;
  for (let next = await reader?.read(); next?.value; next = await reader!.read()) {
    chunks.push(next.value);
    heard();
    size += next.value.length;
    if (size > bytesMax) await reader!.cancel();
  }
  const bytes = concatBytes(chunks);
  const data = isText ? slim(new TextDecoder().decode(bytes)) : bytes;
  const retryAtMs = retryTime(headers);
  return { status, data, contentType, ...(retryAtMs > 0 && { retryAtMs }) };
}

function retryTime(headers: Headers): number {
  const seconds = Number(headers.get('retry-after'));
  if (seconds > 0) return Date.now() + seconds * 1000;
  const isUsedUp = headers.get('x-ratelimit-remaining') === '0';
  return isUsedUp ? Number(headers.get('x-ratelimit-reset')) * 1000 : 0;
}

/** The fields of a package version that npm reads. */
const READ = [
  'dependencies',
  'optionalDependencies',
  'peerDependencies',
  'peerDependenciesMeta',
  'bin',
  'engines',
  'deprecated',
  'license',
  'tarball',
  'integrity',
  'shasum',
];

/**
 * Drops unused metadata, because the run stores every response and npm's registry returns megabytes for a
 * popular package.
 */
function slim(text: string): string {
  if (!text.includes('"dist-tags"')) return text;
  try {
    const { versions, 'dist-tags': tags } = JSON.parse(text) as Record<string, object>;
    return JSON.stringify({ 'dist-tags': tags, versions }, (_key, value: unknown) => {
      const isVersion = typeof value === 'object' && value !== null && 'dist' in value;
      if (!isVersion) return value;
      const all = { ...value, ...(value.dist as object) } as Record<string, unknown>;
      return Object.fromEntries(READ.map((name) => [name, all[name]]));
    });
  } catch {
    return text;
  }
}
