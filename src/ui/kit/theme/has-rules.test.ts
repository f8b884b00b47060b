/**
 * When an element is added below any `:has()` ancestor, Chromium restyles the elements that all such rules
 * together end in. One rule that ends in `span` makes every update restyle the whole page.
 */
import { globSync, readFileSync } from 'node:fs';
import { preprocessCSS, resolveConfig } from 'vite';
import { expect, test } from 'vitest';

/** This version of Chrome has no nesting, so each nested rule gets its whole selector. */
const lightningcss = { targets: { chrome: 110 << 16 } };
const config = await resolveConfig(
  { configFile: false, css: { transformer: 'lightningcss', lightningcss } },
  'build',
);

/** Splits a selector at the separators that are outside parentheses. */
function split(selector: string, separator: RegExp): string[] {
  let depth = 0;
  const marked = selector.replace(/./gs, (character) => {
    depth += Number(character === '(') - Number(character === ')');
    return depth === 0 && separator.test(character) ? '\0' : character;
  });
  return marked.split('\0').filter((part) => part.trim() !== '');
}

const partsOf = (selector: string) => split(selector, /[\s>+~]/);

function endsInClass(selector: string): boolean {
  const last = partsOf(selector).at(-1)!;
  const [, choices] = /^:is\((.*)\)$/s.exec(last) ?? [];
  return choices ? split(choices, /,/).every(endsInClass) : /^\w*\./.test(last);
}

const costlyIn = async (css: string, file = 'a.css'): Promise<string[]> =>
  [...(await preprocessCSS(css, file, config)).code.matchAll(/[^{};]+(?=\{)/g)]
    .flatMap(([selectors]) => split(selectors, /,/))
    .filter((one) => partsOf(one).slice(0, -1).join().includes(':has(') && !endsInClass(one))
    .map((one) => one.trim());

test.each([
  ['.a:has(.b) span', 1],
  ['.a:has(.b, .c) > :is(.d, .e button)', 1],
  ['.a:has(.b) [data-c]:not(.d)', 1],
  ['.a:has(> b) :is(.c, p .d)', 0],
  ['.a li:has(b, i)', 0],
])('%s has %i costly selectors', async (selector, count) => {
  expect(await costlyIn(`.z,\n${selector} {\n  color: red;\n}`)).toHaveLength(count);
});

test('a nested rule counts', async () => {
  expect(await costlyIn('.a:has(.b) { .c > :first-child { color: red } }')).toHaveLength(1);
});

test('a rule that depends on an ancestor with :has() ends in a class', async () => {
  const files = globSync('src/ui/**/*.css');
  expect(files).not.toEqual([]);
  const found = files.map(async (file) =>
    (await costlyIn(readFileSync(file, 'utf8'), file)).map((selector) => `${file}: ${selector}`),
  );
  expect((await Promise.all(found)).flat()).toEqual([]);
});
