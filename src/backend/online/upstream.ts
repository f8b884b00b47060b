/**
 * An anonymous, read-only client of Docker Hub or its mirror. It gets tokens and follows redirects itself, so
 * that each connection passes the address rule.
 */
import { once } from 'node:events';
import { STATUS_CODES, request, type IncomingMessage } from 'node:http';
import { z } from 'zod';
import type { HubPulls } from '../../host/index.ts';
import { messageOf } from '../faults.ts';
import { OwnRefusal, RegistryRefusal, noAccess } from '../hub/refusal.ts';
import { Refused, type Dialer } from './dialer.ts';
import { ProxyRefusal, endpointOf, secured } from './proxy.ts';

export const DOCKER_HUB = 'https://registry-1.docker.io';
/** The smallest official image. */
export const TEST_IMAGE = 'library/hello-world';
export const TEXT_MAX_BYTES = 4 << 20;
/** The longest wait for an answer, or for more of its body. containerd gives up on the Hub after 30 seconds. */
const PATIENCE_MS = 15_000;
const REDIRECTS_MAX = 5;
const TOKENS_MAX = 500;
const REDIRECTS = [301, 302, 303, 307, 308];
/** Docker Hub's own message advises logging in, which can't help here. */
const LIMIT =
  'You have reached your pull rate limit, which everyone on this server shares. ' +
  'Cached images still work. For others, try again later';
const ACCEPT = [
  'application/vnd.oci.image.index.v1+json',
  'application/vnd.oci.image.manifest.v1+json',
  'application/vnd.docker.distribution.manifest.list.v2+json',
  'application/vnd.docker.distribution.manifest.v2+json',
  '*/*;q=0.1',
].join(', ');

const BEARER = z.string().regex(/^[!-~]+$/);
const TOKEN = z.union([
  z.object({ token: BEARER }).transform(({ token }) => token),
  z.object({ access_token: BEARER }).transform(({ access_token: token }) => token),
]);
const ERRORS = z.object({ errors: z.array(z.object({ code: z.string(), message: z.string() })) });

export function badGateway(why: string, cause?: unknown): RegistryRefusal {
  const refusal = Object.assign(new OwnRefusal(502, 'UNKNOWN', why), { cause });
  if (cause instanceof Refused || cause instanceof ProxyRefusal) refusal.reason = 'refused-host';
  return refusal;
}

const sharedLimit = () => new RegistryRefusal(429, 'TOOMANYREQUESTS', LIMIT);

export async function bodyOf(response: IncomingMessage): Promise<Buffer> {
  const parts: Buffer[] = [];
  let size = 0;
  for await (const part of response as AsyncIterable<Buffer>) {
    size += part.length;
    if (size > TEXT_MAX_BYTES) throw badGateway("Docker Hub's answer is too large");
    parts.push(part);
  }
  return Buffer.concat(parts);
}

/** Undefined unless the bytes are JSON of this shape. */
export function parseJson<T>(shape: z.ZodType<T>, bytes: Buffer): T | undefined {
  try {
    return shape.parse(JSON.parse(bytes.toString()));
  } catch {
    return undefined;
  }
}

/** One request of a chain of redirects. */
interface Hop {
  readonly method: string;
  readonly url: URL;
  readonly signal: AbortSignal;
  readonly token?: string | undefined;
  /** The first byte that is wanted. */
  readonly start?: number;
  /** The operator's mirror has redirected to this URL. */
  readonly isFromMirror?: boolean;
}

export class Upstream {
  private readonly dialer: Dialer;
  readonly mirror: string;
  readonly patienceMs;
  /** Each repository's latest token. It is used until the registry rejects it. */
  private readonly tokens = new Map<string, string>();
  private readonly mirrorOrigin: string;
  private allowance: { readonly pulls: HubPulls; readonly until: number } | undefined;

  /** `mirror` is the URL of `--hub`, or ''. */
  constructor(dialer: Dialer, mirror: string, patienceMs = PATIENCE_MS) {
    this.dialer = dialer;
    this.mirror = mirror;
    this.patienceMs = patienceMs;
    this.mirrorOrigin = mirror && new URL(mirror).origin;
  }

  /** What upstream last said about its pull limit; undefined if it hasn't within the limit's period. */
  get pulls(): HubPulls | undefined {
    return this.allowance && Date.now() < this.allowance.until ? this.allowance.pulls : undefined;
  }

  /** Resolves to an answer with the content, or rejects with the `RegistryRefusal` to pass on. */
  async ask(
    method: 'GET' | 'HEAD',
    repository: string,
    path: string,
    start = 0,
  ): Promise<IncomingMessage> {
    const url = new URL(`${this.mirror || DOCKER_HUB}/v2/${repository}/${path}`);
    const late = new AbortController();
    const timer = setTimeout(() => late.abort(), this.patienceMs);
    const send = () =>
      this.follow({ method, url, start, signal: late.signal, token: this.tokens.get(repository) });
    try {
      let response = await send();
      const challenge = response.headers['www-authenticate'] ?? '';
      if (response.statusCode === 401 && /^Bearer /i.test(challenge)) {
        response.destroy();
        await this.renewToken(repository, challenge, late.signal);
        response = await send();
      }
      this.notePulls(response);
      return response.statusCode === 206 && start > 0 ? response : await accepted(response);
    } catch (error) {
      if (error instanceof RegistryRefusal) throw error;
      const why = late.signal.aborted ? 'no answer in time' : messageOf(error);
      throw badGateway(`the server can't reach Docker Hub: ${why}`, error);
    } finally {
      clearTimeout(timer);
    }
  }

