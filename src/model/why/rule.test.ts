/** Every rule has a name, a proof and an example. `whyCases` checks that the rule answers its example. */
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { because, cause, link } from './finding.ts';
import { firstOf, rule } from './rule.ts';

const files = globSync('**/*.ts', { cwd: import.meta.dirname })
  .filter((name) => !name.startsWith('rule.'))
  .map((name) => ({ name, text: readFileSync(`${import.meta.dirname}/${name}`, 'utf8') }));
const isTest = ({ name }: { name: string }) => name.endsWith('.test.ts');

/** A call of `rule`, with the end of the comment above it. */
const RULE = /(\*\/\s+(?:(?:export )?const \w+ =|[\w'-]+:)\s+)?\brule\(\s*(['"].*?['"]),/g;
const rules = files
  .filter((file) => !isTest(file))
  .flatMap(({ text }) => [...text.matchAll(RULE)])
  .map(([, comment, quoted = '']) => ({ quoted, hasProof: comment !== undefined }));
const names = rules.map(({ quoted }) => quoted);

test('a name is unique, and has a space so that a search finds no fact', () => {
  expect(names).not.toEqual([]);
  expect(names.filter((name, i) => names.indexOf(name) < i || !name.includes(' '))).toEqual([]);
});

test('every rule says what it takes as proof', () => {
  expect(rules.filter(({ hasProof }) => !hasProof)).toEqual([]);
});

test('every rule has an example', () => {
  // Titles and comments don't count.
  const examples = files
    .filter(isTest)
    .map(({ text }) => text.replace(/\bname: '.*?',|^\s*(\/\/|\/?\*).*/gm, ''))
    .join();
  expect(names.filter((name) => !examples.includes(name))).toEqual([]);
});

test('the first rule with an answer decides, and each link names the rule that made it', async () => {
  const found = () => cause(link({ kind: 'leader-changed' }, 'node1', 'docker node ls'));
  const inner = rule('inner', found);
  const outer = rule('outer', async () => because(found(), inner()));
  const answer = await firstOf([rule('silent', () => undefined), outer, inner]);
  expect(answer?.links.map((each) => each.rule)).toEqual(['outer', 'inner']);
});
