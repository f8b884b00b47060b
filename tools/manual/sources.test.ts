/** Checks of the manual's own text. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { SECTIONS } from '../../src/ui/kit/manual/links.ts';
import { manualFiles } from './render.ts';
import { CONTENTS, README, addressOf, navigationOf, readPages, targetOf } from './sources.ts';

const ROOT = join(import.meta.dirname, '../..');
const WORDS_MAX = 72_000;
const README_PAGES_MAX = 16;
const NEWS_LINES_MAX = 5;

const pages = readPages(ROOT);
const guides = pages.filter(({ kind }) => kind === 'guide');
const files = manualFiles(ROOT);
const inline = guides.flatMap(({ path, tokens }) =>
  tokens.flatMap(({ children }) => children ?? []).map((token) => ({ from: path, token })),
);

function exists({ path, anchor }: { path: string; anchor: string }): boolean {
  const page = pages.find((each) => each.path === path);
  // A Markdown file that isn't a page would be out of reach in the site.
  if (!page) return existsSync(join(ROOT, path)) && !/^docs\/.*\.md$/.test(path);
  return anchor === '' || page.sections.some((section) => section.anchor === anchor);
}

test('every relative link, anchor and picture resolves', () => {
  const links = inline.filter(({ token }) => token.type === 'link_open' || token.type === 'image');
  expect(links.length).toBeGreaterThan(100);
  const broken = links.filter(({ from, token }) => {
    const target = targetOf(from, addressOf(token));
    return target && !exists(target);
  });
  expect(broken.map(({ from, token }) => `${from}: ${addressOf(token)}`)).toEqual([]);
});

test(`the README links to at most ${README_PAGES_MAX} pages of the manual`, () => {
  const targets = inline
    .filter(({ from, token }) => from === README && token.type === 'link_open')
    .map(({ token }) => targetOf(README, addressOf(token))?.path);
  const linked = guides.map(({ path }) => path).filter((path) => targets.includes(path));
  expect(linked).toContain(CONTENTS);
  expect(linked.length, linked.join(', ')).toBeLessThanOrEqual(README_PAGES_MAX);
});

test('every picture has a description, which replaces it offline', () => {
  const silent = inline.filter(({ token }) => token.type === 'image' && token.content === '');
  expect(silent.map(({ token }) => addressOf(token))).toEqual([]);
});

test('every page is in the navigation once', () => {
  const listed = navigationOf(pages).flatMap(({ links }) => links.map(({ path }) => path));
  const others = pages.filter(({ kind }) => kind !== 'guide').map(({ path }) => path);
  expect([README, CONTENTS, ...listed].filter((path) => !others.includes(path)).toSorted()).toEqual(
    guides.map(({ path }) => path).toSorted(),
  );
});

test(`each release opens with 1 to ${NEWS_LINES_MAX} lines of news, and then its upgrade steps`, () => {
  const { text } = pages.find(({ path }) => path === 'docs/changelog.md')!;
  const [, ...releases] = text.split(/^## /m);
  expect(releases).not.toEqual([]);
  const opening = new RegExp(`^[\\d.]+\n\n(- .+\n){1,${NEWS_LINES_MAX}}\n### Upgrade steps\n`);
  const others = releases.filter((release) => !opening.test(release));
  expect(others.map((release) => release.split('\n')[0])).toEqual([]);
});

test.each(Object.values(SECTIONS))('the page links to %s, which exists', (section) => {
  const [name, anchor] = section.split('#');
  const ids = [...String(files.get(`${name}.html`)).matchAll(/ id="(.*?)"/g)].map(([, id]) => id);
  expect([...files.keys()]).toContain(`${name}.html`);
  if (anchor) expect(ids).toContain(anchor);
});

test(`the pages in docs have at most ${WORDS_MAX} words together`, () => {
  const texts = guides.filter(({ path }) => path.startsWith('docs/')).map(({ text }) => text);
  expect(texts.join(' ').match(/\S+/g)!.length).toBeLessThanOrEqual(WORDS_MAX);
});
