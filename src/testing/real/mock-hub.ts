/** A mock of Docker Hub on loopback, with a token server and a CDN, and clusters that pull from it. */
import { mkdirSync, readFileSync, readdirSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import { join } from 'node:path';
import { expect, onTestFinished, vi } from 'vitest';
import { Accounts } from '../../backend/hub/accounts.ts';
import { Answers } from '../../backend/hub/answers.ts';
import { Store } from '../../backend/hub/store.ts';
import { ARCHITECTURE, digestOf } from '../../backend/online/manifests.ts';
import { LoopbackNetwork, listen } from './loopback-network.ts';

export const FLAGS = '--online images --hub http://mirror.test';
export const CHALLENGE = { 'WWW-Authenticate': 'Bearer realm="http://auth.test/",service="hub"' };
export const imageOf = (layer: string) =>
  JSON.stringify({ schemaVersion: 2, config: { digest: digestOf(layer) }, layers: [] });
export const indexOf = (layer: string) =>
  JSON.stringify({
    schemaVersion: 2,
    manifests: ['amd64', 'arm64'].map((architecture) => ({
      digest: digestOf(imageOf(layer)),
      platform: { os: 'linux', architecture },
    })),
  });

export const status = (code: number) => (_: string, response: ServerResponse) =>
  response.writeHead(code).end();

export function pass(minutes: number): void {
  vi.setSystemTime(Date.now() + minutes * 60_000);
  onTestFinished(() => void vi.useRealTimers());
}

export class World {
  readonly network = new LoopbackNetwork();
  readonly requests: string[] = [];
  readonly contents = new Map<string, string>();
  readonly tags = new Map<string, string>();
  pullsLeft = 100;
  /** The loopback port of all three servers. */
  port = 0;
  /** Answers in upstream's place. It returns false to leave a request to upstream. */
  fault: (path: string, response: ServerResponse) => unknown = () => false;

  static async open(): Promise<World> {
    const world = new World();
    const server = createServer(({ method, url = '', headers }, response) => {
      const { host, authorization = '' } = headers;
      world.requests.push(`${method} ${host}${url} ${authorization}`.trim());
      if (world.fault(`${host}${url}`, response) === false)
        world.answer(`${host}${url}`, authorization, response);
    });
    const port = await listen(server);
    world.network.names.set('auth.test', ['198.51.100.2']).set('cdn.test', ['198.51.100.3']);
    for (const host of ['mirror.test', '198.51.100.2', '198.51.100.3'])
      world.network.ports.set(`${host}:80`, port);
    world.port = port;
    return world;
  }

  private answer(url: string, authorization: string, response: ServerResponse) {
    if (url.startsWith('auth.test')) return response.end('{"token": "anonymous"}');
    if (url.startsWith('cdn.test')) return this.sendBlob(url.slice(9), response);
    const [, repository = '', kind, what = ''] = /v2\/(.+)\/(\w+)\/(.+)/.exec(url) ?? [];
    if (authorization !== 'Bearer anonymous' || repository.includes('private'))
      return response.writeHead(401, CHALLENGE).end();
    if (kind === 'tags') return response.end('{"tags": ["upstream"]}');
    const digest = this.tags.get(`${repository}:${what}`) ?? what;
    if (!this.contents.has(digest)) return response.writeHead(404).end();
    if (kind === 'blobs')
      return response.writeHead(307, { Location: `http://cdn.test/${digest}` }).end();
    if (response.req.method === 'GET') this.pullsLeft--;
    response.setHeader('RateLimit-Limit', '100;w=21600');
    response.setHeader('RateLimit-Remaining', `${this.pullsLeft};w=21600`);
    return response.setHeader('Docker-Content-Digest', digest).end(this.contents.get(digest));
  }

  /** Sends a blob or the requested range. The connection breaks after `most` bytes. */
  sendBlob(digest: string, response: ServerResponse, most = Infinity): void {
    const text = this.contents.get(digest) ?? '';
    const start = Number(/\d+/.exec(response.req.headers.range ?? '0'));
    const rest = text.slice(start);
    const range = { 'Content-Range': `bytes ${start}-${text.length - 1}/${text.length}` };
    response.writeHead(start ? 206 : 200, { 'Content-Length': rest.length, ...(start && range) });
    if (rest.length <= most) response.end(rest);
    else response.write(rest.slice(0, most), () => response.socket?.end());
  }

  /** Publishes an index like an official image's: two platforms, each with an attestation. */
  publishOfficial(name: string, layer: string, architectures = ['s390x', ARCHITECTURE]): string {
    const put = (content: string | object) => {
      const text = typeof content === 'string' ? content : JSON.stringify(content);
      this.contents.set(digestOf(text), text);
      return { digest: digestOf(text) };
    };
    const putImage = (text: string, mediaType: string) =>
      put({
        schemaVersion: 2,
        config: put({ of: digestOf(text) }),
        layers: [{ ...put(text), mediaType }],
      });
    const manifests = architectures.flatMap((architecture) => {
      const own = architecture === ARCHITECTURE ? layer : `${architecture} ${layer}`;
      const image = putImage(own, 'application/vnd.oci.image.layer.v1.tar+gzip');
      const annotations = {
        'vnd.docker.reference.type': 'attestation-manifest',
        'vnd.docker.reference.digest': image.digest,
      };
      const attestation = putImage(`about ${image.digest}`, 'application/vnd.in-toto+json');
      return [
        { ...image, platform: { os: 'linux', architecture } },
        { ...attestation, platform: { os: 'unknown', architecture: 'unknown' }, annotations },
      ];
    });
    const { digest } = put({ schemaVersion: 2, manifests });
    this.tags.set(name, digest);
    return digest;
  }

  publish(name: string, layer: string): void {
    for (const text of [layer, imageOf(layer), indexOf(layer)])
      this.contents.set(digestOf(text), text);
    this.tags.set(name, digestOf(indexOf(layer)));
  }

  count(part: string): number {
    return this.requests.filter((line) => line.includes(part)).length;
  }

  /** The cached files, after checking that each one matches its name. */
  cached(): string[] {
    const folder = join(this.network.state, 'cache/blobs');
    return readdirSync(folder).map((name) => {
      const text = readFileSync(join(folder, name), 'utf8');
      expect(digestOf(text)).toBe(`sha256:${name}`);
      return text;
    });
  }

  /** Starts a backend. Its built-in images are `names`, of which `loaded` came from `--images`. */
  backend(
    flags = '',
    { names = [] as string[], loaded = [] as string[], patienceMs = 20_000, env = {} } = {},
  ) {
    const { gateway } = this.network.start(`${FLAGS} ${flags}`, env, patienceMs);
    const library = join(this.network.state, 'library');
    for (const name of names) {
      const store = new Store(library, [], Infinity);
      store.putManifest(name, 'latest', Buffer.from(imageOf('built-in')));
    }
    const cluster = async (member: string) => {
      const folder = join(this.network.state, member);
      mkdirSync(folder, { recursive: true });
      const accounts = new Accounts(join(folder, 'accounts.json'), undefined);
      const { images } = gateway.uplink(member, () => false);
      const answers = new Answers(new Store(folder, [library], 1000), accounts, images, loaded);
      const port = await listen(createServer((...exchange) => void answers.answer(...exchange)));
      return { ...engineAt(`http://127.0.0.1:${port}`), pulls: answers.pulls };
    };
    return { gateway, cluster };
  }
}

interface Part {
  readonly digest: string;
  readonly platform?: { readonly architecture: string };
  readonly annotations?: Readonly<Record<string, string>>;
}

interface Parts {
  readonly manifests: readonly Part[];
  readonly config: Part;
  readonly layers: readonly Part[];
}

/** Makes an engine's requests (moby, containerd/image_pull.go). Resolves to the layer, or to the first error. */
async function pullImage(
  read: (path: string) => Promise<string>,
  name: string,
  { attestations }: { readonly attestations: boolean },
): Promise<string> {
  const [, repository, reference] = /^(.+?)[:@](.+)/.exec(name)!;
  const get = async (kind: string, what: string) => {
    const text = await read(`${repository}/${kind}/${what}`);
    if (/^(\d{3} |broke off)/.test(text)) throw new Error(text);
    return text;
  };
  const manifest = async (what: string) => JSON.parse(await get('manifests', what)) as Parts;
  const layersOf = async ({ digest }: Part) => {
    const { config, layers } = await manifest(digest);
    const blobs = await Promise.all([config, ...layers].map((blob) => get('blobs', blob.digest)));
    return blobs.slice(1).join();
  };
  try {
    const { manifests } = await manifest(reference!);
    const image = manifests.find(({ platform }) => platform?.architecture === ARCHITECTURE)!;
    const layer = await layersOf(image);
    for (const part of attestations ? manifests : []) {
      if (part.annotations?.['vnd.docker.reference.digest'] !== image.digest) continue;
      await layersOf(part);
      await get('referrers', part.digest)
        .catch(() => get('manifests', part.digest.replace(':', '-')))
        .catch((error: Error) => (error.message.startsWith('404') ? '' : Promise.reject(error)));
    }
    return layer;
  } catch (error) {
    return (error as Error).message;
  }
}

function engineAt(site: string) {
  const login = { authorization: `Basic ${btoa('alice:secret')}` };
  const client = (actions: string) => {
    const address = `${site}/token?scope=repository:a/b:${actions}`;
    return async (path: string, method = 'GET', body?: string, more = {}) => {
      const answer = await fetch(address, { headers: login });
      const { token } = (await answer.json()) as { token: string };
      const headers = { authorization: `Bearer ${token}`, ...more };
      return fetch(`${site}/v2/${path}`, { method, headers, ...(body && { body }) });
    };
  };
  const pull = client('pull');
  /** The body of an answer, or its status line and error message. */
  const read = async (path: string) => {
    const answer = await pull(path);
    const text = await answer.text().catch(() => 'broke off');
    return answer.ok ? text : `${answer.status} ${answer.statusText} ${text}`;
  };
  return {
    pull,
    push: client('push,pull'),
    read,
    /** Pulls as Docker 29 does with the containerd image store. */
    image: (name: string) => pullImage(read, name, { attestations: true }),
    /** Pulls as a build or the classic image store does. */
    base: (name: string) => pullImage(read, name, { attestations: false }),
    tag: (name: string) => read(`${name}/manifests/latest`),
    layer: (text: string) => read(`library/a/blobs/${digestOf(text)}`).catch(() => 'broke off'),
  };
}
