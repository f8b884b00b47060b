/** Tests of `vary`, `evidence`, `accept` and `reject` blocks. */
import { expect, test } from 'vitest';
import { verifyAll } from '../../bin/labs/inline-machines.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { parseLab } from '../format/read-lab.ts';
import { playsOf } from './plays.ts';

const block = (head: string, text: string) => `~~~${head}\n${text}\n~~~\n`;
const VARY = block('vary', 'cause: a | b\napp, port: shop, 80 | blog, 90');
const plays = (text: string) => playsOf((number) => parseLab('x', text, undefined, number));

test('variations combine the choices, and keep line numbers and other braces', () => {
  const labs = plays(
    `${VARY}{if a} A\n{if b}\nB\n{end}\n## {app}:{port} \${app} {{app}} {other}\n`,
  ).map(({ lab }) => lab);
  expect(labs.map(({ intro, steps }) => `${intro} ${steps[0]!.title}`)).toEqual(
    ['A shop:80', 'B shop:80', 'A blog:90', 'B blog:90'].map(
      (it) => `${it} \${app} {{app}} {other}`,
    ),
  );
  expect(labs.map(({ steps }) => steps[0]!.line)).toEqual([9, 9, 9, 9]);
  expect(parseLab('x', '{if a} A\n## Step').intro).toBe('{if a} A');
});

test.each([
  [
    block('vary', 'app, port: shop | blog, 90'),
    'x:5: names are lowercase, and each choice needs one value',
  ],
  [block('vary', 'a: 1\na: 2'), '"a" is defined twice'],
  [block('vary', 'a: 1|2|3|4|5\nb: 1|2|3|4|5\nc: 1|2|3|4|5'), 'at most 100 variations'],
  [`${VARY}{if c} text`, 'x:8: unknown case "c"'],
  [`${VARY}{if a}`, 'has no {end}'],
  [`${VARY}{end}`, 'has no {if}'],
  [`${VARY}{if a}\n{if b}\n{end}`, 'needs an {end} first'],
])('%j is an error in format 2', (text, message) => {
  expect(() => plays(`---\nformat: 2\n---\n${text}\n## Step`)).toThrow(message);
});

test(
  'verification reports missing evidence, and checks that are too strict or too lax',
  { tags: ['slow'] },
  async () => {
    const text = [
      block('vary', 'cause: true | false'),
      '## Step\n',
      block('check node1 Fixed', 'test -e fixed'),
      block('evidence node1 Broken', '{cause}'),
      block('solution', 'node1$ touch fixed'),
      '{if true}\n',
      block('accept Strict', 'node1$ touch other'),
      block('reject Lax', 'node1$ mkdir fixed'),
      block('reject Right', 'node1$ touch other'),
      '{end}',
    ].join('');
    const found: Record<string, string> = {};
    for (const { name, lab } of plays(`---\npath: incidents\n---\n${text}`)) {
      const [step] = await verifyAll(lab, new InlineCluster({ seed: 1, nodes: 1 }));
      found[name] = step!.failures.map((failure) => failure.text).join();
    }
    expect(found).toEqual({
      'variation 1': '',
      'variation 1, accepts: Strict': '"Fixed" still fails after the solution has run',
      'variation 1, rejects: Lax': 'the checks pass, but should reject this',
      'variation 1, rejects: Right': '',
      'variation 2': 'the evidence is missing: Broken',
    });
  },
);
