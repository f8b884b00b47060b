/**
 * Downloads from GitHub, against an injected fetch that follows its documentation. Nothing reaches the network.
 */
import { createHash } from 'node:crypto';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { sourceTreeOf, type SourceJob } from '../../api/index.ts';
import { GitHub, gitHubName } from './github.ts';

const ORIGINS = { api: 'https://api.invalid', raw: 'https://raw.invalid' };
const TREES = `${ORIGINS.api}/repos/ann/app/git/trees/`;
const ROOT = `${TREES}HEAD?recursive=1`;
const RAW = `${ORIGINS.raw}/ann/app/HEAD/`;
const JOB: SourceJob = { source: 'repository', name: 'github.com/ann/app' };

const idOf = (text: string) =>
  createHash('sha1').update(`blob ${text.length}\0${text}`).digest('hex');
/** Each file holds its own name. */
function file(path: string, mode = '100644') {
  const text = path.split('/').at(-1)!;
  return { path, mode, size: text.length, sha: idOf(text) };
}
const listing =
  (tree: unknown, truncated = false) =>
  () =>
    Response.json({ tree, truncated });
const status =
  (code: number, headers = {}) =>
  () =>
    new Response('', { status: code, headers });

let routes: Record<string, () => Response>;
let asked: string[];
let gitHub: GitHub;
beforeEach(() => {
  [routes, asked, gitHub] = [{}, [], new GitHub(ORIGINS)];
  vi.stubGlobal('fetch', (url: string, options: RequestInit) => {
    asked.push(url);
    if (options.credentials !== 'omit' || Object.keys(options.headers!).join() !== 'accept')
      throw new Error('this request has credentials, or needs a preflight');
    const name = decodeURIComponent(new URL(url).pathname.split('/').at(-1)!);
    const usual = url.startsWith(RAW) ? () => new Response(name) : status(404);
    return Promise.resolve((routes[url] ?? usual)());
  });
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

const QUIET = { signal: new AbortController().signal, progress: () => undefined };
const download = async (job = JOB, watcher = {}) =>
  sourceTreeOf(await gitHub.download(job, { ...QUIET, ...watcher }));

test('a clone costs one API request, and skips node_modules and submodules', async () => {
  routes[ROOT] = listing([
    file('a', '040000'),
    file('a/C# 1?.sh', '100755'),
    file('a/node_modules/x'),
    file('lib', '160000'),
  ]);
  const progress = vi.fn();
  expect(await download(JOB, { progress })).toEqual({
    branch: 'master',
    omitted: ['node_modules', 'submodules'],
    files: [{ path: 'a/C# 1?.sh', mode: '100755', data: new TextEncoder().encode('C# 1?.sh') }],
  });
  expect(progress).toHaveBeenLastCalledWith(1, 1);
  expect(await download({ ...JOB, folder: 'a' })).toMatchObject({ files: [{ path: 'C# 1?.sh' }] });
  expect(asked.filter((url) => url.startsWith(ORIGINS.api))).toEqual([ROOT]);
});

test('a truncated listing is read one subtree at a time', async () => {
  routes[ROOT] = listing([file('one')], true);
  routes[`${TREES}HEAD`] = listing([
    file('one'),
    file('node_modules', '040000'),
    file('src', '040000'),
  ]);
  routes[`${TREES}${idOf('src')}?recursive=1`] = listing([file('deep/two')]);
  expect(await download()).toMatchObject({ files: [{ path: 'one' }, { path: 'src/deep/two' }] });
});

test('a listing that never ends is refused', async () => {
  for (const sha of ['HEAD', idOf('loop')]) {
    routes[`${TREES}${sha}?recursive=1`] = listing([], true);
    routes[TREES + sha] = listing([file('loop', '040000')]);
  }
  expect(await download()).toBe('it has too many files to list');
});

test.each([
  [403, { 'x-ratelimit-remaining': '0', 'x-ratelimit-reset': '1500' }, 25, 'Try again in 25 min'],
  [429, { 'retry-after': '300' }, 5, 'Try again in 5 min'],
  [429, {}, 1, 'The wait is unknown'],
])('after HTTP %i with %o, it waits and then resumes', async (code, headers, minutes, wait) => {
  vi.useFakeTimers({ now: 0, toFake: ['Date'] });
  routes = { [ROOT]: listing([file('one')]), [`${RAW}one`]: status(code, headers) };
  expect(await download()).toContain(wait);
  [routes, asked] = [{}, []];
  expect(await download()).toContain('GitHub is limiting requests');
  expect(asked).toEqual([]);
  vi.setSystemTime(minutes * 60_000);
  expect(await download()).toMatchObject({ files: [{ path: 'one' }] });
});

test.each([
  ['no such public repository', status(404)],
  ['HTTP 502', status(502)],
  ['redirects to https://other.invalid', status(301, { location: 'https://other.invalid/' })],
  ['invalid file list', () => new Response('<html>')],
  ['larger than 50 MB', listing([{ ...file('big'), size: 50_000_001 }])],
  ['more than 5000 files', listing(Array.from({ length: 5001 }, (_, i) => file(`f${i}`)))],
  ['invalid entry', listing([file('../x')])],
  ['invalid entry', listing([file('link', '120000'), file('link/x')])],
])('"%s" is reported before any file is downloaded', async (why, route) => {
  routes[ROOT] = route;
  expect(await download()).toContain(why);
  expect(asked).toEqual([ROOT]);
});

test('a file that differs from the listing is refused, even an endless one', async () => {
  const endless = new ReadableStream({ pull: (stream) => stream.enqueue(new Uint8Array(99)) });
  for (const body of ['two', endless]) {
    routes = { [ROOT]: listing([file('one')]), [`${RAW}one`]: () => new Response(body) };
    expect(await download()).toContain('changed during the download');
  }
});

test('canceling stops the requests', async () => {
  routes[ROOT] = listing([file('one')]);
  const stop = new AbortController();
  expect(await download(JOB, { signal: stop.signal, progress: () => stop.abort() })).toContain(
    'canceled',
  );
  expect(asked).toEqual([ROOT]);
});

test.each([{ name: 'gitlab.com/ann/app' }, { name: 'github.com/ann/..' }, { ref: '../../b/c' }])(
  'GitHub is not asked for %o',
  (change) => expect(gitHubName({ ...JOB, ...change })).toBeUndefined(),
);

test('fuzzed listings give a refusal, or paths inside the repository', async () => {
  let seed = 1;
  const pick = <T>(all: readonly T[]) =>
    all[(seed = (seed * 48_271) % 2_147_483_647) % all.length]!;
  const names = [
    ...'abcdefgh'.split(''),
    '..',
    '.',
    '',
    '.GIT',
    '%2e%2e',
    '..\\',
    '\0',
    '\ud800',
    '#',
  ];
  const junk = [null, -1, 0.5, 1e99, [], { toString: 1 }, '', '120000', '040000'];
  const entry = () => ({
    ...file(Array.from({ length: pick([1, 2, 3]) }, () => pick(names)).join('/')),
    [pick(['path', 'mode', 'size', 'sha', ...names])]: pick(junk),
  });
  const paths: string[] = [];
  for (let round = 0; round < 400; round++) {
    gitHub = new GitHub(ORIGINS);
    routes[ROOT] = listing([entry(), pick([entry(), entry(), pick(junk)])], round % 9 === 0);
    routes[`${TREES}HEAD`] = listing(pick([[entry()], pick(junk)]));
    const tree = await download();
    if (typeof tree !== 'string') paths.push(...tree.files.map(({ path }) => path));
  }
  expect(paths.length).toBeGreaterThan(20);
  expect(paths.filter((path) => /\/(\.{0,2}|\.git)\//i.test(`/${path}/`))).toEqual([]);
  expect(asked.filter((url) => !/^(\/repos)?\/ann\/app\//.test(new URL(url).pathname))).toEqual([]);
});
