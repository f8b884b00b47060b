/**
 * An anonymous, read-only client of Docker Hub or its mirror. It gets tokens and follows redirects itself, so
 * that each connection passes the address rule.
 */
import { once } from 'node:events';
import { STATUS_CODES, request, type IncomingMessage } from 'node:http';
import { z } from 'zod';
import { messageOf } from '../faults';
import { OwnRefusal, RegistryRefusal, noAccess, rateLimited } from '../hub/refusal';
import type { Dialer } from './dialer';
import { endpointOf, secured } from './proxy';

export const DOCKER_HUB = 'https://registry-1.docker.io';
export const TEXT_MAX_BYTES = 4 << 20;
/** The longest wait for an answer, or for more of its body. containerd gives up on the Hub after 30 seconds. */
const PATIENCE_MS = 15_000;
const REDIRECTS_MAX = 5;
const TOKENS_MAX = 500;
const REDIRECTS = [301, 302, 303, 307, 308];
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

export const badGateway = (why: string, cause?: unknown): RegistryRefusal =>
  Object.assign(new OwnRefusal(502, 'UNKNOWN', why), { cause });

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

export class Upstream {
  /** Each repository's latest token. It is used until the registry rejects it. */
  private readonly tokens = new Map<string, string>();

  /** `mirror` is the URL of `--hub`, or ''. */
  constructor(
    private readonly dialer: Dialer,
    private readonly mirror: string,
    private readonly patienceMs = PATIENCE_MS,
  ) {}

  /** Resolves to an answer with status 200, or rejects with the `RegistryRefusal` to pass on. */
  async ask(method: 'GET' | 'HEAD', repository: string, path: string): Promise<IncomingMessage> {
    const url = new URL(`/v2/${repository}/${path}`, this.mirror || DOCKER_HUB);
    const late = new AbortController();
    const timer = setTimeout(() => late.abort(), this.patienceMs);
    const send = () => this.follow(method, url, late.signal, this.tokens.get(repository));
    try {
      let response = await send();
      const challenge = response.headers['www-authenticate'] ?? '';
      if (response.statusCode === 401 && /^Bearer /i.test(challenge)) {
        response.destroy();
        await this.renewToken(repository, challenge, late.signal);
        response = await send();
      }
      return await accepted(response);
    } catch (error) {
      if (error instanceof RegistryRefusal) throw error;
      const why = late.signal.aborted ? 'no answer in time' : messageOf(error);
      throw badGateway(`the server can't reach Docker Hub: ${why}`, error);
    } finally {
      clearTimeout(timer);
    }
  }

  private async renewToken(repository: string, challenge: string, signal: AbortSignal) {
    const field = (name: string) => new RegExp(`\\b${name}="([^"]*)"`, 'i').exec(challenge)?.[1];
    const url = new URL(field('realm') ?? '');
    const service = field('service');
    if (service) url.searchParams.set('service', service);
    url.searchParams.set('scope', `repository:${repository}:pull`);
    const response = await accepted(await this.follow('GET', url, signal));
    const token = parseJson(TOKEN, await bodyOf(response));
    if (token === undefined) throw new Error(`${url.host} sent no token`);
    if (this.tokens.size >= TOKENS_MAX) this.tokens.clear();
    this.tokens.set(repository, token);
  }

  private async follow(method: string, first: URL, signal: AbortSignal, token?: string) {
    let url = first;
    for (let hops = 0; hops <= REDIRECTS_MAX; hops++) {
      const response = await this.send(method, url, signal, url.origin === first.origin && token);
      const { location } = response.headers;
      if (!REDIRECTS.includes(response.statusCode ?? 0) || !location) return response;
      response.destroy();
      url = new URL(location, url);
    }
    throw new Error('too many redirects');
  }

  private async send(method: string, url: URL, signal: AbortSignal, token?: string | false) {
    const { dialer, mirror } = this;
    const isPlain = url.protocol === 'http:' && mirror.startsWith('http:');
    if (url.protocol !== 'https:' && !isPlain) throw new Error(`${url.host} doesn't use HTTPS`);
    const [host, port] = endpointOf(url);
    const dialing = url.origin === mirror ? dialer.dialMirror(host, port) : dialer.dial(host, port);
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
  if (statusCode < 400 || statusCode > 599) throw new Error(`unexpected status ${statusCode}`);
  if (said) throw new RegistryRefusal(statusCode, said.code, said.message);
  if (statusCode === 429) throw rateLimited();
  if (statusCode === 404) throw new RegistryRefusal(404, 'MANIFEST_UNKNOWN', 'manifest unknown');
  throw new RegistryRefusal(statusCode, 'UNKNOWN', STATUS_CODES[statusCode] ?? 'unknown error');
}
