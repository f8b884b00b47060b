/** npm and pip with custom registries, using two mock servers on loopback. */
import { createHash } from 'node:crypto';
import { createServer, type RequestListener, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { gzipSync } from 'node:zlib';
import { strToU8, zipSync } from 'fflate';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { encodeUtf8 } from '../../lib/base/index.ts';
import { writeTar, type TarEntry } from '../../lib/go-compat/index.ts';
import { parseRun } from '../../sim/loop/index.ts';
import { createHost } from '../create.ts';
import { InlineCluster } from '../inline/index.ts';
import { fetchWhere } from './outside.ts';

const file = (name: string, text: string): TarEntry => ({
  name,
  type: 'file',
  mode: 0o644,
  uid: 0,
  gid: 0,
  mtimeSeconds: 0,
  data: encodeUtf8(text),
});
const ARCHIVE = gzipSync(
  writeTar([
    file('package/package.json', '{"name":"left-behind","version":"1.2.0"}'),
    file('package/index.js', 'module.exports = "here";'),
  ]),
);
const WHEEL = zipSync({
  'left_behind.py': strToU8('where = "there"\n'),
  'left_behind-1.2.dist-info/METADATA': strToU8('Name: left-behind\nVersion: 1.2\n\nText\n'),
});
const WHEEL_NAME = 'left_behind-1.2-py3-none-any.whl';
const SHA512 = `sha512-${createHash('sha512').update(ARCHIVE).digest('base64')}`;
const SHA256 = createHash('sha256').update(WHEEL).digest('hex');

/**
 * The first part of a path selects the behavior: `/ok/`, `/page-503/`, `/file-403/`, `/file-302/`, `/page-303/`,
 * `/away/` (redirects to the other server), `/loop/`, `/html/` (everything as text/html), `/wrong/` (checksums).
 */
const answer: RequestListener = ({ url = '', headers }, response) => {
  asked.push(`http://${headers.host!}${url}`);
  const [, mode = '', path = ''] = /^\/([^/]*)\/(.*)$/.exec(url) ?? [];
  const isFile = /\.(tgz|whl)$/.test(path);
  const status = Number(new RegExp(`^${isFile ? 'file' : 'page'}-(\\d+)$`).exec(mode)?.[1]);
  const send = (type: string, body: string | Uint8Array) =>
    response.setHeader('content-type', mode === 'html' ? 'text/html' : type).end(body);
  const isWrong = mode === 'wrong';
  if (mode === 'away') response.writeHead(302, { location: `${other}/ok/${path}` }).end();
  else if (mode === 'loop') response.writeHead(302, { location: url }).end();
  else if (status) response.writeHead(status, { location: `/ok/${path}` }).end();
  else if (isFile) send('application/octet-stream', path.endsWith('.whl') ? WHEEL : ARCHIVE);
  else if (mode === 'portal') send('text/plain', 'Please sign in');
  else if (/^(@school%2f)?left-behind$/.test(path)) {
    const checksum =
      mode === 'old'
        ? { shasum: 'ab'.repeat(20) }
        : { integrity: isWrong ? 'sha512-eA==' : SHA512 };
    const dist = { tarball: `${registry}/${mode}/left-behind.tgz`, ...checksum };
    const about = { 'dist-tags': { latest: '1.2.0' }, versions: { '1.2.0': { dist } } };
    send('application/json', JSON.stringify(about));
  } else if (path === 'left-behind/' && mode === 'old') {
    const files = [{ filename: WHEEL_NAME, url: `../${WHEEL_NAME}`, hashes: { sha256: 'ab' } }];
    send('application/vnd.pypi.simple.v1+json', JSON.stringify({ files }));
  } else if (path === 'left-behind/')
    send('text/html', `<a href="../${WHEEL_NAME}#sha256=${isWrong ? 'ab' : SHA256}">wheel</a>`);
  else response.writeHead(404).end();
};

const asked: string[] = [];
const servers = [createServer(answer), createServer(answer)];
let registry = '';
let other = '';
let allowed: string[] = [];
const newHost = () => createHost('inline', { seed: 1, nodes: 1, hub: 'real', paused: true });
const host = newHost();

async function listen(server: Server): Promise<string> {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

beforeAll(async () => {
  [registry = '', other = ''] = await Promise.all(servers.map(listen));
  host.fetchOutside = fetchWhere((origin) => allowed.includes(origin));
  await host.start();
});
beforeEach(() => {
  asked.length = 0;
  allowed = [registry];
});
afterAll(async () => {
  await host.stop();
  for (const server of servers) server.close();
});

/**
 * Runs a script in a new container and returns its output. `$R` is the registry, in the script and in the
 * output.
 */
async function run(image: string, script: string, on = host): Promise<string> {
  const command = `docker run --rm -w /app -e R=${registry} ${image} sh -c '${script}' 2>&1`;
  const { stdout, exitCode } = await on.exec({ node: 'node1', command });
  return `${stdout.replaceAll(registry, '$R').replaceAll(other, '$OTHER')}[exit ${exitCode}]`;
}
const npm = (script: string, name = 'left-behind', on = host) =>
  run('node:20-alpine', `${script} && node -p "require(\\"${name}\\")"`, on);
const pip = (script: string) =>
  run('python:3.12-alpine', `${script} && python -c "import left_behind as l; print(l.where)"`);
const npmAt = (mode: string, on = host) =>
  npm(`npm config set registry $R/${mode}/; npm install left-behind`, undefined, on);
const pipAt = (mode: string) => pip(`pip install -i $R/${mode} left-behind`);
const pipWith = (...lines: string[]) =>
  pip(`printf "%s\\r\\n" "${lines.join('" "')}" >r.txt; pip install -r r.txt`);
const INSTALLED = /\nt?here\n\[exit 0\]$/;

describe.each([
  ['npm', npmAt],
  ['pip', pipAt],
])('%s', (_name, installAt) => {
  test.each(['ok', 'page-303', 'file-302', 'html'])('installs from /%s/', async (mode) => {
    expect(await installAt(mode)).toMatch(INSTALLED);
  });

  test('follows a redirect to another origin only if that is allowed', async () => {
    expect(await installAt('away')).toMatch(
      /\$OTHER was not contacted: \$R\/away\/left-behind\/? redirects there, and permission was not granted[^]*exit 1/,
    );
    expect(asked.filter((url) => url.startsWith(`${other}/`))).toEqual([]);
    allowed.push(other);
    expect(await installAt('away')).toMatch(INSTALLED);
  });

  test('gives up on a redirect loop', async () => {
    expect(await installAt('loop')).toMatch(/no response[^]*exit 1/);
  });
});

test.each([
  [
    'page-401',
    'code E401',
    '401 Unauthorized - GET $R/page-401/left-behind',
    'not simulated: logging in',
  ],
  ['page-403', 'code E403', '403 403 Forbidden - GET $R/page-403/left-behind'],
  ['page-404', 'code E404', '404 Not Found - GET $R/page-404/left-behind'],
  ['page-429', 'code E429', '429 Too Many Requests - GET $R/page-429/left-behind'],
  ['page-503', 'code E503', '503 Service Unavailable - GET $R/page-503/left-behind'],
  ['file-503', 'code E503', '503 Service Unavailable - GET $R/file-503/left-behind.tgz'],
  ['portal', 'code FETCH_ERROR', 'invalid json response body at $R/portal/left-behind reason:'],
  [
    'wrong',
    'code EINTEGRITY',
    `sha512-eA== integrity checksum failed when using sha512: wanted sha512-eA== but got ${SHA512}. (${ARCHIVE.length} bytes)`,
  ],
  [
    'old',
    'code EINTEGRITY',
    'sha1-q6urq6urq6urq6urq6urq6urq6s= integrity checksum failed when using sha1',
  ],
])('npm fails at /%s/ with %s', async (mode, ...lines) => {
  const output = await npmAt(mode);
  for (const line of lines) expect(output).toContain(`npm ERR! ${line}`);
  expect(output).toMatch(/exit 1\]$/);
});

test.each([
  'echo "@school:registry=\\${R}/ok/" >.npmrc; npm install',
  'npm config set @school:registry $R/ok; npm install --registry $R/page-503',
  'npm install --@school:registry $R/ok',
])("npm uses a scope's registry: %s", async (script) => {
  const name = '@school/left-behind';
  expect(await npm(`${script} ${name}`, name)).toMatch(INSTALLED);
  expect(asked[0]).toBe(`${registry}/ok/@school%2fleft-behind`);
});

test('npm installs no placeholder for a package that the registry lacks', async () => {
  const project = (request: string) => `echo "{\\"dependencies\\":{${request}}}" >package.json`;
  const install = 'npm install --registry $R/ok';
  expect(await npm(`${project('\\"left-behind\\":\\"^2\\"')}; ${install}`)).toContain('ETARGET');
  expect(await npm(`${project('\\"not-there\\":\\"^2\\"')}; ${install}`)).toContain('E404');
});

test('npm ci checks a download against the lock file', { tags: ['slow'] }, async () => {
  const install = 'npm config set registry $R/ok; npm install -s left-behind';
  expect(await npm(`${install}; npm ci`)).toMatch(INSTALLED);
  const tamper = 'sed -i s/sha512-/sha512-eA/ package-lock.json';
  expect(await npm(`${install}; ${tamper}; npm ci`)).toContain('code EINTEGRITY');
});

const MISMATCH = 'ERROR: THESE PACKAGES DO NOT MATCH THE HASHES FROM THE REQUIREMENTS FILE.';
const NONE = 'ERROR: No matching distribution found for left-behind';

test.each([
  [
    'page-401',
    '401 Client Error: Unauthorized for url: $R/page-401/left-behind/',
    'not simulated: logging in',
    NONE,
  ],
  ['page-403', '403 Client Error: Forbidden for url', NONE],
  ['page-404', NONE],
  ['page-429', '429 Client Error: Too Many Requests for url', NONE],
  ['page-503', '503 Server Error: Service Unavailable for url', NONE],
  ['file-403', `ERROR: HTTP error 403 while getting $R/file-403/${WHEEL_NAME}`],
  ['portal', 'because the GET request got Content-Type: text/plain', NONE],
  ['wrong', MISMATCH, `        Expected sha256 ab\n             Got        ${SHA256}\n`],
  ['old', MISMATCH],
])('pip fails at /%s/', async (mode, ...parts) => {
  const output = await pipAt(mode);
  for (const part of parts) expect(output).toContain(part);
  expect(output).toMatch(/exit 1\]$/);
});

