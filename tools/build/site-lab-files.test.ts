import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, sep } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readCollection } from '../../src/labs/format/collection.ts';
import { unpackTexts } from '../../src/ui/guide/lab-editor/unpack.ts';
import { siteLabFiles } from './site-lab-files.ts';

const DEMO = readFileSync('src/sim/loop/demos/content/01-leader-crash.md', 'utf8');
const labOf = (settings: string, more = '') =>
  `---\n${settings}\n---\n\n## Start\n\n${more}\`\`\`check\ncontainer web is running on node1\n\`\`\`\n`;
const LAB = labOf('title: Plain');

function build(files: Readonly<Record<string, string | Buffer>>) {
  const folder = mkdtempSync(join(tmpdir(), 'site-labs-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return siteLabFiles(folder);
}
const catalogOf = (files: ReturnType<typeof build>) =>
  readCollection(files.get('catalogue.md') as string);

test('a folder with only its README lists nothing', () => {
  const files = build({ 'README.md': '# Your labs', '.DS_Store': '' });
  expect([...files.keys()]).toEqual(['catalogue.md']);
  expect(catalogOf(files)).toBeUndefined();
});

test('labs and demos are listed by name under their paths, however they were saved', () => {
  const windows = `\uFEFF${labOf('title: Größe [2]\nsummary: Sizes')}`.replaceAll('\n', '\r\n');
  const files = build({
    '1-crash.md': DEMO,
    '10-last.md': labOf('title: Last\npath: week 1'),
    '9 first/Lab.MD': labOf('title: First\npath: week 1'),
    'Größe (neu).md': Buffer.from(windows, 'utf16le'),
  });
  const groups = catalogOf(files)!.groups;
  expect(groups.map(({ title, labs }) => [title, ...labs.map((lab) => lab.title)])).toEqual([
    ['', 'Größe (2)'],
    ['Demos', 'Leader crash'],
    ['Week 1', 'First', 'Last'],
  ]);
  expect(groups[0]!.labs[0]!.about).toBe('Sizes');
  for (const { address } of groups.flatMap(({ labs }) => labs))
    expect([...files.keys()]).toContain(decodeURI(address));
});

test("a lab folder's zip file has the files that the lab uses, and no others", () => {
  const text = labOf(
    'title: Files',
    '```file node1 .env\n```\n\n```file node1 ./Site/index.html\n```\n\n',
  );
  const files = build({
    'web/lab.md': text,
    'web/.env': 'A=1\n',
    'web/site/index.html': 'Ahoy\n',
    'web/solution.txt': '# Start\nnode1$ docker run -d --name web nginx\n',
    'web/grades.csv': 'Ann,3\n',
  });
  expect(Object.fromEntries(unpackTexts('web.zip', files.get('web.zip') as Uint8Array))).toEqual({
    'lab.md': text,
    '.env': 'A=1\n',
    'Site/index.html': 'Ahoy\n',
    'solution.txt': '# Start\nnode1$ docker run -d --name web nginx\n',
  });
});

test("a teacher's own catalog decides the title, the order and the headings", () => {
  const links = [
    '[B](./B/): two',
    '[A](a%20b.md)',
    '[B again](b/lab.md)',
    '[C](https://c.test/c.md)',
  ];
  const catalog = `# Course\n\n## Monday\n${links.map((link) => `- ${link}\n`).join('')}`;
  const files = build({ 'a b.md': LAB, 'b/lab.md': LAB, 'Catalogue.md': catalog });
  const { title, groups } = catalogOf(files)!;
  expect([title, groups[0]!.title, groups[0]!.labs[0]!.about]).toEqual(['Course', 'Monday', 'two']);
  expect(groups[0]!.labs.map(({ address }) => address)).toEqual([
    'b.zip',
    'a%20b.md',
    'b.zip',
    'https://c.test/c.md',
  ]);
});

test.each([
  [{ 'a.md': labOf('nodes: many') }, 'a.md:2: '],
  [{ 'a/lab.md': LAB.replace('is running', 'is runing') }, `a${sep}lab.md:8: `],
  [{ 'a/lab.md': LAB, 'a/solution.txt': '# Start\n\n# No such step\n' }, `a${sep}solution.txt:3: `],
  [{ 'a.md': '---\nformat: 2\ntype: demo\nmanagers: x\n---\n\n## A beat\n' }, 'a.md:4: '],
  [{ 'a.md': '' }, 'a.md:1: '],
  [{ 'a.md': LAB, 'catalogue.md': '# C\n\n- [A](b.md)' }, "catalogue.md:3: b.md isn't a lab"],
  [{ 'a.md': LAB, 'catalogue.md': '# C' }, 'catalogue.md:1: list your labs as links'],
  [{ 'C#.md': LAB }, 'C#.md: rename it'],
  [{ 'lab.md': LAB, 'b.md': LAB }, 'move lab.md into a folder'],
  [
    { 'a/lab.md': labOf('title: A', '```file node1 a.png\n```\n\n'), 'a/a.png': 'PNG\0' },
    "a.png isn't",
  ],
])('a mistake fails the build, and the error says where it is: %#', (files, place) => {
  expect(() => build(files)).toThrow(place);
});

test("a Markdown course is listed once, in its own order, and its pages' links still work", () => {
  const files = build({
    'shop/SUMMARY.md': '* [B](b.md)\n* [A](a.md)',
    'shop/a.md': '# A\n\n    docker stop web',
    'shop/b.md': '# B\n\n    docker run -d --name web nginx',
  });
  expect(catalogOf(files)!.groups[0]!.labs).toMatchObject([{ address: 'shop.zip' }]);
  const course = unpackTexts('shop.zip', files.get('shop.zip') as Uint8Array).get('lab.md');
  expect(course).toMatch(/docker run[^]*docker stop/);
  expect([...files.keys()]).toContain('shop/a.md');
});

const textsOf = (files: ReturnType<typeof build>) =>
  [...files].flatMap(([name, content]) => [
    name,
    ...(name.endsWith('.zip')
      ? unpackTexts(name, content as Uint8Array).values()
      : [Buffer.from(content).toString()]),
  ]);

test("no hidden page, comment or picture of theirs is in the site's files", () => {
  const files = build({
    'shop/_index.md':
      '# Shop\n\n    docker ps\n\n{% comment %}\n![A](a.png) secret\n{% endcomment %}',
    'shop/text.md': '# Text\n\n## One\n\nRead. {/* secret */}',
    'shop/secret.md': '+++\ndraft = true\n+++\n# Secret\n\n![A](a.png)\n\n    docker stop secret',
    'shop/secret/README.md': '---\ndraft: true\n---\n    docker stop secret',
    'shop/.pages': 'title: Shop',
    'book/SUMMARY.md': '# Book\n\n## Part\n\n- [A](a.md)\n<!-- - [Secret](b.md) -->',
    'book/a.md': '    docker ps',
    'book/b.md': '    docker stop secret',
    'shop/a.png': 'PNG',
    'secret.md': labOf('published: false'),
  });
  expect([...files.keys()]).toEqual(expect.arrayContaining(['shop.zip', 'shop/text.md']));
  expect(textsOf(files).join()).not.toMatch(/secret|base64/i);
});

test('an article is no lab, and no lab can be taken for HTML', () => {
  const article = readFileSync('e2e/golden/samples/article.md');
  const files = build({ 'article.md': article, 'a.html.md': `<!-- A -->\n${LAB}` });
  expect([...files.keys()].filter((name) => name.endsWith('.md'))).toEqual([
    'catalogue.md',
    'a_html.md',
  ]);
  expect(textsOf(files)).toContain(`\ufeff<!-- A -->\n${LAB}`);
});
