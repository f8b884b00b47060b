/** Style sheets use logical properties, so that the page mirrors itself in a right-to-left language. */
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const SIDE = /\b(left|right)\b/;

function isPhysical(property: string, value: string): boolean {
  if (SIDE.test(property)) return true;
  if (/^(text-align|float|clear)$/.test(property)) return SIDE.test(value);
  // Spaces inside calc() and similar functions don't separate values.
  let depth = 0;
  const packed = value.replace('!important', '').replace(/[()\s]/g, (character) => {
    depth += Number(character === '(') - Number(character === ')');
    return depth > 0 ? '' : character;
  });
  const [first, second = first, third = first, fourth = second] = packed.trim().split(/\s+/);
  if (property === 'border-radius') return first !== second || third !== fourth;
  return /(inset|margin|padding|border-(width|style|color))$/.test(property) && second !== fourth;
}

const physicalIn = (css: string): string[] =>
  [...css.matchAll(/^\s*([a-z][a-z-]*):\s([^;{}]+);/gm)]
    .filter(([, property, value]) => isPhysical(property!, value!))
    .map(([declaration]) => declaration.trim());

test.each([
  'left: 0;',
  'border-top-right-radius: 2px;',
  'text-align: right;',
  'padding: 0 calc(1em + var(--gap)) 0 4px;',
  'border-radius: 8px 0 0 8px;',
])('%s is refused', (declaration) => {
  expect(physicalIn(`a {\n  ${declaration}\n  margin: 0 calc(1px + 1em) 2px;\n}`)).toEqual([
    declaration,
  ]);
});

test('no style sheet depends on left and right', () => {
  const files = globSync('src/ui/**/*.css');
  expect(files).not.toEqual([]);
  const found = files.flatMap((file) =>
    physicalIn(readFileSync(file, 'utf8')).map((line) => `${file}: ${line}`),
  );
  expect(found, 'Use inline-start and inline-end, as in margin-inline-start').toEqual([]);
});