  /** Docker Hub sends these headers with manifests, as in `ratelimit-remaining: 76;w=21600`. */
  private notePulls({ headers, statusCode }: IncomingMessage): void {
    const [, left, seconds] = /^(\d+);w=(\d+)/.exec(String(headers['ratelimit-remaining'])) ?? [];
    const limit = Number.parseInt(String(headers['ratelimit-limit']), 10);
    if (left !== undefined && limit >= 0) {
      const pulls = { left: Number(left), limit, hours: Number(seconds) / 3600 };
      this.allowance = { pulls, until: Date.now() + Number(seconds) * 1000 };
    } else if (statusCode === 429) this.allowance = undefined;
  }

  private async renewToken(repository: string, challenge: string, signal: AbortSignal) {
    const field = (name: string) => new RegExp(`\\b${name}="([^"]*)"`, 'i').exec(challenge)?.[1];
    const url = new URL(field('realm') ?? '');
    const service = field('service');
    if (service) url.searchParams.set('service', service);
    url.searchParams.set('scope', `repository:${repository}:pull`);
    const response = await this.follow({ method: 'GET', url, signal });
    if (response.statusCode !== 200) {
      const { statusCode } = response.destroy();
      // Docker Hub gives everyone a token, so its absence says nothing about the image.
      throw statusCode === 429 ? sharedLimit() : new Error(`${url.host} answered ${statusCode}`);
    }
    const token = parseJson(TOKEN, await bodyOf(response));
    if (token === undefined) throw new Error(`${url.host} sent no token`);
    if (this.tokens.size >= TOKENS_MAX) this.tokens.clear();
    this.tokens.set(repository, token);
  }

  private async follow(first: Hop): Promise<IncomingMessage> {
    let hop = first;
    for (let hops = 0; hops <= REDIRECTS_MAX; hops++) {
      const response = await this.sendTwice(hop);
      const { location } = response.headers;
      if (!REDIRECTS.includes(response.statusCode ?? 0) || !location) return response;
      response.destroy();
      const url = new URL(location, hop.url);
      const token = url.origin === first.url.origin ? first.token : undefined;
      hop = { ...first, url, token, isFromMirror: hop.url.origin === this.mirrorOrigin };
    }
    throw new Error('too many redirects');
  }

  /** A failure is repeated to the whole class for a while, so one reset connection must not count as one. */
  private sendTwice(hop: Hop): Promise<IncomingMessage> {
    return this.send(hop).catch((error: unknown) => {
      if ((error as NodeJS.ErrnoException).code !== 'ECONNRESET') throw error;
      return this.send(hop);
    });
  }

  private async send({ method, url, signal, token, start = 0, isFromMirror = false }: Hop) {
    const { dialer, mirror } = this;
    const isPlain = url.protocol === 'http:' && mirror.startsWith('http:');
    if (url.protocol !== 'https:' && !isPlain) throw new Error(`${url.host} doesn't use HTTPS`);
    signal.throwIfAborted();
    const [host, port] = endpointOf(url);
    const dialing =
      url.origin === this.mirrorOrigin
        ? dialer.dialMirror(host, port)
        : dialer.dial(host, port, { mayBePrivate: isFromMirror });
    const socket = await Promise.race([dialing, once(signal, 'abort').then(() => undefined)]);
    if (!socket) {
      dialing.then((unused) => unused.destroy()).catch(() => undefined);
      throw signal.reason;
    }
    const line = secured(socket, url, dialer.wire.roots);
    const headers = {
      host: url.host,
      accept: ACCEPT,
      'user-agent': 'drydock',
      ...(token && { authorization: `Bearer ${token}` }),
      ...(start > 0 && { range: `bytes=${start}-` }),
    };
    const path = url.pathname + url.search;
    const asking = request({ method, path, headers, signal, createConnection: () => line });
    // Later errors reach whoever reads the body.
    asking.on('error', () => undefined).end();
    const [response] = (await once(asking, 'response')) as [IncomingMessage];
    line.setTimeout(this.patienceMs, () => response.destroy(new Error('no data in time')));
    return response.on('error', () => undefined);
  }
}

/** Turns an error response into a refusal with the registry's own status, code and message. */
async function accepted(response: IncomingMessage): Promise<IncomingMessage> {
  const { statusCode = 0 } = response;
  if (statusCode === 200) return response;
  const said = parseJson(ERRORS, await bodyOf(response))?.errors[0];
  if (statusCode === 401) throw noAccess();
  if (statusCode === 429) throw sharedLimit();
  if (statusCode < 400 || statusCode > 599) throw new Error(`unexpected status ${statusCode}`);
  if (said) throw new RegistryRefusal(statusCode, said.code, said.message);
  if (statusCode === 404) throw new RegistryRefusal(404, 'MANIFEST_UNKNOWN', 'manifest unknown');
  throw new RegistryRefusal(statusCode, 'UNKNOWN', STATUS_CODES[statusCode] ?? 'unknown error');
}