test.each([
  ['--index-url $R/ok'],
  ['  -i \\${R}/ok # ours'],
  ['--extra-index-url=$R/ok'],
  ['--index-url $R/page-503', '--extra-index-url $R/ok', '--extra-index-url $R/page-404'],
])('pip reads indexes from requirements.txt: %s', async (...lines) => {
  expect(await pipWith('left-behind', ...lines)).toMatch(INSTALLED);
});

test('pip reads indexes from its configuration', async () => {
  const configure = 'pip config set global.index-url $R/page-404';
  const install = 'PIP_EXTRA_INDEX_URL=$R/ok pip install left-behind';
  expect(await pip(`${configure}; ${install}`)).toMatch(
    /indexes: \$R\/page-404, \$R\/ok\n[^]*exit 0/,
  );
});

test.each([
  [`left-behind==1.2 --hash=sha256:ab --hash=sha256:${SHA256}`, '\nthere\n[exit 0]'],
  [
    'left-behind==1.2 --hash=sha256:ab --hash=sha256:cd',
    'Expected sha256 ab\n        Expected     or cd\n',
  ],
  [`left-behind --hash=sha256:${SHA256}`, 'must have their versions pinned with =='],
  ['left-behind==1.2', `has a hash.)\n    left-behind==1.2 --hash=sha256:${SHA256}\n[exit 1]`],
  ['left-behind==2', '(from versions: 1.2)'],
  ['toml==0.10.2 --hash=sha256:ab', 'WARNING: not simulated: checking the hashes of toml\n'],
])('pip with --require-hashes: %s', async (line, expected) => {
  expect(await pipWith('-i $R/ok', '--require-hashes', line)).toContain(expected);
});

test('the run replays without the registry', { tags: ['slow'] }, async () => {
  await npmAt('file-302');
  await pipAt('page-303');
  const saved = parseRun(await host.saveRun())!;
  const hash = await host.traceHash();
  asked.length = 0;
  expect(InlineCluster.replay(saved, { seed: 1 }).traceHash()).toBe(hash);
  expect(asked).toEqual([]);
});

test('no registry is contacted without permission', async () => {
  const closed = newHost();
  await closed.start();
  expect(await npmAt('ok', closed)).toMatch(
    /registry .* was not contacted: .*not allowed to contact any registry[^]*E404/,
  );
  expect(asked).toEqual([]);
  await closed.stop();
});
