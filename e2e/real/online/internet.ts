/**
 * The servers that stand for the internet, in the second namespace of sandbox.sh: DNS, Debian's docker-registry
 * behind a token server and a CDN, and static hosts. It prints a line when they are ready, and ends with its
 * input.
 */
import { execFileSync, spawn } from 'node:child_process';
import { X509Certificate, randomUUID, sign } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import {
  appendFileSync,
  createReadStream,
  existsSync,
  mkdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { createServer, request, type IncomingMessage, type ServerResponse } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { answerName } from '../../../src/backend/cluster/names.ts';
import { happens } from '../../../tools/real/checks.ts';
import { CERTIFICATE, FAULT, REQUESTS, SERVERS } from './places.ts';

const ADDRESS = '198.51.100.2';
const REGISTRIES = ['registry-1.docker.io', 'registry.test'];
const NAMES = [
  ...REGISTRIES,
  'auth.test',
  'cdn.test',
  'packages.test',
  'git.test',
  'unlisted.test',
];
const KEY = `${SERVERS}/tls.key`;
const CHALLENGE = 'Bearer realm="https://auth.test/",service="hub"';
const LIMIT = { 'ratelimit-limit': '100;w=21600', 'ratelimit-remaining': '76;w=21600' };
const REGISTRY = {
  version: '0.1',
  log: { level: 'error' },
  http: { addr: '127.0.0.1:5000' },
  storage: { filesystem: { rootdirectory: `${SERVERS}/cdn.test` } },
  middleware: { storage: [{ name: 'redirect', options: { baseurl: 'https://cdn.test' } }] },
  auth: {
    token: {
      realm: 'https://auth.test/',
      service: 'hub',
      issuer: 'test',
      rootcertbundle: CERTIFICATE,
    },
  },
};

rmSync(SERVERS, { recursive: true, force: true });
mkdirSync(`${SERVERS}/cdn.test`, { recursive: true });
const identity = `req -x509 -newkey rsa:2048 -nodes -subj /CN=Test -keyout ${KEY} -out ${CERTIFICATE}`;
const alternatives = `subjectAltName=${NAMES.map((name) => `DNS:${name}`).join()}`;
execFileSync('openssl', [...identity.split(' '), '-addext', alternatives], { stdio: 'pipe' });
const tls = { cert: readFileSync(CERTIFICATE), key: readFileSync(KEY) };

/** A token to pull from a repository. Like Docker Hub's, it grants nothing for one that doesn't exist. */
function tokenFor(scope: string): string {
  const [type, name] = scope.split(':');
  const exists = existsSync(`${SERVERS}/cdn.test/docker/registry/v2/repositories/${name}`);
  const access = exists ? [{ type, name, actions: ['pull'] }] : [];
  const now = Math.floor(Date.now() / 1000);
  const x5c = [new X509Certificate(tls.cert).raw.toString('base64')];
  const text = [
    { typ: 'JWT', alg: 'RS256', x5c },
    { iss: 'test', aud: 'hub', nbf: now, exp: now + 300, jti: randomUUID(), access },
  ]
    .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
    .join('.');
  return `${text}.${sign('sha256', Buffer.from(text), tls.key).toString('base64url')}`;
}

function answer(asked: IncomingMessage, response: ServerResponse): unknown {
  const { method, url: path, headers } = asked;
  const { host, pathname, searchParams } = new URL(`https://${headers.host}${path}`);
  const fault = existsSync(FAULT) ? readFileSync(FAULT, 'utf8') : '';
  appendFileSync(REQUESTS, `${method} ${host}${path}${headers.range ? ` ${headers.range}` : ''}\n`);
  if (Number(fault) > 0 && [...REGISTRIES, 'auth.test'].includes(host))
    return response.writeHead(Number(fault), { 'WWW-Authenticate': CHALLENGE }).end();
  if (host === 'auth.test')
    return response.end(JSON.stringify({ token: tokenFor(searchParams.get('scope') ?? '') }));
  if (REGISTRIES.includes(host)) {
    const onward = request({ host: '127.0.0.1', port: 5000, method, path, headers }, (got) =>
      got.pipe(response.writeHead(got.statusCode ?? 502, { ...got.headers, ...LIMIT })),
    );
    return asked.pipe(onward).on('error', () => response.destroy());
  }
  if (pathname === '/moved')
    return response.writeHead(302, { Location: searchParams.get('to')! }).end();
  // A CDN's signed URLs fail if the registry's token comes along.
  if (headers.authorization) return response.writeHead(400).end();
  const file = `${SERVERS}/${host}${pathname}`;
  const stats = statSync(file, { throwIfNoEntry: false });
  if (!stats?.isFile()) return response.writeHead(404).end();
  const { size } = stats;
  const start = Number(/^bytes=(\d+)-/.exec(headers.range ?? '')?.[1] ?? 0);
  const part = start > 0 ? { 'Content-Range': `bytes ${start}-${size - 1}/${size}` } : {};
  response.writeHead(start > 0 ? 206 : 200, { 'Content-Length': size - start, ...part });
  const breaks = fault === 'slow' || (fault === 'cut' && start === 0);
  if (!breaks || size < 1 << 20) return createReadStream(file, { start }).pipe(response);
  const half = createReadStream(file, { start, end: (start + size) >> 1 });
  if (fault === 'cut') half.on('end', () => response.socket?.end());
  return half.pipe(response, { end: false });
}

writeFileSync(`${SERVERS}/registry.yml`, JSON.stringify(REGISTRY));
const registry = spawn('docker-registry', ['serve', `${SERVERS}/registry.yml`], {
  stdio: 'ignore',
});
process.on('exit', () => registry.kill());
process.stdin.resume().on('end', () => process.exit());

const names = createSocket('udp4').on('message', (packet, { port, address }) => {
  void answerName(packet, (name) => (NAMES.includes(name) ? ADDRESS : undefined)).then(
    (reply) => reply && names.send(reply, port, address),
  );
});
const servers = [
  names.bind(53, ADDRESS),
  createServer(answer).listen(80, ADDRESS),
  createTlsServer(tls, answer).listen(443, ADDRESS),
];
await Promise.all(servers.map((server) => once(server, 'listening')));
const isUp = () =>
  fetch('http://127.0.0.1:5000/').then(
    ({ ok }) => ok,
    () => false,
  );
if (!(await happens(isUp))) throw new Error('docker-registry did not start');
console.log('ready');
