/** Compares the stack file loader with docker/cli: the keys of its schemas, and the output of Docker 28.2.2. */
import { expect, test } from 'vitest';
import { withRelease } from '../release.ts';
import merges from '../testdata/stack-merges.json' with { type: 'json' };
import keys from '../testdata/stack-keys.json' with { type: 'json' };
import { loadCompose, parseCompose, stackConfigText } from './index.ts';
import { COMPOSE, type Rule } from './rules.ts';

/** Yields each key's path with its first version. */
function* keysOf(rule: Rule, path: string, from: number): Generator<string> {
  const since = Math.max(from, rule.since ?? 0);
  for (const inner of rule.oneOf ?? []) yield* keysOf(inner, path, since);
  if (rule.items)
    yield* keysOf(rule.items, rule.types.includes('array') ? path : `${path}*.`, since);
  for (const [key, inner] of Object.entries(rule.fields ?? {})) {
    yield `${path}${key} 3.${Math.max(since, inner.since ?? 0) - 30}`;
    yield* keysOf(inner, `${path}${key}.`, since);
  }
}

test('the schema has the keys of docker/cli 29.7.2, each from the same file version', () => {
  const real = Object.entries(keys).flatMap(([version, paths]) =>
    paths.split(' ').map((path) => `${path} ${version}`),
  );
  expect([...keysOf(COMPOSE, '', 30)].sort()).toEqual(real.sort());
});

const config = (release: '20.10' | '28', texts: readonly string[]) =>
  withRelease(release, () => {
    const files = texts.map((text) => ({ folder: '/root', config: parseCompose(text) }));
    return stackConfigText(loadCompose(files, {}), {
      version: '3.13',
      env: {},
      envFiles: new Map(),
    });
  });

test.each(merges)('merges $files', ({ files, config: expected }) => {
  expect(config('28', files)).toBe(expected);
});

test('Docker 20.10 appends commands, and keeps a count that a later file sets to 0', () => {
  const file = (word: string, replicas: number) =>
    `{version: "3.8", services: {a: {command: ${word}, deploy: {replicas: ${replicas}}}}}`;
  expect(config('20.10', [file('one', 2), file('two', 0)])).toMatch(/- one\s+- two.*replicas: 2/s);
});
