/**
 * The list of what is not simulated is made of the code: `npx vitest run scripts/limits -u` writes it anew, for the
 * terminals (`chaos limits`) and into `docs/limits.md`.
 */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { limits, type Subject } from './list';

const SOURCES = fileURLToPath(new URL('../..', import.meta.url));
const DOCS = fileURLToPath(new URL('../../../docs/limits.md', import.meta.url));
const LIST_WIDTH = 98;
const DOCS_WIDTH = 120;
const BEGIN = '<!-- begin of the list: npx vitest run scripts/limits -u -->\n';
const END = '<!-- end of the list -->\n';

const SUBJECTS = limits(SOURCES);

function paragraph(text: string, width: number, indent: string): string {
  const lines: string[] = [''];
  for (const word of text.split(' ')) {
    const line = lines.at(-1)!;
    if (line === '') lines[lines.length - 1] = word;
    else if (line.length + 1 + word.length > width) lines.push(`${indent}${word}`);
    else lines[lines.length - 1] = `${line} ${word}`;
  }
  return `${lines.join('\n')}\n`;
}

test('terminals tell the list as it is', async () => {
  const text = SUBJECTS.map(({ name, items }) =>
    paragraph(`${name}: ${items.join('; ')}`, LIST_WIDTH, ''),
  ).join('\n');
  expect(text).not.toMatch(/[`\\]|\$\{/);
  const file = `/** What is not simulated. Made of the code: \`npx vitest run scripts/limits -u\`. */
export const LIMITS = \`
${text}\`;
`;
  await expect(file).toMatchFileSnapshot('../../sim/node/limits/list.ts');
});

test('the docs have the list as it is', async () => {
  const docs = readFileSync(DOCS, 'utf8');
  const [before, rest = ''] = docs.split(BEGIN);
  const after = rest.split(END)[1];
  expect(after, 'marks around the list').toBeDefined();
  // What Markdown would take for its own stands as it is.
  const plain = (text: string) => text.replace(/[*_<$]/g, String.raw`\$&`);
  const item = ({ name, items }: Subject) =>
    paragraph(`- **${name}:** ${plain(items.join('; '))}`, DOCS_WIDTH, '  ');
  const list = SUBJECTS.map(item).join('');
  await expect(`${before}${BEGIN}${list}${END}${after}`).toMatchFileSnapshot(DOCS);
});

test('nothing of the list is empty', () => {
  expect(SUBJECTS.length).toBeGreaterThan(20);
  expect(SUBJECTS.filter(({ items }) => items.length === 0)).toEqual([]);
});
