import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { LAB_CATALOG } from '../../labs/index.ts';
import { Problems } from '../../labs/markdown.ts';
import { IS_GATE, sample } from '../../testing/sample.ts';
import { figuresOf, readTalk } from '../../ui/embed/talk/read-talk.ts';
import { ARTICLE_FILE, builtInArticleFiles } from './built-in.ts';
import { articleFiles, readArticle } from './publish.ts';
import { verifyFigure } from './verify-figure.ts';

const HEAD = '---\nformat: 2\ntype: article\n---\n';

async function problemsIn(text: string, seeds: number[] = []) {
  const problems = new Problems('');
  for (const block of figuresOf(readTalk(text))) await verifyFigure(block, problems, seeds);
  return problems.all.map(({ line, text: message }) => `${line}: ${message}`);
}

describe('the built-in article', () => {
  const talk = readArticle(ARTICLE_FILE);

  test.each(
    sample(figuresOf(talk), 7).map((block) => [block.figure.attributes['id'], block] as const),
  )('the figure %s does what the text says', async (_id, block) => {
    const problems = new Problems('');
    await verifyFigure(block, problems, IS_GATE ? [] : [1, 2, 3]);
    expect(problems.all).toEqual([]);
    expect(block.trials).not.toEqual([]);
  });

  test('has no warnings, and all its stills and labs exist', () => {
    const files = builtInArticleFiles('.');
    const html = String(files.get('how-it-works.html'));
    const found = (pattern: RegExp) => [...html.matchAll(pattern)].map(([, value]) => value!);
    const labs = found(/\?lab=([^"]+)/g);
    expect(talk.problems).toEqual([]);
    expect(labs.length).toBeGreaterThanOrEqual(8);
    expect(LAB_CATALOG.map(({ id }) => id)).toEqual(expect.arrayContaining(labs));
    expect(found(/"(article\/stills\/[^"]+)"/g).sort()).toEqual(
      [...files.keys()].filter((file) => file.endsWith('.png')).sort(),
    );
  });
});

test('the golden article still holds', async () => {
  const text = readFileSync('e2e/golden/samples/article.md', 'utf8');
  expect(readTalk(text)).toMatchObject({ title: 'Replicas', problems: [] });
  expect(await problemsIn(text)).toEqual([]);
});

test.each([
  ['false', /^5: the setup fails/],
  ['sleep infinity', /^5: the setup fails: “sleep infinity” didn’t finish within 120 seconds/],
  ['button: A\necho a; sleep 90', /“echo a; sleep 90” didn’t finish within 60 seconds/],
  ['node1^ q', /^5: a figure has no terminal/],
  ['expect: the moon is full', /^6: a claim can't use/],
  ['button: A\nls\ntry: A\nexpect: node1 is switched on', /^8: add a claim that is false/],
  ['button: A\nls /b\ntry: A\nexpect within 1s: ok ls /a', /^9: .* within 1 s .*failed: ls: /],
  [
    'button: A\nnode1& touch a; sleep 3; rm a\ntry: A\nexpect for 9s: ok ls a',
    /^9: .*doesn’t stay true/,
  ],
  ['button: A\nmkdir a', /^5: "A", "A" fails: mkdir/],
])('verification reports %j', async (lines, message) => {
  expect(await problemsIn(`${HEAD}~~~cluster nodes=1\n${lines}\n~~~`, [1])).toEqual([
    expect.stringMatching(message),
  ]);
});

describe('a teacher’s article', () => {
  const folder = mkdtempSync(join(tmpdir(), 'drydock-article-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'own'));
  writeFileSync(join(folder, 'secret.png'), 'secret');
  writeFileSync(join(folder, 'own/a b.png'), 'picture');
  writeFileSync(join(folder, 'own/page.HTML'), '<script>go()</script>');
  const publish = (text: string | Buffer) => {
    writeFileSync(join(folder, 'own/My Notes.md'), text);
    return articleFiles([join(folder, 'own/My Notes.md')]);
  };

  test('is published with its pictures, also from UTF-16', () => {
    const files = publish(Buffer.from(`\ufeff${HEAD}# Grüße\n![A](<a b.png>)`, 'utf16le'));
    expect([...files.keys()]).toEqual([
      'articles/my-notes/a b.png',
      'articles/my-notes/index.html',
    ]);
    expect(files.get('articles/my-notes/index.html')).toContain('<title>Grüße</title>');
  });

  test.each([
    ['# A talk', 'needs "format: 2"'],
    [`${HEAD}~~~cluster\nwait for ever\n~~~`, 'My Notes.md:5: unknown condition'],
    [`${HEAD}![A](../secret.png)`, "isn't in the article's folder"],
    [`${HEAD}![A](page.HTML)`, "page.HTML isn't a picture"],
    [`${HEAD}![A](missing.png)`, "isn't in the article's folder"],
  ])('is refused: %j', (text, message) => {
    expect(() => publish(text)).toThrow(message);
  });

  test.each(['utf8', 'utf16le'] as const)(
    'shows an SVG file in %s only as an image',
    (encoding) => {
      const svg = Buffer.from(
        '\ufeff<svg width="8" height=\'"onload="go()\' viewBox="1 1 4 2" onload="go()"><script>go()</script></svg>',
        encoding,
      );
      writeFileSync(join(folder, 'own/a.SVG'), svg);
      expect(publish(`${HEAD}![A](a.SVG)`).get('articles/my-notes/a.SVG')).toBe(
        `<svg xmlns="http://www.w3.org/2000/svg" width="8" viewBox="0 0 4 2"><image width="100%" height="100%" href="data:image/svg+xml;base64,${svg.toString('base64')}"/></svg>\n`,
      );
    },
  );

  test('takes no picture through a link out of its folder', () => {
    symlinkSync(join(folder, 'secret.png'), join(folder, 'own/link.png'));
    expect(() => publish(`${HEAD}![A](link.png)`)).toThrow("isn't in the article's folder");
  });
});
