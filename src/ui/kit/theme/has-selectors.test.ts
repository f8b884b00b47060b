/**
 * Chromium pools all rules that style something below or after a `:has()`. If one of them ends in no class, tag
 * or attribute, each change inside any `:has()` element restyles that element's whole subtree.
 */
import { globSync, readFileSync } from 'node:fs';
import { preprocessCSS, resolveConfig } from 'vite';
import { expect, test } from 'vitest';

/** This version of Chrome has no nesting, so each rule gets its whole selector. */
const lightningcss = { targets: { chrome: 110 << 16 } };
const config = await resolveConfig(
  { configFile: false, css: { transformer: 'lightningcss', lightningcss } },
  'build',
);

/** Removes the arguments of pseudo-classes. Only `:is()` and `:where()` can name an element. */
function withoutArguments(selectors: string): string {
  const shorter = selectors.replace(/:([\w-]+)\(([^()]*)\)/, (_, name: string, list: string) => {
    const isNamed = /^(is|where)$/.test(name) && !list.split(',').some(endsUnnamed);
    return `${isNamed ? '.named' : ''}:${list.includes(':has') ? 'has' : name}`;
  });
  return shorter === selectors ? selectors : withoutArguments(shorter);
}

const endsUnnamed = (selector: string) => /(^| )\*?(:[\w:-]+)?$/.test(selector);

async function slowSelectorsIn(css: string, file: string): Promise<string[]> {
  const { code } = await preprocessCSS(css, file, config);
  return (code.match(/[^{};]*:has\([^{]*(?= \{)/g) ?? [])
    .map((selectors) => selectors.trim())
    .filter((selectors) =>
      withoutArguments(selectors)
        .split(',')
        .some((selector) => /:has.* /.test(selector) && endsUnnamed(selector)),
    );
}

test.each([
  ['.a:has(.b) { .c > :first-child { top: 0 } }', 1],
  ['.a:not(:has(.b)) > * { top: 0 }', 1],
  ['.a:has(.b) + :is(.c, :hover) { top: 0 }', 1],
  ['.a:has(> :hover), .a:has(.b) :is(.c, p):hover { top: 0 }', 0],
])('%s has %i slow selectors', async (css, count) => {
  expect(await slowSelectorsIn(css, 'a.css')).toHaveLength(count);
});

test('every selector that continues after :has() ends in a class, tag or attribute', async () => {
  const files = globSync('src/ui/**/*.css');
  expect(files).not.toEqual([]);
  const found = files.map((file) => slowSelectorsIn(readFileSync(file, 'utf8'), file));
  expect((await Promise.all(found)).flat()).toEqual([]);
});
