/** The content of the test servers: a registry's images, an apt and an npm repository, and a Git repository. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { linkSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { gzipSync } from 'node:zlib';
import { BIG, CERTIFICATE, PREPARED, SERVERS } from './places.ts';

const OCI = 'application/vnd.oci.image';
const STORAGE = `${SERVERS}/cdn.test/docker/registry/v2`;
const PLATFORM = { os: 'linux', architecture: process.arch === 'x64' ? 'amd64' : process.arch };
const NO_PLATFORM = { os: 'unknown', architecture: 'unknown' };

const digestOf = (bytes: Buffer) => `sha256:${createHash('sha256').update(bytes).digest('hex')}`;
const idIn = (path: string) => `sha256:${readFileSync(path, 'utf8').trim()}`;
const sh = (script: string) =>
  execFileSync('sh', ['-ec', script], { cwd: SERVERS, maxBuffer: 2 ** 26 });

function made(path: string): string {
  mkdirSync(dirname(path), { recursive: true });
  return path;
}

const blobPath = (digest: string) =>
  made(`${STORAGE}/blobs/sha256/${digest.slice(7, 9)}/${digest.slice(7)}/data`);

function link(repository: string, path: string, digest: string): void {
  writeFileSync(made(`${STORAGE}/repositories/${repository}/${path}/link`), digest);
}

interface Layer {
  /** The digest of the uncompressed archive. */
  readonly id: string;
  readonly packed: Buffer;
}

const layerOf = (tar: Buffer): Layer => ({
  id: digestOf(tar),
  packed: gzipSync(tar, { level: 1 }),
});

/** Writes `REPOSITORY[:TAG]` into docker-registry's storage. Like an official image, it has an attestation. */
function publish(
  name: string,
  layers: readonly Layer[],
  config: object,
  platform = PLATFORM,
): void {
  const [repository = '', tag = 'latest'] = name.split(':');
  const put = (kind: string, content: Buffer | object) => {
    const bytes = Buffer.isBuffer(content) ? content : Buffer.from(JSON.stringify(content));
    const digest = digestOf(bytes);
    const place = /^(index|manifest)/.test(kind) ? '_manifests/revisions' : '_layers';
    writeFileSync(blobPath(digest), bytes);
    link(repository, `${place}/${digest.replace(':', '/')}`, digest);
    return { mediaType: `${OCI}.${kind}`, digest, size: bytes.length };
  };
  const putManifest = (kind: string, fields: object) =>
    put(kind, { schemaVersion: 2, mediaType: `${OCI}.${kind}`, ...fields });
  const rootfs = { type: 'layers', diff_ids: layers.map(({ id }) => id) };
  const image = putManifest('manifest.v1+json', {
    config: put('config.v1+json', { ...platform, config, rootfs }),
    layers: layers.map(({ packed }) => put('layer.v1.tar+gzip', packed)),
  });
  const statement = put('statement', { subject: [{ name, digest: image.digest }] });
  const attestation = putManifest('manifest.v1+json', {
    config: put('config.v1+json', {
      ...NO_PLATFORM,
      rootfs: { type: 'layers', diff_ids: [statement.digest] },
    }),
    layers: [{ ...statement, mediaType: 'application/vnd.in-toto+json' }],
  });
  const annotations = {
    'vnd.docker.reference.type': 'attestation-manifest',
    'vnd.docker.reference.digest': image.digest,
  };
  const manifests = [
    { ...image, platform },
    { ...attestation, platform: NO_PLATFORM, annotations },
  ];
  const index = putManifest('index.v1+json', { manifests });
  link(repository, `_manifests/tags/${tag}/current`, index.digest);
}

/** Publishes an image that prints `Hello from NAME`. Its one layer has BusyBox and 4 MB of its own. */
export function publishSmall(name: string, architecture = PLATFORM.architecture): void {
  const tar = sh(`
    mkdir -p small/bin
    cp /usr/bin/busybox small/bin/echo
    head -c 4M /dev/urandom >small/padding
    tar -C small -c bin padding`);
  publish(
    name,
    [layerOf(tar)],
    { Cmd: ['/bin/echo', `Hello from ${name}`] },
    { ...PLATFORM, architecture },
  );
}

/** Publishes the results of prepare.sh. */
export function makeContent(): void {
  // Like an official image, this layer makes apt and npm use their repositories, and trust those servers.
  const settings = sh(`
    mkdir -p top/etc/apt top/etc/ssl top/root
    echo 'deb [trusted=yes] http://packages.test/apt ./' >top/etc/apt/sources.list
    cp ${CERTIFICATE} top/etc/ssl/public.crt
    printf 'registry=https://packages.test/npm/\\ncafile=/etc/ssl/public.crt\\n' >top/root/.npmrc
    tar -C top -c etc root`);
  const on = (base: string) => [
    { id: idIn(`${PREPARED}/${base}.id`), packed: readFileSync(`${PREPARED}/${base}.tar.gz`) },
    layerOf(settings),
  ];
  publish('library/debian', on('debian'), { Cmd: ['bash'] });
  publish('library/hello-world', on('debian'), { Cmd: ['echo', 'Hello from upstream'] });
  publish('library/node', on('node'), { Cmd: ['node'] });
  publish('prom/prometheus', on('prometheus'), {
    Entrypoint: ['prometheus'],
    User: 'nobody',
  });
  const big = idIn(`${BIG}.id`);
  linkSync(BIG, blobPath(big));
  link('library/debian', `_layers/${big.replace(':', '/')}`, big);

  sh(`
    mkdir -p packages.test/apt packages.test/npm package
    cp ../hello.deb packages.test/apt
    { dpkg-deb -f ../hello.deb; echo 'Filename: ./hello.deb'; echo "Size: $(stat -c %s ../hello.deb)"
      echo "SHA256: $(sha256sum <../hello.deb | cut -d ' ' -f 1)"; } >packages.test/apt/Packages
    echo '{ "name": "greeting", "version": "1.0.0" }' >package/package.json
    echo 'module.exports = "Hello from npm"' >package/index.js
    tar -czf packages.test/npm/greeting.tgz package
    git -C package init -q -b main
    git -C package add .
    git -C package -c user.name=Test -c user.email=test@git.test commit -qm 'Add the greeting'
    git clone -q --bare package git.test/greeting.git
    git -C git.test/greeting.git update-server-info`);
  const dist = { tarball: 'https://packages.test/npm/greeting.tgz' };
  const versions = { '1.0.0': { name: 'greeting', version: '1.0.0', dist } };
  const document = { name: 'greeting', 'dist-tags': { latest: '1.0.0' }, versions };
  writeFileSync(`${SERVERS}/packages.test/npm/greeting`, JSON.stringify(document));
}
