import { afterEach, expect, test, vi } from 'vitest';
import { homeOnGitHub, rawAddress } from './fetch-file';
import { fetchLab } from './fetch-lab';

const RAW = 'https://raw.githubusercontent.com/ann/labs';
const GIST = 'https://gist.githubusercontent.com/ann/abc/raw/';
const LAB = '# Shop\n## Start\n~~~run\ndocker ps\n~~~\n';

afterEach(() => void vi.unstubAllGlobals());

/** Answers with a text, or with a status. 0 is a response that the browser refuses to show. */
function serve(files: Readonly<Record<string, string | number>>): void {
  vi.stubGlobal('location', { href: 'http://localhost/' });
  vi.stubGlobal('fetch', async ({ href }: URL) => {
    const found = files[href] ?? 404;
    if (found === 0) throw new TypeError('Failed to fetch');
    return typeof found === 'string' ? new Response(found) : new Response('', { status: found });
  });
}

test.each([
  ['https://github.com/ann/labs/blob/main/a.md?plain=1', `${RAW}/main/a.md`],
  ['https://www.github.com/ann/labs/raw/refs/heads/main/a.md', `${RAW}/refs/heads/main/a.md`],
  ['https://github.com/ann/labs', `${RAW}/HEAD/`],
  ['https://github.com/ann/labs.git/', `${RAW}/HEAD/`],
  ['https://gist.github.com/ann/abc#file-a-md', GIST],
  ['https://gist.github.com/ann/abc/raw/12/a.md', `${GIST}12/a.md`],
  ['https://example.org/ann/labs/raw/a.md', 'https://example.org/ann/labs/raw/a.md'],
])('%s is read from %s', (url, raw) => {
  expect(rawAddress(new URL(url)).href).toBe(raw);
});

test('a repository and a gist open their lab, and a translation may have Weblate’s name', async () => {
  serve({ [`${RAW}/HEAD/lab.md`]: LAB, [`${RAW}/HEAD/zh_Hans.po`]: '#', [GIST]: LAB });
  expect(await fetchLab('https://github.com/ann/labs')).toEqual(
    new Map([
      ['lab.md', LAB],
      ['zh-CN.po', '#'],
    ]),
  );
  expect(await fetchLab('https://gist.github.com/ann/abc')).toEqual(new Map([['lab.md', LAB]]));
});

test.each([
  [429, 'is limiting requests'],
  [503, 'returned HTTP 503'],
  [0, 'cannot be read'],
])('a file that is answered with %i isn’t taken for a missing one', async (status, message) => {
  serve({ [`${RAW}/HEAD/lab.md`]: status, [`${RAW}/HEAD/catalogue.md`]: LAB });
  await expect(fetchLab('https://github.com/ann/labs')).rejects.toThrow(message);
});

test("a lesson's address on GitHub gives its repository, branch and folder", () => {
  const repository = 'github.com/a/shop';
  expect(homeOnGitHub(`https://${repository}`)).toEqual({ repository, folder: '' });
  expect(homeOnGitHub(`https://${repository}/blob/fall/week%201/a.md`)).toEqual({
    repository,
    folder: 'week 1',
    branch: 'fall',
  });
  expect(homeOnGitHub('https://example.com/a/shop/main/a.md')).toBeUndefined();
});

test.each([
  [404, 'a.md returned HTTP 404'],
  [200, 'a.md is a web page, not a lab'],
])('an HTML response with status %i is reported as "%s"', async (status, message) => {
  serve({});
  const headers = { 'content-type': 'text/html' };
  vi.stubGlobal('fetch', async () => new Response('<p>', { status, headers }));
  await expect(fetchLab('https://example.org/a.md')).rejects.toThrow(message);
});

const LESSON = '# Shop\n\n    docker ps\n';

test.each(['readme.md', 'index.md', '_index.md'])(
  "a folder's address finds its %s",
  async (name) => {
    serve({ [`${RAW}/main/lab-1.2/${name}`]: LESSON });
    expect(await fetchLab('https://github.com/ann/labs/tree/main/lab-1.2')).toEqual(
      new Map([[name, LESSON]]),
    );
  },
);

test.each([
  'https://github.com/ann/labs/tree/main/a',
  'https://gitlab.com/ann/labs/-/blob/main/a.md',
])('the error for %s names that address', async (url) => {
  serve({});
  await expect(fetchLab(url)).rejects.toThrow(`${url} has no lab or index page`);
});

test("a lesson's includes are fetched only from its folder", async () => {
  const page = `${LESSON}\n--8<-- "b.txt"\n--8<-- "../c.txt"\n--8<-- "//other.example/d.txt"\n`;
  const others = [`${RAW}/main/a/b.txt`, `${RAW}/main/c.txt`, 'https://other.example/d.txt'];
  serve({ [`${RAW}/main/a/a.md`]: page, ...Object.fromEntries(others.map((url) => [url, 'B'])) });
  expect(await fetchLab(`${RAW}/main/a/a.md`)).toEqual(
    new Map([
      ['a.md', page],
      ['b.txt', 'B'],
    ]),
  );
});
