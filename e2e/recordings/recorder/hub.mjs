// A mock of Docker Hub on the isolated LAN, plus a tiny DNS server.
//   HUB_NAMES=a,b,c node hub.mjs ADDRESS STORE KEY CERT
// STORE is the storage directory of a registry ("docker/registry/v2/...") that already holds the images. The
// mock serves the registry HTTP API v2 over TLS, with bearer tokens. A repository that isn't in STORE gets 401
// DENIED, an unknown tag gets 404 MANIFEST_UNKNOWN, and pushes are denied.
import https from 'node:https';
import dgram from 'node:dgram';
import fs from 'node:fs';
import path from 'node:path';
const [, , ADDR, STORE, KEY, CERT] = process.argv;
const root = path.join(STORE, 'docker/registry/v2');
const HUB = process.env.HUB_NAMES.split(','); // The hostnames of Docker Hub's registry, token service and index. The TLS certificate must list all three.

const blobFile = (d) => path.join(root, 'blobs', 'sha256', d.slice(7, 9), d.slice(7), 'data');
const json = (res, code, obj, headers = {}) => {
  const b = JSON.stringify(obj) + '\n';
  res.writeHead(code, {
    'Content-Type': 'application/json; charset=utf-8',
    'Docker-Distribution-Api-Version': 'registry/2.0',
    'Content-Length': Buffer.byteLength(b),
    ...headers,
  });
  res.end(b);
};
const err = (res, code, c, message, detail, headers) =>
  json(res, code, { errors: [{ code: c, message, detail }] }, headers);

https
  .createServer({ key: fs.readFileSync(KEY), cert: fs.readFileSync(CERT) }, (req, res) => {
    const u = new URL(req.url, 'https://hub');
    if (u.pathname === '/token') {
      req.resume();
      if (
        process.env.HUB_LOGIN === 'deny' &&
        (req.headers.authorization || '').startsWith('Basic ')
      )
        return json(res, 401, { details: 'incorrect username or password' });
      return json(res, 200, {
        token: 'anonymous',
        access_token: 'anonymous',
        expires_in: 300,
        issued_at: new Date().toISOString(),
      });
    }
    const m = /^\/v2\/(.+)\/(manifests|blobs)\/([^/]+)$/.exec(u.pathname);
    const name = m ? m[1] : (/^\/v2\/(.+)\/blobs\/uploads/.exec(u.pathname) || [])[1];
    if (!req.headers.authorization) {
      req.resume();
      const scope = name ? `,scope="repository:${name}:pull"` : '';
      return err(res, 401, 'UNAUTHORIZED', 'authentication required', null, {
        'Www-Authenticate': `Bearer realm="https://${HUB[1]}/token",service="hub"${scope}`,
      });
    }
    if (u.pathname === '/v2/') return json(res, 200, {});
    req.resume();
    if (!name) return err(res, 404, 'NOT_FOUND', 'not found', null);
    const repo = path.join(root, 'repositories', name);
    if (!fs.existsSync(path.join(repo, '_manifests')) || !['GET', 'HEAD'].includes(req.method)) {
      return err(
        res,
        401,
        'UNAUTHORIZED',
        'authentication required',
        [{ Type: 'repository', Class: '', Name: name, Action: 'pull' }],
        {
          'Www-Authenticate': `Bearer realm="https://${HUB[1]}/token",service="hub",scope="repository:${name}:pull",error="insufficient_scope"`,
        },
      );
    }
    let digest = m[3];
    if (m[2] === 'manifests' && !digest.startsWith('sha256:')) {
      const link = path.join(repo, '_manifests/tags', digest, 'current/link');
      if (!fs.existsSync(link))
        return err(res, 404, 'MANIFEST_UNKNOWN', 'manifest unknown', { Tag: digest });
      digest = fs.readFileSync(link, 'utf8').trim();
    }
    const f = blobFile(digest);
    if (!fs.existsSync(f)) {
      return m[2] === 'manifests'
        ? err(res, 404, 'MANIFEST_UNKNOWN', 'manifest unknown', { Digest: digest })
        : err(res, 404, 'BLOB_UNKNOWN', 'blob unknown to registry', { digest });
    }
    const st = fs.statSync(f);
    let type = 'application/octet-stream';
    if (m[2] === 'manifests') type = JSON.parse(fs.readFileSync(f, 'utf8')).mediaType;
    res.writeHead(200, {
      'Content-Type': type,
      'Content-Length': st.size,
      'Docker-Content-Digest': digest,
      'Docker-Distribution-Api-Version': 'registry/2.0',
      Etag: `"${digest}"`,
    });
    if (req.method === 'HEAD') return res.end();
    fs.createReadStream(f).pipe(res);
  })
  .listen(443, ADDR);

const dns = dgram.createSocket('udp4');
dns.on('message', (q, from) => {
  let i = 12;
  const labels = [];
  while (q[i]) {
    labels.push(q.subarray(i + 1, i + 1 + q[i]).toString());
    i += q[i] + 1;
  }
  const end = i + 5,
    type = q.readUInt16BE(i + 1);
  const known = HUB.includes(labels.join('.').toLowerCase());
  const head = Buffer.alloc(12);
  q.copy(head, 0, 0, 2);
  head.writeUInt16BE(known ? 0x8180 : 0x8183, 2);
  head.writeUInt16BE(1, 4);
  const parts = [head, q.subarray(12, end)];
  if (known && type === 1) {
    head.writeUInt16BE(1, 6);
    const a = Buffer.from([
      0xc0,
      12,
      0,
      1,
      0,
      1,
      0,
      0,
      0,
      60,
      0,
      4,
      ...ADDR.split('.').map(Number),
    ]);
    parts.push(a);
  }
  dns.send(Buffer.concat(parts), from.port, from.address);
});
dns.bind(53, ADDR);
console.log('hub ready');
