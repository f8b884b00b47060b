import { afterEach, expect, test, vi } from 'vitest';
import { parseLab } from '../../../labs/format/read-lab.ts';
import { importLab } from '../../../labs/import/index.ts';
import { openingStep, pagesOfLesson } from '../../../labs/lab/document.ts';
import { linkedStep } from '../../../labs/progress/released-steps.ts';
import { rawAddress } from './fetch-file.ts';
import { fetchLab } from './fetch-lab.ts';
import type { FetchedLesson } from './fetch-lesson.ts';

const RAW = 'https://raw.githubusercontent.com/ann/labs';
const GIST = 'https://gist.githubusercontent.com/ann/abc/raw/';
const LAB = '# Shop\n## Start\n~~~run\ndocker ps\n~~~\n';

afterEach(() => void vi.unstubAllGlobals());

/** Answers with a text, or with a status. 0 is a response that the browser refuses to show. */
function serve(files: Readonly<Record<string, string | number>>): string[] {
  const asked: string[] = [];
  vi.stubGlobal('location', { href: 'http://localhost/' });
  vi.stubGlobal('fetch', async ({ href }: URL) => {
    asked.push(href);
    const found = files[href] ?? 404;
    if (found === 0) throw new TypeError('Failed to fetch');
    return typeof found === 'string' ? new Response(found) : new Response('', { status: found });
  });
  return asked;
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
const fetchLesson = (url: string) => fetchLab(url) as Promise<FetchedLesson>;

test.each(['readme.md', 'index.md', '_index.md'])(
  "a folder's address finds its %s",
  async (name) => {
    serve({ [`${RAW}/main/lab-1.2/${name}`]: LESSON });
    expect(new Map(await fetchLesson('https://github.com/ann/labs/tree/main/lab-1.2'))).toEqual(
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
  expect(new Map(await fetchLesson(`${RAW}/main/a/a.md`))).toEqual(
    new Map([
      ['a.md', page],
      ['b.txt', 'B'],
    ]),
  );
});

type Files = Record<string, string | number>;
const below = (folder: string, files: Files) =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]));
const page = (title: string, more = '') => `# ${title}\n\n${more}\n\n    docker ps\n`;
const AB = { 'a.md': page('A'), 'b.md': page('B') };
const NAV = 'nav:\n  - b.md\n  - a.md\n';

/** Opens a path of a repository's main branch. */
async function open(files: Files, path: string) {
  const asked = serve(below(`${RAW}/main`, files));
  const fetched = await fetchLesson(`https://github.com/ann/labs/tree/main/${path}`);
  expect(asked.filter((url) => !url.startsWith(`${RAW}/main/`))).toEqual([]);
  return parseLab('x', importLab(fetched, fetched.home, fetched.served)!.text);
}

const MKDOCS = { 'mkdocs.yml': NAV, 'README.md': page('R'), ...below('docs', AB) };
const BOOK = {
  'docs/SUMMARY.md': '* [B](b/)\n* [A](a/README.md)',
  'docs/a/README.md': page('A'),
  'docs/b/README.md': page('B'),
};
const NESTED = {
  'mkdocs.yml': 'site_name: S',
  'docs/.pages': 'nav:\n  - part\n  - index.md',
  'docs/index.md': page('I'),
  ...below('docs/part', { '.pages': NAV, ...AB }),
};
const LINKED = {
  'README.md': '# R\n\n1. [B](b.md)\n2. [A](a)\n3. [Lab](c.md)',
  'c.md': LAB,
  ...AB,
};

// A star marks the page that is shown first.
test.each<[Files, string, string]>([
  [MKDOCS, '', '*B A'],
  [MKDOCS, 'docs', '*B A'],
  [MKDOCS, 'docs/a.md', 'B *A'],
  [MKDOCS, 'README.md', '*R'],
  [BOOK, '', '*B A'],
  [BOOK, 'docs/a', 'B *A'],
  [NESTED, 'docs/part/a.md', 'I B *A'],
  [LINKED, '', '*R B A'],
  [LINKED, 'a.md', 'R B *A'],
  [{ ...MKDOCS, 'docs/c.md': page('C') }, 'docs/c.md', '*C'],
  [{ 'README.md': page('R', '- [A](a.md)\n\nText.'), ...AB }, '', '*R'],
])('an address opens its course: case %#', async (files, path, titles) => {
  const lab = await open(files, path);
  const shown = pagesOfLesson(lab).map(({ title, start }) =>
    start === openingStep(lab) ? `*${title}` : title,
  );
  expect(shown.join(' ')).toBe(titles);
});

test.each<[Files, RegExp]>([
  [{ '.pages': 'nav:\n  - a.md\n  - b.md\n  - ...' }, /which no navigation names/],
  [{ '_index.md': page('I') }, /which no navigation names/],
  [{ '.pages': NAV, 'b.md': 429 }, /is limiting requests/],
  [{ '.pages': NAV, 'b.md': 'caf\ufffd' }, /b.md:1: this line contains invalid UTF-8/],
  [
    { 'SUMMARY.md': Array.from({ length: 101 }, (_, i) => `* [A](${i}.md)`).join('\n') },
    /100 pages/,
  ],
])('a page says why the rest of its course is missing: case %#', async (files, reason) => {
  expect((await open({ ...AB, ...files }, 'a.md')).intro).toMatch(reason);
});

test('a page of a course keeps its step links, its pictures and its own folder', async () => {
  const steps = '# A\n\nText.\n\n## One\n\n![P](p.png)\n\n## Two\n\n    docker build .\n';
  const files = { ...BOOK, 'docs/a/README.md': steps, 'docs/b/README.md': page('B', '## Two') };
  const lab = await open(files, 'docs/a/README.md');
  expect(['1', '2', 'two'].map((name) => linkedStep(lab, name))).toEqual([2, 3, 3]);
  const text = JSON.stringify(lab.steps);
  expect(text).toContain(`![P](${RAW}/main/docs/a/p.png)`);
  expect(text).toContain('git clone https://github.com/ann/labs && cd /root/labs/docs/a"');
});

test.each([
  ['HEAD', '', undefined],
  ['fall', 'week 1', 'fall'],
  ['course/2027', 'lab', 'course/2027'],
  ['refs/heads/a/b/c', '', 'a/b/c'],
])("GitHub's %s/%s gives a branch and a folder", async (ref, folder, branch) => {
  const address = new URL(`${RAW}/${ref}/${folder && `${folder}/`}README.md`).href;
  const top = `${RAW}/${branch}/LICENSE`;
  serve({ [`${RAW}/HEAD/README.md`]: '', [top]: '', [address]: LESSON });
  const { home } = await fetchLesson(address);
  expect(home).toEqual({ repository: 'github.com/ann/labs', folder, branch });
});

test.each<Files>([
  { 'b.md': `---\npublished: false\n---\n${page('B')}` },
  { '_config.yml': 'exclude: [b.md]' },
  { '.vitepress/config.ts': 'srcExclude: ["b.md"]' },
])("a repository's hidden page isn't shown, although its index lists it: %j", async (files) => {
  const lab = await open({ ...LINKED, ...files }, '');
  expect([pagesOfLesson(lab).map(({ title }) => title), lab.intro]).toEqual([
    ['R', 'A'],
    expect.not.stringContaining('b.md'),
  ]);
});
