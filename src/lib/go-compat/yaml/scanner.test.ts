/** Tests of the tokenizer's go-yaml v4 rules. */
import { expect, test } from 'vitest';
import { YamlDocuments } from './nodes.ts';

test.each(['a: 1\n[b\n', 'a: 1\n{b: c'])('an unclosed bracket in place of a key: %j', (text) => {
  expect(() => new YamlDocuments(text, 4).next()).toThrow('did not find expected key');
});
